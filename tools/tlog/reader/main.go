// Command reader checks the proof of a transparency log, and knows nothing of abad: reader POLICY PROOF VALUE.
package main

import (
	"fmt"
	"log"
	"os"
	"regexp"

	"filippo.io/torchwood"
	"golang.org/x/mod/sumdb/tlog"
)

func main() {
	log.SetFlags(0)
	if len(os.Args) != 4 {
		log.Fatal("usage: reader POLICY PROOF VALUE")
	}
	text, proof := must(os.ReadFile(os.Args[1])), must(os.ReadFile(os.Args[2]))
	// The specification wants the signature of any log in a policy, and torchwood those of all. So it gets one at a time.
	logs := regexp.MustCompile(`(?m)^log .*\n`)
	var refusals []error
	for _, line := range logs.FindAll(text, -1) {
		policy := must(torchwood.ParsePolicy(fmt.Appendf(nil, "%s%s", line, logs.ReplaceAll(text, nil))))
		err := torchwood.VerifyProof(policy, tlog.RecordHash([]byte(os.Args[3])), proof)
		if err == nil {
			fmt.Println("the value is in the log")
			return
		}
		refusals = append(refusals, err)
	}
	log.Fatalf("the proof is refused: %q", refusals)
}

func must[T any](v T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return v
}
