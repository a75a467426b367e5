package lab

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"time"

	"abad/app"
	"abad/examples/play"
	"abad/internal/base/freeport"
	"abad/internal/base/pace"
)

// PlayPorts is how many ports in a row [Play] needs: one for each host, and one for the deeds of the start page.
const PlayPorts = demoNodes + 1

// Play runs four nodes until ctx ends, and beside each a host with the example applications. first is the port
// of the first host. The URLs of the hosts go to out. Once they answer, Play calls ready with the first.
func Play(ctx context.Context, first int, out io.Writer, ready func(url string)) error {
	listener, err := net.Listen("tcp", freeport.Addr(first+demoNodes))
	if err != nil {
		return err
	}
	defer listener.Close()
	return withFleet(ctx, "play", demoNodes, Founded, io.Discard, func(ctx context.Context, f *fleet) error {
		f.lost = func(*process) {} // the start page shows it, and can start the process again
		g := &ground{fleet: f, first: first}
		defer g.close()
		if err := g.open(); err != nil {
			return err
		}
		server := app.NewServer(g.handler())
		go server.Serve(listener) // returns when it is closed
		defer server.Close()
		for i, url := range g.site.Hosts {
			fmt.Fprintf(out, "host%d %s\n", i, url)
		}
		for _, url := range g.site.Hosts {
			if err := awaitPage(ctx, url); err != nil {
				return nil // ctx has ended
			}
		}
		ready(g.site.Hosts[0])
		<-ctx.Done()
		return nil
	})
}

// awaitPage waits until a host has reached its node.
func awaitPage(ctx context.Context, url string) error {
	for {
		req, err := http.NewRequestWithContext(ctx, http.MethodGet, url+"/sum/status", nil)
		if err != nil {
			return err
		}
		resp, err := http.DefaultClient.Do(req)
		if err == nil {
			resp.Body.Close()
			if resp.StatusCode == http.StatusOK {
				return nil
			}
		}
		if err := pace.Sleep(ctx, 100*time.Millisecond); err != nil {
			return err
		}
	}
}

// ground is what abad play runs, and what people can do to it.
type ground struct {
	fleet    *fleet
	first    int // port of the first host
	site     play.Site
	mu       sync.Mutex // one deed at a time
	machines []*machine
	closed   bool
}

// machine has a node and the host beside it.
type machine struct {
	node, host *process
	wrong      bool         // the host computes wrongly
	lies       bool         // the host lies to its users
	pages      *http.Server // in place of the host while that is gone; nil: it is there
}

// open starts everything.
func (g *ground) open() error {
	g.mu.Lock()
	defer g.mu.Unlock()
	local := func(port int) string { return fmt.Sprintf("http://localhost:%d", port) }
	g.site.Machines = local(g.first + demoNodes)
	for i, h := range g.fleet.homes {
		g.site.Hosts = append(g.site.Hosts, local(g.first+i))
		g.site.Nodes = append(g.site.Nodes, h.API)
	}
	if err := g.fleet.start(demoNodes); err != nil {
		return err
	}
	for i, node := range g.fleet.nodes {
		g.machines = append(g.machines, &machine{node: node})
		if err := g.startHost(i); err != nil {
			return err
		}
	}
	return nil
}

// start starts what does not run of a machine. A host that computes wrongly begins again without
// its state.
func (g *ground) start(i int) error {
	m := g.machines[i]
	if m.wrong || m.lies {
		m.host.Kill()
		m.lies = false
	}
	if m.wrong {
		m.wrong = false
		if err := os.RemoveAll(g.states(i)); err != nil {
			return err
		}
	}
	if !m.node.running() {
		node, err := g.fleet.spawnNode(i)
		if err != nil {
			return err
		}
		m.node = node
	}
	if !m.host.running() {
		return g.startHost(i)
	}
	return nil
}

func (g *ground) states(i int) string { return filepath.Join(g.fleet.dir, fmt.Sprintf("host%d", i)) }

