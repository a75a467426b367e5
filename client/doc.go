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
// [Client.Submit] gives each value an id. If the connection breaks, or the node is busy
// or restarts, it sends the value again with the same id, until ctx ends. The id
// contains the time, so the log can refuse a value that is too old to be recognized as
// a repetition. So a value is in the log at most once, unless this machine's clock is
// ahead.
//
// The error of a submission has one of three meanings:
//
//	nil           the value is in the log
//	*Unsettled    the value may get into the log or not; to find out, call SubmitID with its ID,
//	              at this node or another
//	other errors  the value was refused and will not be in the log
//
// # Sealed values
//
// [Client.SubmitSealed] encrypts a text, so that no node can read it before its place in the log is final. Set
// Config.Key for that. Readers get it from [Entry].Content.
//
// # Several nodes
//
// With Config.Others, the client turns to the next node if one cannot be reached, is
// busy, or does not decide a value within five seconds. It sends the value there with
// the same id. It tries all nodes before it pauses. Votes, proposals, backups and the
// log level concern a single node, so these requests never go to another.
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
