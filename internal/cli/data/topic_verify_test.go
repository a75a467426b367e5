package data

import (
	"bytes"
	"encoding/json"
	"testing"

	"abad/api"
	"abad/topic"
)

func FuzzTopicPages(f *testing.F) {
	page, _ := json.Marshal(api.TopicPage{Topic: "t", Entries: []api.TopicEntry{{Value: []byte("v"), Policy: new(topic.Policy)}}})
	f.Add(append(page, page...))
	f.Fuzz(func(t *testing.T, data []byte) {
		failed := false
		for _, err := range pagesIn(bytes.NewReader(data)) {
			if failed {
				t.Fatal("it goes on after an error")
			}
			failed = err != nil
		}
	})
}
