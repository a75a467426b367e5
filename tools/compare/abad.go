package main

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
)

type abad struct {
	*cluster
	web *http.Client
}

func startAbad(ctx context.Context, s *system, c *cluster) (service, error) {
	_, err := output(c.command(ctx, s.program, "init", "--dir", c.dir, "--nodes", strconv.Itoa(s.nodes),
		"--port", strconv.Itoa(c.peerPort), "--api-port", strconv.Itoa(c.apiPort)))
	for node := 0; node < s.nodes && err == nil; node++ {
		err = c.start(s.program, "start", "--home", c.home(node))
	}
	return abad{c, newWeb(ctx)}, err
}

func (a abad) put(ctx context.Context, node int, v value) error {
	// Anything but 200 is no receipt: 202 says that the value is still on its way.
	_, err := post(ctx, a.web, "http://"+a.api(node)+"/v1/values", http.Header{"Idempotency-Key": {v.id}}, v.text)
	return err
}

// newWeb returns a client that keeps its connections open until ctx ends. Their limit keeps a node that
// falls behind from being buried under new ones.
func newWeb(ctx context.Context) *http.Client {
	web := &http.Client{Transport: &http.Transport{MaxConnsPerHost: clients, MaxIdleConnsPerHost: clients, DisableCompression: true}}
	context.AfterFunc(ctx, web.CloseIdleConnections)
	return web
}

// post returns the body of the answer, and an error unless its status is 200.
func post(ctx context.Context, web *http.Client, url string, header http.Header, body string) ([]byte, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, url, strings.NewReader(body))
	if err != nil {
		return nil, err
	}
	request.Header = header
	answer, err := web.Do(request)
	if err != nil {
		return nil, err
	}
	defer answer.Body.Close()
	text, err := io.ReadAll(io.LimitReader(answer.Body, 1<<16))
	if err == nil && answer.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s: %q", answer.Status, text)
	}
	return text, err
}
