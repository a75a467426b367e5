// Package client uses the API of a node. It submits values, waits until they are in a
// block, and reads the log.
//
//	c, err := client.New(client.Config{URL: "http://127.0.0.1:7500"})
//	if err != nil {
//		log.Fatal(err)
//	}
//	defer c.Close()
//	receipt, err := c.Submit(ctx, []byte("hello"))
//	if err != nil {
//		log.Fatalf("%v (%s)", err, client.Hint(err))
//	}
//
// Most programs need [Client.Submit] and [Client.Stream].
//
// # Submissions
//
// [Client.Submit] gives each value one id. If the connection breaks, or the node is busy
// or restarts, it sends the value again with the same id, until ctx ends. The id
// contains the height of the log, so the log can refuse a value that is too old to be recognized as
// a repetition. So a value is in the log at most once, whatever this machine's clock says.
// See [Client.NewID] for logs with rules 0 or 1.
//
// It does not wait for a quota that is exhausted for more than half a minute, but returns an [*Error] with the code
// api.CodeOverBudget and the RetryAfter.
//
// The error of a submission has one of three meanings:
//
//	nil           the value is in the log
//	*Unsettled    the value may get into the log or not; to find out, call SubmitID with its ID,
//	              at this node or another
//	other errors  the value was refused and will not be in the log
//
// # Topics
//
// [Client.Append] signs an entry and appends it to a topic, perhaps on a condition. [Client.Entries] and [Client.FollowTopic]
// read a topic and check each signature. With Config.Key or several nodes, they also check that no entry is missing or added.
//
// # Sealed values
//
// [Client.SubmitSealed] encrypts a text, so that no node can read it before its place in the log is final. Set
// Config.Key for that. Readers get it from [Entry].Content.
//
// # Several nodes
//
// The addresses in Config.URL and Config.Others are one cluster. All methods move on from an address that hangs, is behind, is cut
// off, is in another cluster than most, or cannot do the job, and tell Config.Notify. So do streams and waits that are under way. A
// value goes to the next node under the same id. No address gets more than five seconds while others are left, or a quarter
// of the time until ctx ends. Redirects are not followed.
//
// The end of the log, and that something is not in it, come only from a node that is ready and has what the others have. To know
// that, the client asks all for their status. Votes, proposals, statements, backups and the
// log level concern a single node, so these requests never go to another.
//
// The client moves among the IP addresses of a host name in the same way, and TLS verifies the name at each. But a name has one
// voice, however many addresses it has: they may all be one node's, and whoever controls the name can add more. So a client
// with one name trusts whichever node answers. Give each node a name of its own, and list it once.
//
// A faulty node can refuse a value and put it into the log all the same. So the client believes
// a refusal, or that a value is not in the log, only from f+1 nodes. With fewer the error is an
// [*Unsettled]. A client with one node trusts it. A receipt is the word of one node: [Client.Proof]
// gets the evidence.
//
// # Fresh reads
//
// A read returns the log as far as one node has it. With Config.Fresh it misses nothing that was acknowledged before it
// began, or it fails. [Client.Fresh] returns the height of the log in that way.
//
// # Another cluster at the same address
//
// A program that runs for long should call [Client.Bind] with the cluster of its first [Client.Status]. Otherwise
// it submits to whoever has the address. A stream stays in the cluster in which it began.
//
// # Hostile servers
//
// The size of answers, events and headers is limited, and so is the number of their
// elements. If a stream is silent for too long, the client opens a new one. Positions
// in the log must ascend without gaps. An answer that breaks these rules causes
// [ErrProtocol]. So a hostile server can waste the caller's time, but not its memory.
package client
