// Command witness cosigns one log with a new ML-DSA-44 key, and knows nothing of abad: witness NAME ADDRESS LOGKEY.
// It prints its key, and keeps its state in memory. litewitness has such keys only in versions that need a later Go.
package main

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"strings"
	"sync"

	formats "github.com/transparency-dev/formats/log"
	cosignatures "github.com/transparency-dev/formats/note"
	"github.com/transparency-dev/merkle/proof"
	"github.com/transparency-dev/merkle/rfc6962"
	"golang.org/x/mod/sumdb/note"
)

type witness struct {
	signer note.Signer
	log    note.Verifier

	mu   sync.Mutex
	last formats.Checkpoint
}

func main() {
	log.SetFlags(0)
	if len(os.Args) != 4 {
		log.Fatal("usage: witness NAME ADDRESS LOGKEY")
	}
	private, public, err := cosignatures.GenerateMLDSAKey(os.Args[1])
	w := &witness{signer: must(cosignatures.NewSignerForCosignatureV1(must(private, err))), log: must(note.NewVerifier(os.Args[3]))}
	fmt.Println(public)
	http.HandleFunc("POST /add-checkpoint", func(out http.ResponseWriter, r *http.Request) {
		request, _ := io.ReadAll(io.LimitReader(r.Body, 64<<10)) // what is cut short is refused
		status, answer := w.cosign(request)
		out.WriteHeader(status)
		io.WriteString(out, answer)
	})
	log.Fatal(http.ListenAndServe(os.Args[2], nil))
}

func (w *witness) cosign(request []byte) (status int, answer string) {
	head, signed, _ := bytes.Cut(request, []byte("\n\n"))
	next, _, n, err := formats.ParseCheckpoint(signed, w.log.Name(), w.log)
	if err != nil {
		return http.StatusForbidden, err.Error()
	}
	lines := strings.Split(string(head), "\n")
	var hashes [][]byte
	for _, line := range lines[1:] {
		hash, err := base64.StdEncoding.DecodeString(line)
		if err != nil {
			return http.StatusBadRequest, err.Error()
		}
		hashes = append(hashes, hash)
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if lines[0] != fmt.Sprint("old ", w.last.Size) {
		return http.StatusConflict, fmt.Sprintln(w.last.Size)
	}
	if w.last.Size > 0 {
		if err := proof.VerifyConsistency(rfc6962.DefaultHasher, w.last.Size, next.Size, hashes, w.last.Hash, next.Hash); err != nil {
			return http.StatusUnprocessableEntity, err.Error()
		}
	}
	w.last = *next
	return http.StatusOK, string(must(note.Sign(&note.Note{Text: n.Text}, w.signer))[len(n.Text)+1:])
}

func must[T any](v T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return v
}
