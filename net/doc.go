// Package net is the authenticated peer-to-peer transport between the nodes of a cluster, built on QUIC. It identifies
// the sender of each message, but does not interpret the messages. Only a program that builds its own node needs it.
// Clients use HTTP, through [abad/client].
//
// [New] creates a [Transport] from a [Config] with the roster, the list of members and their keys. [Transport.Run]
// keeps a link, or connection, to each peer. The caller, called the driver, sends the votes of each epoch (consensus
// instance) with [Transport.Send], and receives an [Event] for what arrives.
//
// # Wire format
//
// Each pair of nodes shares one QUIC connection (RFC 9000). The node with the higher
// [bft.ID] dials, and the other one accepts. In TLS 1.3, both show a self-signed
// certificate for their Ed25519 key, and each accepts only the keys in the roster.
// Authorities and dates do not matter. The name says which links are meant, if a node has
// several lists of peers on its socket ([Config].Beside). A connection has these streams:
//
//	control   the first bidirectional stream of the dialer, for the whole life of the connection
//	          frame = length (u32, big-endian) | CBOR
//	          first frame:   [version, cluster, node, committed, certified, ended eras]
//	          other frames:  [committed, certified, [message, ...]], and joined if the node has one
//	push      one unidirectional stream per push
//	          head length (u16) | head | body length (u32) | body
//	request   one bidirectional stream per request, opened by either node
//	          request:  kind (u8) | length (u32) | body
//	          answer:   0 | length (u32) | answer      or  code (u8, from 1) | length (u32) | error text
//
// Beside QUIC, a node sends signed pings to peers that have no link or do not acknowledge
// packets (see [Transport.Answers]). So a link is back within a few round trips, however
// long the outage was. ping.go has the format.
//
// The transport answers one request by itself: that of kind 255 with 2,904 bytes, which shows
// that large packets still get through (see smallPacket).
//
// Votes are sent on the control stream. It has priority over requests, and these have
// priority over pushes. If a receiver does not read a push, votes still get through
// (see streamWindow).
//
// # Guarantees
//
// A correct peer gets every message given to [Transport.Send] at least once, and the
// messages of an epoch in order. There are two exceptions: the epoch is released first,
// or the peer has reported the epoch as certified. Messages are kept until
// [Transport.Release]. After each reconnect, all messages that the peer can still use
// are sent again. If a peer has not committed the epoch that is Window epochs before a
// message, it cannot use the message yet, so the message waits here.
//
// There is no guarantee for pushes and requests. If a push is lost, the peer fetches
// the batch.
//
// Peers cannot make a node use unlimited memory. Each peer has a limited queue of
// events for the driver, and if it is full, only this peer has to wait. Streams and
// windows are limited too. The outbox holds what the driver has not released.
//
// Safety and liveness do not depend on any timer here. Keep-alives and idle timeouts
// only help to find dead connections sooner, and back-off reduces the load on a network
// that is down. The timeouts of handshakes and requests grow with the round trip.
package net
