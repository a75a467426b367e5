package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"abad/internal/tier"
)

// One run with all features: bare processes, four nodes, one of them killed, results
// and plots.
func TestBench(t *testing.T) {
	tier.Slow(t)
	dir := t.TempDir()
	out := filepath.Join(dir, "bench.json")
	text := abad(t, "bench", "--ceiling", "--rate", "300", "--seconds", "2", "--warmup", "500ms", "--clients", "4",
		"--size", "100", "--kill", "3@0.5s", "--delay", "1ms", "--jitter", "0.5ms", "--loss", "0.1%", "--bandwidth", "50",
		"--out", out, "--plots", filepath.Join(dir, "plots"))
	for _, want := range []string{"300 values/s", "of the ceiling", "after the fault", "1 ms one way, ± 0.5 ms, 0.1 % lost, 50 MB/s a link", "p50 / p90 / p99 / max", "coins"} {
		if !strings.Contains(text, want) {
			t.Errorf("%q is not in %s", want, text)
		}
	}
	data, err := os.ReadFile(out)
	if err != nil {
		t.Fatal(err)
	}
	var got map[string]any
	if err := json.Unmarshal(data, &got); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{
		"values_per_s", "payload_mb_per_s", "ceiling_mb_per_s", "ratio", "p50_ms", "p99_ms", "p50_delays", "sent_per_payload_byte",
		"rss_mb", "cpu_ns_per_value", "messages_per_block", "frames_per_block", "fsyncs_per_s", "aba_rounds_per_slot",
	} {
		if n, ok := got[name].(float64); !ok || n <= 0 {
			t.Errorf("%s is %v", name, got[name])
		}
	}
	if _, ok := got["coins"].(float64); !ok {
		t.Errorf("coins is %v", got["coins"])
	}
	if p50 := got["p50_ms"].(float64); p50 < 3 { // a decision takes at least three delays
		t.Errorf("p50 is %v ms with a delay of 1 ms", p50)
	}
	if n := got["unanswered"].(float64); n > 0 {
		t.Errorf("%v values have no answer: those of the killed node did not move over", n)
	}
	for _, name := range []string{"timeline.png", "rates.png"} {
		if info, err := os.Stat(filepath.Join(dir, "plots", name)); err != nil || info.Size() < 1000 {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// abad bench works on a running cluster, and with one value at a time. It can write
// profiles of its own nodes.
func TestBenchOfARunningCluster(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	nodes := runLocalNodes(t, 1)
	file := filepath.Join(t.TempDir(), "urls")
	if err := os.WriteFile(file, []byte("# the cluster\n"+nodes.apis[0]+"\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	abad(t, "status", "--api", nodes.apis[0], "--wait", "30s")
	text := abad(t, "bench", "--cluster", file, "--alone", "--seconds", "1", "--warmup", "0s")
	if !strings.Contains(text, "one value at a time") || !strings.Contains(text, "1 nodes") {
		t.Error(text)
	}
	text = abad(t, "bench", "--cluster", file, "--requests", "--clients", "20", "--seconds", "1", "--warmup", "0s")
	if !strings.Contains(text, "one value a request from 20 clients") {
		t.Error(text)
	}
	text = abad(t, "bench", "--cluster", file, "--sealed", "--rate", "20", "--seconds", "0.5", "--warmup", "0s")
	if !strings.Contains(text, "until it can be read") || strings.Contains(text, "unread") {
		t.Error(text)
	}
	if log := abad(t, "log", "--api", nodes.apis[0]); strings.Count(log, "\" sealed\n") != 10 {
		t.Errorf("the log has %d sealed values", strings.Count(log, "\" sealed\n"))
	}
	profiles := filepath.Join(t.TempDir(), "profiles")
	abad(t, "bench", "--nodes", "1", "--seconds", "2", "--warmup", "0s", "--profile", profiles)
	for _, kind := range []string{"profile", "allocs", "mutex", "block"} {
		if info, err := os.Stat(filepath.Join(profiles, "bench-node0."+kind+".pprof")); err != nil || info.Size() == 0 {
			t.Errorf("%s: %v", kind, err)
		}
	}
}

func TestBenchUsage(t *testing.T) {
	for _, args := range [][]string{
		{"--kill", "3"}, {"--kill", "4@1"}, {"--kill", "3@99"}, {"--stop", "x@1"}, {"--loss", "2"}, {"--loss", "101%"}, {"--loss", "x"}, {"--bandwidth", "-1"}, {"--bandwidth", "x"},
		{"--delay", "-1s"}, {"--delay", "1ms", "--matrix", "regions"}, {"--rate", "-1"}, {"--size", "0"}, {"--seconds", "0"},
		{"--rate", "5", "--rate", "x"}, {"--rate", "5", "--rate", "-1"}, {"--clients", "-1"}, {"--alone", "--rate", "1"},
		{"--suite", "long"}, {"--kill", "3@1", "--rate", "1", "--rate", "2"}, {"--cluster", "x", "--ceiling"}, {"extra"},
		{"--requests", "--alone"}, {"--requests", "--idle"}, {"--requests", "--depth", "2"}, {"--requests", "--clients", "16385"},
		{"--http2", "1"}, {"--requests", "--http2", "0"}, {"--requests", "--http2", "251"},
		{"--sealed", "--idle"}, {"--sealed", "--kill", "3@1"}, {"--sealed", "--suite", "short"}, {"--sealed", "--rate", "0"}, {"--sealed", "--size", "4194304"},
		{"attack", "--rate", "-1"}, {"attack", "--seconds", "0"}, {"attack", "--only", "nothing like this"}, {"attack", "extra"},
	} {
		cmd := program(t, append([]string{"bench"}, args...)...)
		text, err := cmd.CombinedOutput()
		if err == nil || cmd.ProcessState.ExitCode() != exitUsage {
			t.Errorf("bench %v: exit code %d: %s", args, cmd.ProcessState.ExitCode(), text)
		}
		if strings.Contains(string(text), "level=INFO") {
			t.Errorf("bench %v started nodes first: %s", args, text)
		}
	}
}
