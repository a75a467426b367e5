// Package server is the HTTP API of a node or a follower. Package api defines its JSON documents, and package
// client uses it.
//
// # Parts
//
// [Server] has the table of routes (routes.go) and the quotas that its parts share, and it turns the node's errors into
// statuses (explain.go). The handlers are in the parts, none of which imports this package:
//
//	auth     roles, tokens, sessions and origins
//	read     values, blocks, proofs, topics, beacons and the transparency log, also at followers
//	submit   values and entries on their way into the log
//	votes    decisions, agreements and attestations
//	form     how requests spell values and ids, for the three above
//	metrics  what /metrics says of a node or a follower
//
// The handlers for status and operations are here, in status.go and operations.go. Connections, quotas, bodies and
// answers are in internal/httpio. This package may import the node and all layers below it.
//
// A new route needs a handler in its part, a line in the table in routes.go, and a description in openapi.json. Unless
// [auth.Needed] lists it, GET needs the role read, and all other methods the role operate. A route that needs a node goes into
// memberPaths, so that followers refuse it.
//
// # Routes
//
// These are the main ones. The table has all.
//
//	POST /v1/values             submit a value, wait until it is in a block
//	POST /v1/values/stream      submit many on one connection, see package api
//	POST /v1/bulk               submit many in JSON Lines, see package api
//	GET  /v1/values/{id}        the state of a value
//	GET  /v1/blocks             blocks with everything in them, for followers
//	GET  /v1/blocks/{height}    a block: header, hash, batches, certificate
//	GET  /v1/log                values from a position on, in pages
//	GET  /v1/log/stream         the same without end, as server-sent events
//	POST /v1/topics/{name}      append a signed entry; POST /v1/topics appends several
//	GET  /v1/topics/{name}      a page of its entries, with a proof on request; GET /v1/topics lists topics
//	GET  /v1/topic-stream/{name}  the same without end, as server-sent events
//	GET  /v1/topic-receipts     which of the entries in the log count, from a position on
//	POST /v1/decisions/{name}   this node's vote on a one-shot decision: {"vote": true}
//	GET  /v1/decisions/{name}   its state; ?wait=30s waits until it is certified
//	GET  /v1/decisions          a page of them, ?from=0&limit=100; DELETE one to forget it
//	POST /v1/agreements/{name}  this node's proposal of a value, a body as for /v1/values
//	GET  /v1/agreements/{name}  its state; ?wait=30s waits until it is reached
//	POST /v1/attestations/{name}  this node says that a topic is a value, a body as for /v1/values
//	GET  /v1/attestations/{name}  what the nodes say; ?wait=30s waits until f+1 say the same
//	GET  /v1/status             the node and what it knows of its peers
//	GET  /v1/stats              counters, for benchmarks
//	GET  /v1/epochs             the epochs in progress, vote by vote
//	GET  /v1/activity           a summary of the newest blocks, and counts per second
//	GET  /v1/links              how the nodes see each other
//	GET  /v1/log/{position}/check   a value, with a proof that the node has checked
//	GET  /metrics               metrics for Prometheus; see package metrics
//	POST /v1/session            a cookie for a token, for browsers; DELETE removes it
//	GET  /v1/openapi.json       this API in OpenAPI 3.1
//	PUT  /v1/log/level          {"level": "debug"}: the log level; GET returns it
//	GET  /debug/pprof/          profiles of the process
//	GET  /healthz               200 while the process is alive
//	GET  /readyz                200 while the node can decide, else 503, with every condition
//
// Reads of the log take ?fresh=true, which holds them until this node is up to date. fresh.go lists their paths.
//
// # Submitting
//
// The body is the payload, whatever its type. With Content-Type application/json it is
// {"value": base64} or {"text": string}, with an optional "id". The header Idempotency-Key
// identifies the value. It is a UUID or any other text of up to 128 characters. Without it the
// server makes a UUID. The answer repeats the key, even if it is an error.
//
// If a client sends the same key and payload again, here or to another node, it is the same value:
// the log contains it once, and all get the same receipt. So a client in doubt should send again. A
// UUID of version 7 contains its creation time. If that is before everything that the log
// remembers, the answer is 410, and no block will take the value any more. The server only
// translates [mempool.ErrExpired], in explain; the rule is [ledger.Machine.ExpiredBirths].
//
//	200  {"block":12,"index":0,"id":"...","ms":3.1}   the value is in that block
//	202  {"id":"...","pending":true}                  accepted, but in no block yet
//
// "ahead":true in a receipt means that f+1 other nodes have the block, but this one does not yet.
//
// ?wait=false gives 202 at once. Otherwise it comes after ?timeout=30s (30 seconds by default, 5
// minutes at most). It is not an error: the value is on the node's disk and will get into the log,
// but in an asynchronous system nobody knows when. Callers and proxies would count a 503 or 504 as
// a failure. To wait longer, send the value again with its key.
//
//	400  the key, the JSON, the query or the HTTP framing is malformed, or the body is incomplete
//	403  a browser sends it for another site's page, or a proxy forwards it for another machine
//	408  the body did not arrive within 30 seconds
//	409  the key belongs to another value
//	413  larger than the node's limit, 1 MiB by default
//	415  a multipart form, a compressed body, or JSON that is not UTF-8
//	422  the value is empty
//	429  too much is waiting here; Retry-After says when to try again
//	503  the node is stopping; the value may still get into the log
//
// # Reading
//
// A position is a height and an index in the block, such as "12.3". "12" is the start of block 12.
// GET /v1/log?from=12.3&limit=100 returns up to 100 values (10000 at most, and about 4 MiB), the
// position to continue from, and the height of the log. In a stream, the id of an event is the
// position of its value. So a browser that reconnects with Last-Event-ID continues where it
// stopped, even inside a block.
//
// # Errors
//
// Every error is {"error": what, "code": cause, "hint": what to do, "request_id": id}. The id is the caller's
// X-Request-Id or a new one. It is also in that header of the answer and in the node's log. Unknown
// paths and heights get 404, wrong methods 405 with Allow. Only requests that net/http cannot parse
// get its plain text.
//
// # Who may call
//
// While there are no tokens, everybody on this machine may do everything, and the API listens only
// on loopback addresses. With tokens (package access), requests need "Authorization: Bearer TOKEN".
// Without one they get 401, and with too low a role 403. GET needs read, submitting needs submit,
// attesting topics of one's own needs app, and everything else needs operate, also backups,
// profiles and the log level. /healthz, /readyz, the page, this API's description and /tlog/ need no token.
// An address that other machines can reach also needs TLS.
//
// Web pages in a browser on this machine can reach loopback addresses too. There are two known
// attacks. In DNS rebinding, a page's own host name is changed to point to 127.0.0.1, so the
// browser takes this API for the page's server. But the Host header still contains that name. While
// there are no tokens, requests get 421 unless Host is a loopback address or "localhost". In
// request forgery, a page calls 127.0.0.1 directly. Browsers mark that with Sec-Fetch-Site or
// Origin, and the request gets 403, even if it only reads. The page and the probes are exempt. Only
// pages whose origin is configured can call the API and read its answers.
//
// Proxies on this machine forward requests from others. While there are no tokens, requests that
// have X-Forwarded-For, Forwarded, Via or a similar header get 403.
//
// # What clients can cost
//
// [Limits] or a constant bounds everything: connections, waiting submissions, bodies in memory,
// readers, and blocks in memory. Headers, bodies and each piece of an answer have deadlines. A reader gets
// even a large value piece by piece, and a slow one holds only a piece; see read/reference.go. Requests over a limit do not wait, but get
// 429 at once.
//
// A limit is for one client, which is a token or an address; see [Limits]. Reading, submitting and
// waiting for decisions have separate limits.
//
// The server speaks HTTP/1.1 and HTTP/2, the latter also without TLS. Limits and deadlines are the same
// for both. Only a few connections may be of HTTP/2, because each holds many requests; see httpio/http2.go.
package server
