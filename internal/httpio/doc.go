// Package httpio is the HTTP plumbing of nodes, followers and application hosts: connections and HTTP/2, quotas and
// deadlines, request bodies and queries, and answers, errors included. It bounds what a slow, silent or greedy client can
// cost. Handlers, the sizes of their quotas, and what the errors of a node mean, belong in internal/server.
//
// A handler of the server is a [Handle]. It gets a [Reply], takes what it needs from a [Quota], and answers or returns a [Problem].
// Hosts have errors of their own, and use only [NewServer], [NewPlaces] and [Steady].
//
// It may import only bft, api and internal/base, so that public packages can use it. Every application depends on the
// modules that it imports.
package httpio
