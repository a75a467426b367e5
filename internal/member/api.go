package member

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"strings"
	"time"

	"abad/api"
	"abad/internal/base/access"
	"abad/internal/httpio"
	"abad/internal/member/home"
	"abad/internal/page"
	"abad/internal/server"
)

// The address of the API answers in every state: package server while the node runs, and [progress.serve] before.

// openAPI opens the socket of the API and sets its access rules.
func openAPI(conf *server.Config, h *home.Home, s *socket) (err error) {
	settings := h.Config
	conf.Listen, conf.Origins = settings.API, settings.Access.Origins
	conf.Limits.TokenBytes = int64(settings.Limits.TokenBytes)
	if conf.Policy, err = policy(h, conf.Log); err != nil {
		return err
	}
	if conf.TLS, err = secure(h, conf.Log); err != nil {
		return fmt.Errorf("%s: access: %w", home.ConfigFile, err)
	}
	conf.Listener, err = s.listen(conf.Listen, conf.Open)
	return err
}

// secure returns the TLS of a home's API, or nil if it has none.
func secure(h *home.Home, log *slog.Logger) (_ *tls.Config, err error) {
	a := h.Config.Access
	var files *access.File[*tls.Certificate]
	switch {
	case a.Certificate != "":
		if files, err = access.OpenCertificate(a.Certificate, a.Key, renewal(log, "api certificate", a.Certificate, "the previous one stays in use")); err != nil {
			return nil, err
		}
	case !a.TLS:
		return nil, nil
	case h.NodeKey == nil:
		return nil, errors.New("tls: a follower has no node key to sign a certificate with, so set certificate and key")
	}
	own, err := h.Certificate(func(err error) {
		if err != nil {
			log.Warn("cannot read the node's addresses, so the api certificate keeps its names", "err", err)
		}
	})
	return access.ServerTLS(files, own), err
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
	if tcp, ok := ln.(deadlineListener); ok && s != nil {
		s.address, s.kept = address, &keptListener{tcp}
		return s.kept, nil
	}
	return ln, err
}

func (s *socket) close() {
	if s != nil && s.kept != nil {
		s.kept.deadlineListener.Close()
		s.kept = nil
	}
}

// keptListener is a listener whose socket stays open after Close, which only ends Accept.
type keptListener struct{ deadlineListener }

type deadlineListener interface {
	net.Listener
	SetDeadline(time.Time) error
}

func (k *keptListener) Close() error { return k.SetDeadline(time.Unix(1, 0)) }

func (k *keptListener) Accept() (net.Conn, error) {
	conn, err := k.deadlineListener.Accept()
	if errors.Is(err, os.ErrDeadlineExceeded) {
		err = net.ErrClosed // net/http would try again after a timeout
	}
	return conn, err
}

// mostSpectators is how many connections to the API a founding keeps. One page uses six. Without a limit, a
// program on the same machine could take all files that the node may open.
const mostSpectators = 64

// serve answers every request for the API with the state of the founding, except that the process is
// alive. The page shows this state. With tls, only the node's operator gets the details. Otherwise an address
// that other machines can reach stays closed until the node runs.
func (p *progress) serve(dir string, conf home.Config, o Options) (stop func(), err error) {
	if o.NoAPI {
		return func() {}, nil
	}
	served := server.Config{Listen: conf.API}
	var operator access.Grants
	if key, err := home.ReadNodeKey(dir); err == nil && conf.Access.TLS {
		h := &home.Home{Dir: dir, Config: conf, NodeKey: key}
		if served.TLS, err = secure(h, slog.New(slog.DiscardHandler)); err != nil {
			return nil, err
		}
		operator = access.Grants{{Hash: access.HomeToken(key).Hash()}}
		served.Policy = func() access.Policy { return access.Policy{Enforced: true} }
	}
	listener, err := o.socket.listen(conf.API, served.Open)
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
	mux.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) {
		answer := api.Error{Error: p.what, Code: api.CodeNotReady, Hint: p.hint}
		_, known := operator.Find(access.Token(strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer ")))
		if text := p.now.Load(); text != nil && (known || operator == nil) {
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
		_ = httpio.Serve(serving, &http.Server{Handler: mux}, listener, served.TLS, mostSpectators) // the founding goes on without it
	}()
	return func() { cancel(); <-ended }, nil
}
