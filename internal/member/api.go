package member

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"time"

	"abad/api"
	"abad/internal/access"
	"abad/internal/home"
	"abad/internal/page"
	"abad/internal/server"
)

// The address of the API answers in every state: package server while the node runs, and [progress.serve] before.

// openAPI opens the socket of the API and sets its access rules.
func openAPI(conf *server.Config, settings home.Config, s *socket) (err error) {
	conf.Listen, conf.Origins = settings.API, settings.Access.Origins
	conf.Limits.TokenBytes = int64(settings.Limits.TokenBytes)
	if conf.Policy, err = policy(settings.Access.Tokens, conf.Log); err != nil {
		return err
	}
	if a := settings.Access; a.Certificate != "" {
		file, err := access.OpenCertificate(a.Certificate, a.Key, renewal(conf.Log, "api certificate", a.Certificate, "the previous one stays in use"))
		if err != nil {
			return fmt.Errorf("%s: access: %w", home.ConfigFile, err)
		}
		conf.TLS = access.TLS(file)
	}
	conf.Listener, err = s.listen(conf.Listen, conf.Open)
	return err
}

// policy returns the access rules. It reads the file of tokens again whenever that changes.
func policy(path string, log *slog.Logger) (func() access.Policy, error) {
	file, err := access.Open(func(old access.Policy) (access.Policy, error) { return home.ReadPolicy(path, old) },
		renewal(log, "api tokens", path, "only previous tokens that are still in the file are accepted"), path)
	if err != nil {
		return nil, err
	}
	if p := file.Get(); p.Enforced && len(p.Grants) == 0 {
		log.Warn("all tokens are revoked, so no client can use the api: abad token new creates one", "file", path)
	}
	return file.Get, nil
}

// renewal returns a function that logs the result of reading a file again.
func renewal(log *slog.Logger, what, path, meanwhile string) func(error) {
	return func(err error) {
		if err != nil {
			log.Error(what+" could not be reloaded; "+meanwhile, "file", path, "err", err)
			return
		}
		log.Info(what+" reloaded", "file", path)
	}
}

// address returns the URL of the API.
func address(conf server.Config) string {
	scheme := "http://"
	if conf.TLS != nil {
		scheme = "https://"
	}
	return scheme + conf.Listener.Addr().(*net.TCPAddr).String()
}

// socket is the open socket of the API. A nil socket keeps nothing.
type socket struct {
	address string // in the configuration
	kept    *keptListener
}

// listen returns the socket for an address, and opens it if it is not open yet.
func (s *socket) listen(address string, open func() (net.Listener, error)) (net.Listener, error) {
	if s != nil && s.kept != nil && s.address == address {
		return s.kept, s.kept.SetDeadline(time.Time{})
	}
	s.close()
	ln, err := open()
	if tcp, ok := ln.(*net.TCPListener); ok && s != nil {
		s.address, s.kept = address, &keptListener{tcp}
		return s.kept, nil
	}
	return ln, err
}

func (s *socket) close() {
	if s != nil && s.kept != nil {
		s.kept.TCPListener.Close()
		s.kept = nil
	}
}

// keptListener is a listener whose socket stays open after Close, which only ends Accept.
type keptListener struct{ *net.TCPListener }

func (k *keptListener) Close() error { return k.SetDeadline(time.Unix(1, 0)) }

func (k *keptListener) Accept() (net.Conn, error) {
	conn, err := k.TCPListener.Accept()
	if errors.Is(err, os.ErrDeadlineExceeded) {
		err = net.ErrClosed // net/http would try again after a timeout
	}
	return conn, err
}

// mostSpectators is how many connections to the API a founding keeps. One page uses six. Without a limit, a
// program on the same machine could take all files that the node may open.
const mostSpectators = 64

// serve answers every request for the API with the state of the founding, except that the process is
// alive. The page shows this state. An address that other machines can reach needs tokens, so it
// stays closed until the node runs.
func (p *progress) serve(address string, o Options) (stop func(), err error) {
	if o.NoAPI {
		return func() {}, nil
	}
	listener, err := o.socket.listen(address, func() (net.Listener, error) { return server.Listen(address) })
	if errors.Is(err, server.ErrNotLoopback) {
		return func() {}, nil
	}
	if err != nil {
		return nil, err
	}
	mux := http.NewServeMux()
	for path, file := range page.Handlers() {
		if path == "/" {
			path = "/{$}" // only this path, nothing below it
		}
		mux.Handle(path, file)
	}
	mux.HandleFunc("/healthz", func(w http.ResponseWriter, _ *http.Request) { io.WriteString(w, `{"alive":true}`) })
	mux.HandleFunc("/", func(w http.ResponseWriter, _ *http.Request) {
		answer := api.Error{Error: p.what, Code: api.CodeNotReady, Hint: p.hint}
		if text := p.now.Load(); text != nil {
			answer.Error = *text
		}
		status := http.StatusServiceUnavailable
		if p.full {
			status, answer.Code = http.StatusInsufficientStorage, api.CodeDiskFull
		}
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(status)
		_ = json.NewEncoder(w).Encode(answer) // an error means that the client has gone
	})
	serving, cancel := context.WithCancel(context.Background())
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		_ = server.Serve(serving, &http.Server{Handler: mux}, listener, mostSpectators) // the founding goes on without it
	}()
	return func() { cancel(); <-ended }, nil
}
