// Package httpio is the HTTP plumbing of the daemon's servers: connections and HTTP/2, quotas and deadlines, request
// bodies and queries, and answers, errors included. It bounds what a slow, silent or greedy client can cost. Handlers, and
// what the errors of a node mean, belong in internal/server.
//
// A handler is a [Handle]. It gets a [Reply], takes what it needs from a [Quota], and answers or returns a [Problem].
//
// It imports only bft, api and internal/base, so that public packages can use it.
package httpio
