package apitest

import (
	"net"
	"testing"

	"abad/internal/server"
	"abad/internal/testing/testnet"
)

// Serve runs the API of conf.Node on a free port of loopback until stop or the
// test's end, and gives its URL.
func Serve(t testing.TB, conf server.Config) (url string, stop func()) {
	t.Helper()
	if conf.Listener == nil {
		ln, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		conf.Listener = ln
	}
	s, err := server.New(conf)
	if err != nil {
		t.Fatal(err)
	}
	stop = testnet.Go(t, s.Run)
	if conf.TLS != nil {
		return "https://" + conf.Listener.Addr().String(), stop
	}
	return "http://" + conf.Listener.Addr().String(), stop
}
