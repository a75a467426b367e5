// Package base is the bottom layer: small tools that several layers need, for text, encoding, files, waits and limits, tokens and
// charts. Nothing here knows of blocks or of the protocol.
//
// Its packages may import each other and bft.
package base
