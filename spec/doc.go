// Package spec has the specification of an epoch in Quint, and the tests that tie it to package
// acs. See README.md.
package spec
