package cli_test

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"regexp"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"abad/internal/testing/tier"
)

// Clients send twice as much in bulk as the node has memory: first in bodies that do not end, then in one line.
func TestBulkWithLittleMemory(t *testing.T) {
	tier.Slow(t)
	const memory = 192 << 20
	d := startDaemon(t, "env", fmt.Sprint("GOMEMLIMIT=", memory))
	go io.Copy(io.Discard, d.log)
	mebibyte := strings.Repeat("x", 1<<20)

	unfinished := strings.Repeat(`{"text":"`+mebibyte+"\"}\n", 6)
	var conns []net.Conn
	for range 2 * memory / len(unfinished) {
		conn, err := net.Dial("tcp", strings.TrimPrefix(d.api, "http://"))
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Close()
		fmt.Fprintf(conn, "POST /v1/bulk HTTP/1.1\r\nHost: localhost\r\nContent-Length: %d\r\n\r\n%s", len(unfinished)+1, unfinished)
		conns = append(conns, conn)
	}
	statuses := map[int]int{}
	for _, conn := range conns {
		conn.(*net.TCPConn).CloseWrite()
		if resp, err := http.ReadResponse(bufio.NewReader(conn), nil); err == nil {
			statuses[resp.StatusCode]++
		}
	}
	if statuses[http.StatusTooManyRequests] == 0 || statuses[http.StatusOK] > 0 {
		t.Errorf("bodies that do not end got %v", statuses)
	}

	parts := []io.Reader{strings.NewReader(`{"text":"before"}` + "\n")}
	for range 2 * memory / len(mebibyte) {
		parts = append(parts, strings.NewReader(mebibyte))
	}
	resp, err := http.Post(d.api+"/v1/bulk", "", io.MultiReader(append(parts, strings.NewReader("\n"+`{"text":"after"}`))...))
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	if got, _ := io.ReadAll(resp.Body); !regexp.MustCompile(`^{"line":1,"block".*\n{"line":2,"status":413.*\n{"line":3,"block".*\n$`).Match(got) {
		t.Errorf("%s: %s", resp.Status, got)
	}

	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", d.Pid))
	_, line, _ := strings.Cut(string(status), "VmHWM:")
	var peak int // in KiB
	if n, _ := fmt.Sscan(line, &peak); n != 1 {
		t.Fatalf("no peak of memory in %q: %v", status, err)
	}
	t.Logf("answers %v, at most %d MiB", statuses, peak>>10)
	build, _ := debug.ReadBuildInfo()
	if raced := slices.Contains(build.Settings, debug.BuildSetting{Key: "-race", Value: "true"}); peak<<10 > memory && !raced { // the detector needs many times more
		t.Errorf("the node has used %d MiB of %d", peak>>10, memory>>20)
	}
}
