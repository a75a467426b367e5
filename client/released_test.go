package client_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"abad/api"
	"abad/batch"
	"abad/bft"
	"abad/client"
	"abad/coin"
	"abad/internal/server"
	"abad/internal/testing/apitest"
	"abad/internal/testing/openapitest"
	"abad/proof"
	"abad/topic"
)

// unserved has the releases, and which of the client's methods their nodes cannot serve.
var unserved = map[string][]string{
	"fb49bce": {"Attest", "Attestation", "WaitAttestation", "Eras", "Members", "RawBlocks", "Openings", "TlogProof", "Fresh", "FreshStatus", "Find", "ProofAt", "Beacons", "TokenLists", "SendTokenLists", "TopicReceipts", "RawTopicValues"},
	"112e69c": {"Openings", "TlogProof", "Fresh", "FreshStatus", "ProofAt", "Beacons", "TokenLists", "SendTokenLists", "TopicReceipts", "RawTopicValues"},
	"34f4a9c": {"Fresh", "FreshStatus", "ProofAt", "Beacons", "TokenLists", "SendTokenLists", "TopicReceipts", "RawTopicValues"},
	"9eec08b": {"Beacons", "TokenLists", "SendTokenLists", "TopicReceipts", "RawTopicValues"},
	"c2a98e9": {"TopicReceipts", "RawTopicValues"},
}

// withoutTopics are the releases before topics.
var withoutTopics = []string{"fb49bce", "112e69c", "34f4a9c", "9eec08b"}

// topicMethods say how to upgrade from those.
var topicMethods = []string{"Append", "AppendSigned", "TopicPage", "TopicPages", "Entries", "FollowTopic", "FollowTopicPages", "Topic", "Topics", "RawTopicRecords", "ClaimedKey", "Last", "SetWriters", "Transfer", "ProveTopic"}

// Nodes and clients are updated one after the other. So if a node of a release does not know something in a request,
// the client asks again without it.
func TestNodesOfReleases(t *testing.T) {
	signer, entry := writerNumber(1), topic.Entry{Cluster: bft.Hash{1}, Topic: "info", Value: []byte("value")}
	signed, _ := topic.Sign(signer, entry)
	arguments := []any{
		signer, entry, signed, signed.Writer, api.TopicQuery{Topic: "info"}, proof.Range{}, api.TokenLists{Lists: [][]byte{}},
		t.Context(), []byte("value"), "info", client.NewID(), client.Position{Block: 1}, 1, uint64(1), time.Second, true, io.Discard,
		new(coin.PublicKey), batch.Value{}, []uint64{1}, []string{strings.Repeat("0", 80)}, [][]byte{[]byte("a"), []byte("b")},
		[]batch.Value{{ID: client.NewID(), Payload: []byte("a")}, {ID: client.NewID(), Payload: []byte("b")}},
	}
	for release, missing := range unserved {
		node := httptest.NewServer(nodeOf(t, release))
		defer node.Close()
		c := connect(t, client.Config{URL: node.URL, Attempts: 1, Key: new(coin.PublicKey)})
		plain := connect(t, client.Config{URL: node.URL, Attempts: 1})
		for method := range reflect.TypeFor[*client.Client]().Methods() {
			if method.Type.NumIn() < 2 || method.Type.In(1) != reflect.TypeFor[context.Context]() || method.Name == "Addresses" {
				continue // it sends nothing
			} else if method.Name == "Sign" {
				continue // it asks only for the status, and not even that if the entry names its cluster
			}
			in, ofTopics := []reflect.Value{reflect.ValueOf(plain)}, slices.Contains(topicMethods, method.Name)
			if ofTopics { // with a key it need not ask for the status first
				in[0] = reflect.ValueOf(c)
			}
			for i := 1; i < method.Type.NumIn(); i++ {
				takes := method.Type.In(i)
				if method.Type.IsVariadic() && i == method.Type.NumIn()-1 {
					takes = takes.Elem()
				}
				at := slices.IndexFunc(arguments, func(a any) bool { return reflect.TypeOf(a).AssignableTo(takes) })
				if at < 0 {
					t.Fatalf("client.Client.%s takes a %s: this test needs one", method.Name, method.Type.In(i))
				}
				in = append(in, reflect.ValueOf(arguments[at]))
			}
			err := failure(method.Func.Call(in))
			var answer *client.Error
			if !errors.As(err, &answer) {
				t.Fatalf("client.Client.%s: %v", method.Name, err)
			}
			serves, tooOld := answer.Status == http.StatusTeapot, ofTopics && slices.Contains(withoutTopics, release)
			if tooOld && method.Name != "RawTopicRecords" && !errors.Is(err, topic.ErrOldRules) || serves == (tooOld || slices.Contains(missing, method.Name)) {
				t.Errorf("client.Client.%s with a node of release %s: works: %v: %v", method.Name, release, serves, err)
			}
		}
	}
}

