// Package clients runs one list of cases against the client libraries for JavaScript and Python, and some against the Go client. It has only tests: see README.md.
package clients
