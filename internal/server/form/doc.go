// Package form knows the forms in which requests carry values: raw or as JSON, with their ids and the names of topics. It
// also tells a client's value from a record of the nodes. Only what several parts of the server need belongs here.
//
// It imports nothing of internal/node or internal/server.
package form