// failure returns the error in what a method returned.
func failure(results []reflect.Value) error {
	for _, r := range results {
		switch r := r.Interface().(type) {
		case error:
			return r
		case []client.Answer:
			if len(r) > 0 {
				return r[0].Err
			}
		}
		if r.Kind() == reflect.Func && r.Type().CanSeq2() {
			for _, second := range r.Seq2() {
				err, _ := second.Interface().(error)
				return err
			}
		}
	}
	return nil
}

// nodeOf refuses what a release's description of the API does not have. To all else it says that it is a teapot.
func nodeOf(t *testing.T, release string) http.Handler {
	description := openapitest.Read(t, "../testdata/releases/"+release+"/openapi.json")
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.ContentLength < 0 { // a pipeline, whose client first waits for the answer
			r.Body = http.NoBody
			http.NewResponseController(w).EnableFullDuplex()
		}
		r.Header.Del(api.CodesHeader) // nodes ignore headers that they do not know
		r.Header.Del(api.OwnIDHeader)
		status, answer := http.StatusTeapot, api.Error{Error: "a teapot"}
		body, err := io.ReadAll(r.Body)
		if err == nil {
			err = description.CheckRequest(r, body)
		}
		var unknown *openapitest.UnknownParameterError
		switch {
		case errors.Is(err, openapitest.ErrNoPath):
			status, answer.Error = http.StatusNotFound, fmt.Sprintf("nothing is at %q", r.URL.Path)
		case errors.As(err, &unknown):
			status, answer.Error = http.StatusBadRequest, fmt.Sprintf("there is no parameter %q here", unknown.Name)
		case err != nil:
			status, answer.Error = http.StatusBadRequest, err.Error()
		}
		w.WriteHeader(status)
		json.NewEncoder(w).Encode(answer)
	})
}

// Without the parameters that a node of fb49bce does not know, values still come in order, and blocks as asked for.
func TestWithoutNewParameters(t *testing.T) {
	s, err := server.New(server.Config{Node: apitest.New()})
	if err != nil {
		t.Fatal(err)
	}
	c := answering(t, func(w http.ResponseWriter, r *http.Request) {
		for _, name := range []string{"records", "ordered", "certificate"} {
			if r.URL.Query().Has(name) {
				w.WriteHeader(http.StatusBadRequest)
				json.NewEncoder(w).Encode(api.Error{Error: fmt.Sprintf("there is no parameter %q here", name)})
				return
			}
		}
		s.ServeHTTP(w, r)
	})
	var values []batch.Value
	for _, payload := range []string{"a", "b", "", "c"} { // no value is empty
		values = append(values, batch.Value{ID: client.NewID(), Payload: []byte(payload)})
	}
	answers, err := c.SubmitOrdered(t.Context(), values)
	if err != nil || len(answers) != 4 || answers[0].Err != nil || answers[1].Err != nil || answers[2].Err == nil || answers[3].Err != nil {
		t.Fatalf("%+v %v", answers, err)
	}
	log := ""
	for e, err := range c.Log(t.Context(), client.Position{Block: 1}) {
		if err != nil {
			t.Fatal(err)
		}
		log += string(e.Value)
	}
	if log != "abc" {
		t.Errorf("the log is %q", log)
	}
	if b, err := c.Header(t.Context(), 1); err != nil || b.Height != 1 || b.Certificate != nil {
		t.Errorf("%+v %v", b, err)
	}
}
