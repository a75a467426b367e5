// Package submit has the handlers that add to the log: single values, bulks, streams and the entries of topics. It owns
// what shares a node fairly among their senders: the tokens' byte quotas, the rate of sealed values, and the turns on
// saturated links. Package server describes the requests, under "Submitting".
//
// It reaches the node through [Node], and imports only its part mempool. Of internal/server it imports only form.
package submit
