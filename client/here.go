package client

import (
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"syscall"
)

// proxied is the error of a request that had to go through a proxy. The node may be well.
type proxied struct {
	error
	hint string
}

func (p *proxied) Unwrap() error { return p.error }

// nameProxy names the proxy that a request went through, if there is one.
func nameProxy(req *http.Request, err error) error {
	proxy, bad := http.ProxyFromEnvironment(req)
	if bad != nil {
		return &proxied{bad, "HTTP_PROXY or HTTPS_PROXY in the environment of this command is no URL"}
	}
	if proxy == nil {
		return err
	}
	var whole *url.Error
	if errors.As(err, &whole) {
		err = whole.Err
	}
	var op *net.OpError
	if errors.As(err, &op) && op.Op == "proxyconnect" {
		err = errors.New(op.Err.Error()) // a refused connection says nothing of the node's address
	}
	return &proxied{fmt.Errorf("through the proxy %s: %w", proxy.Redacted(), err), aroundProxy(req)}
}

func aroundProxy(req *http.Request) string {
	return fmt.Sprintf("the environment of this command names that proxy: NO_PROXY=%s goes to the node without it", req.URL.Hostname())
}

// localHint returns what to do about an error whose cause is on this machine, or "".
func localHint(err error) string {
	var proxy *proxied
	var name *net.DNSError
	switch {
	case errors.As(err, &proxy):
		return proxy.hint
	case errors.Is(err, http.ErrSchemeMismatch):
		return "the node speaks http here: write http:// before its address"
	case errors.As(err, &name) && name.IsNotFound:
		return fmt.Sprintf("this machine does not know the name %s: is it right?", name.Name)
	case errors.As(err, &name):
		return "this machine cannot look up names now: its DNS server does not answer, or is not set up"
	case errors.Is(err, syscall.EMFILE), errors.Is(err, syscall.ENFILE):
		return "the node may be well: this machine allows no more open files here (ulimit -n)"
	case errors.Is(err, syscall.ENETUNREACH), errors.Is(err, syscall.EHOSTUNREACH):
		return "the node may be well: there is no way from this machine to its address. Is the network up, or a VPN missing?"
	case errors.Is(err, syscall.EADDRNOTAVAIL), errors.Is(err, syscall.ENOBUFS):
		return "the node may be well: this machine has no port or memory left for another connection"
	case errors.Is(err, syscall.EACCES), errors.Is(err, syscall.EPERM):
		return "the node may be well: this machine does not let the command connect. Look at its firewall, or the sandbox of the service"
	}
	return ""
}
