package abad_test

import (
	"context"
	"fmt"
	"io"
	"log"
	"os"
	"os/signal"
	"sync"

	"abad"
)

// Four nodes in one program. Usually each runs on its own machine.
func Example() {
	dir, err := os.MkdirTemp("", "abad")
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(dir)
	homes, err := abad.NewCluster(dir, 4)
	if err != nil {
		log.Fatal(err)
	}
	ctx, stop := context.WithCancel(context.Background())
	var running sync.WaitGroup
	defer running.Wait()
	defer stop()
	var nodes []*abad.Node
	for _, home := range homes {
		n, err := abad.Open(home, abad.Options{Output: io.Discard})
		if err != nil {
			log.Fatal(err)
		}
		running.Go(func() {
			if err := n.Run(ctx); err != nil {
				log.Print(err)
			}
		})
		nodes = append(nodes, n)
	}

	// All nodes have the values that were submitted to one.
	if _, err := nodes[0].Submit(ctx, []byte("attack at dawn")); err != nil {
		log.Fatal(err)
	}
	height, err := nodes[3].Fresh(ctx)
	if err != nil {
		log.Fatal(err)
	}
	for block, err := range nodes[3].Blocks(ctx, 1) {
		if err != nil {
			log.Fatal(err)
		}
		for _, v := range block.Values {
			fmt.Printf("%s\n", v.Content())
		}
		if block.Height == height {
			break
		}
	}

	// Each node votes, and all get the same answer.
	answers := make([]bool, len(nodes))
	var votes sync.WaitGroup
	for i, n := range nodes {
		votes.Go(func() {
			answer, err := n.Decide(ctx, "retreat", false)
			if err != nil {
				log.Print(err)
			}
			answers[i] = answer
		})
	}
	votes.Wait()
	fmt.Println("retreat:", answers)

	// Two of four nodes say the same. Their signature proves it to outsiders.
	for _, n := range nodes[:2] {
		votes.Go(func() {
			sum, signature, err := n.Attest(ctx, "sum", []byte("42"))
			if err != nil {
				log.Print(err)
			}
			fmt.Printf("sum: %s, %d bytes of proof\n", sum, len(signature))
		})
	}
	votes.Wait()

	// Output:
	// attack at dawn
	// retreat: [false false false false]
	// sum: 42, 48 bytes of proof
	// sum: 42, 48 bytes of proof
}

// A program that runs a node and uses it. Run returns when ctx ends, or when the node cannot go on.
func ExampleOpen() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	n, err := abad.Open("cluster/node0", abad.Options{}) // a home from `abad init`
	if err != nil {
		log.Fatal(err) // its port can be in use
	}
	go use(ctx, n)
	if err := n.Run(ctx); err != nil {
		log.Fatal(err)
	}
}

func use(ctx context.Context, n *abad.Node) {
	receipt, err := n.Submit(ctx, []byte("attack at dawn"))
	if err != nil {
		log.Print(err)
		return
	}
	log.Print("in block ", receipt.Block)
}
