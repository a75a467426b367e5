// Package node runs a replica (package replica) on real disks and links. Only one goroutine, the
// driver, touches the replica.
//
//	clients -> batcher -> store -> PUSH to peers            own values; small batches go in a frame
//	peers   -> intake  -> store                             their batches
//	            both -> driver: receive -> replica -> journal, one sync -> send -> receipts
//	driver  -> certifier, fetcher, catchUp -> driver        what takes too long for a tick
//
// In each tick the driver gives the replica everything that has arrived. It writes blocks and
// journal with one sync. Only then does it send messages and receipts.
//
// # Parts
//
// [Node] makes the parts and runs them. None of them holds the node or the driver. They read how far the log is
// in a shared head, and reach the driver only through functions that they are given.
//
//	batcher            batcher.go       collects own values, and refuses those that are too large, too many or too old
//	batchTracker       offers.go        pushes own batches until a block has them
//	receipts           receipts.go      tells clients where their values are
//	intake             intake.go        receives the batches of others, within each author's limits
//	fetcher            fetcher.go       pulls listed batches that did not come
//	catchUp            catchup.go       fetches blocks whose votes are gone, with package logsync
//	positions          positions.go     knows how far the peers are, and which of them answer
//	certifier          certifier.go     signs, and combines shares
//	certificateWriter  certificates.go  stores certificates, and prunes behind them
//	decider            decider.go       stores one-shot decisions
//	agreer             agreements.go    reads proposals and outcomes from the log
//	recordQueue        outcomes.go      puts outcomes into the log
//	attester           attester.go      asks peers what they say on a topic
//	witnesses          witnesses.go     leaves stamps (stamps.go) with the peers, to notice a store that went back
//	stampKeeper        keeper.go        keeps the stamps of the peers
//	sealedLoad         sealedload.go    limits the sealed values of each author; package unseal opens them (sealed.go)
//
// fresh.go has linearizable reads. past.go has what a node does if it is new or has lost its store, and era.go the end of an era and the
// beginning of the next. halt.go has a node that runs and cannot vote, and replacement.go one whose store is damaged. Package
// logstore reads and proves the stored log, and package repair keeps it whole (repair.go). stances.go and doubts.go run
// package handover.
package node
