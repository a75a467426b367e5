// Package votes has the handlers for what a node says in its own name, and for the results: votes on decisions, proposals
// for agreements, and statements for attestations.
//
// It reaches the node through [Node], and imports only parts of it. Of internal/server it imports only form.
package votes