func (g *ground) host(i int) play.Host {
	site := g.site
	site.Here = i
	return play.Host{Site: site, Dir: g.states(i), Wrong: g.machines[i].wrong, Lies: g.machines[i].lies}
}

func (g *ground) startHost(i int) error {
	m := g.machines[i]
	host, err := json.Marshal(g.host(i))
	if err != nil {
		return err
	}
	if m.pages != nil {
		m.pages.Close()
		m.pages = nil
	}
	p, err := g.fleet.spawn(i, "play", "host", string(host))
	if err != nil {
		return err
	}
	m.host = p
	go g.servePages(i, p)
	return nil
}

// servePages serves the pages of a host once its process has ended. Otherwise, who reloads a page
// would see an error of the browser, and no way back.
func (g *ground) servePages(i int, host *process) {
	<-host.ended
	g.mu.Lock()
	defer g.mu.Unlock()
	m := g.machines[i]
	if g.closed || m.host != host {
		return
	}
	listener, err := net.Listen("tcp", freeport.Addr(g.first+i))
	if err != nil {
		if log, failed := g.fleet.openLog(i); failed == nil {
			fmt.Fprintf(log, "the pages of host %d are gone with it: %v\n", i, err)
			log.Close()
		}
		return
	}
	m.pages = app.NewServer(g.host(i).Pages())
	go m.pages.Serve(listener) // returns when it is closed
}

// crash kills a node and its host.
func (g *ground) crash(i int) error {
	return errors.Join(g.machines[i].node.Kill(), g.machines[i].host.Kill())
}

// miscompute makes a host carry out every command twice from now on.
func (g *ground) miscompute(i int) error {
	m := g.machines[i]
	m.host.Kill()
	m.wrong = true
	return g.startHost(i)
}

// lie makes a host lie to its users from now on.
func (g *ground) lie(i int) error {
	m := g.machines[i]
	m.host.Kill()
	m.lies = true
	return g.startHost(i)
}

// close ends the pages that stand in for hosts. The processes end with the fleet.
func (g *ground) close() {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.closed = true
	for _, m := range g.machines {
		if m.pages != nil {
			m.pages.Close()
		}
	}
}

// machineStatus is what the start page shows of a machine. 0 is for a process that has ended.
type machineStatus struct {
	Node  int  `json:"node"` // pid
	Host  int  `json:"host"` // pid
	Wrong bool `json:"wrong"`
	Lies  bool `json:"lies"`
}

// handler does what the start page asks for: GET / tells how the machines are, and POST /2/crash
// crashes one.
func (g *ground) handler() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /{$}", func(w http.ResponseWriter, _ *http.Request) { g.writeStatus(w) })
	for name, deed := range map[string]func(int) error{"crash": g.crash, "start": g.start, "err": g.miscompute, "lie": g.lie} {
		mux.HandleFunc("POST /{machine}/"+name, func(w http.ResponseWriter, r *http.Request) {
			i, err := strconv.Atoi(r.PathValue("machine"))
			if err != nil || i < 0 || i >= len(g.machines) {
				http.Error(w, "there is no such machine", http.StatusNotFound)
				return
			}
			g.mu.Lock()
			err = deed(i)
			g.mu.Unlock()
			if err != nil {
				http.Error(w, err.Error(), http.StatusInternalServerError)
				return
			}
			g.writeStatus(w)
		})
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		// Other pages in the same browser could also send requests to this address.
		if from := r.Header.Get("Origin"); from != "" && !slices.Contains(g.site.Hosts, from) {
			http.Error(w, "only the pages of the hosts may do that", http.StatusForbidden)
			return
		}
		w.Header().Set("Access-Control-Allow-Origin", "*")
		mux.ServeHTTP(w, r)
	})
}

func (g *ground) writeStatus(w http.ResponseWriter) {
	g.mu.Lock()
	defer g.mu.Unlock()
	var list []machineStatus
	for _, m := range g.machines {
		list = append(list, machineStatus{m.node.pid(), m.host.pid(), m.wrong, m.lies})
	}
	w.Header().Set("Content-Type", "application/json")
	json.NewEncoder(w).Encode(list) // an error means that the page has gone
}
