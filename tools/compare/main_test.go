package main

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func mustParse(t *testing.T, line string) *plan {
	t.Helper()
	p, err := parse(strings.Fields(line), io.Discard)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestWrongCommandLines(t *testing.T) {
	mustParse(t, "-rows 1,20000 -seconds 600 -rounds 1 -period 1ms -set etcd.election-timeout=1000")
	mustParse(t, "-delay 1ms -rows 400/1000kB,1/1B/99% -seconds 9 -warmup 1")
	for line, want := range map[string]string{
		"-rows 0":                     `unknown row "0"`,
		"-rows 20001":                 `unknown row "20001"`,
		"-rows frieze":                `unknown row "frieze"`,
		"-systems abad,zookeeper":     `unknown system "zookeeper"`,
		"-timeouts long":              "default, medium and short",
		"-rows 200/1%":                "needs -delay",
		"-rows distant":               "needs -delay",
		"-rows 1/1001kB":              "neither a size",
		"-rows 1/0B":                  "neither a size",
		"-rows 1/32":                  "neither a size",
		"-rows 1/":                    "neither a size",
		"-delay 1ms -rows 1/100%":     "nor a loss",
		"-delay 1ms -rows 1/NaN%":     "nor a loss",
		"-rows 401/1000kB -seconds 9": "over 4 GB",
		"-rows 200,200/250B":          "twice",
		"-warmup 0":                   "-warmup",
		"-warmup 601":                 "-warmup",
		"-keep":                       "needs -doc",
		"-seconds 0":                  "-seconds",
		"-seconds 601":                "-seconds",
		"-rounds 0":                   "-rounds",
		"-period 0s":                  "-period",
		"-rows cut":                   "needs -delay",
		"-delay 1h":                   "-delay",
		"-patience -1s":               "-patience",
		"-rows 10 -picture a.svg":     "needs freeze",
		"-set etcd.log-level":         "KEY=VALUE",
		"-systems abad -set etcd.a=b": "for a system in -systems",
		"etcd":                        `unexpected argument "etcd"`,
	} {
		if _, err := parse(strings.Fields(line), io.Discard); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", line, err)
		}
	}
}

func TestTimeoutsThatAreTried(t *testing.T) {
	for line, want := range map[string]string{
		"-rows 200":                 "abad; etcd, default timeouts; CometBFT, default timeouts",
		"-delay 50ms -rows distant": "abad; etcd, default timeouts; CometBFT, default timeouts; CometBFT, short timeouts for 20 ms 60ms",
		"-rows freeze":              "abad; etcd, short timeouts 25; CometBFT, short timeouts 30ms",
		"-delay 50ms -rows tripled": "abad; etcd, default timeouts; CometBFT, default timeouts",
		"-delay 50ms -rows cut":     "abad; etcd, short timeouts 125; etcd, medium timeouts 250; CometBFT, short timeouts 150ms",
		"-delay 50ms -rows 200 -timeouts default,medium":         "abad; etcd, default timeouts; etcd, medium timeouts 250; CometBFT, default timeouts",
		"-delay 50ms -rows kill -set etcd.election-timeout=777":  "abad; etcd 777; CometBFT, short timeouts 150ms",
		"-rows kill -systems etcd -set etcd.log-level=warn":      "etcd, short timeouts 25",
		"-rows kill -systems abad -abad old -abad new -abad new": "old; new; new again",
	} {
		p := mustParse(t, line)
		var got []string
		for _, s := range p.systems {
			for _, v := range p.variants(s, p.rows[0]) {
				settings := v.tuned(p.rows[0]).settings
				got = append(got, strings.TrimSpace(v.name+" "+settings["election-timeout"]+settings["consensus.timeout_propose"]))
			}
		}
		if got := strings.Join(got, "; "); got != want {
			t.Errorf("%s: %s", line, got)
		}
	}
}

func TestPeerIsShownAtItsBest(t *testing.T) {
	p := mustParse(t, "-delay 50ms -systems etcd -rows freeze")
	for p50, want := range map[float64]string{190: "etcd, medium timeouts", 210: "etcd, medium timeouts", 211: "etcd, short timeouts"} {
		all := map[cell][]result{
			{0, "etcd, short timeouts"}:  {{p50: 1, p99: 1}, {p50: 200, p99: 900}, {p50: 5000, p99: 5000}},
			{0, "etcd, medium timeouts"}: {{p50: p50, p99: 800}},
		}
		table, panels := p.table(all, ""), p.panels(all)
		if len(table.entries) != 1 || table.entries[0].variant != want || len(panels) != 1 || panels[0].name != want {
			t.Errorf("%v ms against 200: the picture has %v, and the table\n%s", p50, panels, table)
		}
		if note := "- etcd, medium timeouts: also `election-timeout=250`, `heartbeat-interval=50`.\n"; !strings.Contains(table.String(), note) {
			t.Errorf("no %q in\n%s", note, table)
		}
	}
}

func TestTableSaysWhoWins(t *testing.T) {
	p := mustParse(t, "-systems etcd,abad -rows 200,clients -set etcd.election-timeout=77")
	got := p.table(map[cell][]result{
		{0, "etcd"}: {{p50: 900, p99: 1500, pause: 20.4, answered: 99.99}, {p50: 2.54, p99: 1500, pause: 20.4, answered: 99.99}, {p50: 1, p99: 1, pause: 1}},
		{0, "abad"}: {{p50: 10, p99: 30, pause: 20.1, answered: 100}},
		{1, "etcd"}: {{p50: 5, p99: 5, pause: 5, answered: 100, rate: 9000}},
		{1, "abad"}: {{p50: 5, p99: 5, pause: 5, answered: 100, rate: 7000}, {p50: 5, p99: 5, pause: 5, answered: 100, rate: 8000}},
	}, crowded(usage{all: 100, others: 50}, usage{all: 200, others: 61})).String()
	for _, want := range []string{
		"while other programs had 11 % of the processors.",
		"| beats abad in |\n",
		"| 200 values/s | etcd | **2.5** | 1,500 | 20 | 99.9 | | p50 |\n",
		"|  | abad | 10 | **30** | 20 | **100** | |  |\n",
		"| 1,000 clients | etcd | 5 | 5 | 5 | 100 | **9,000** | values/s |\n",
		"|  | abad | 5 | 5 | 5 | 100 | 7,500 |  |\n",
		"`election-timeout=77`",
	} {
		if !strings.Contains(got, want) {
			t.Errorf("no %q in\n%s", want, got)
		}
	}
}

func TestOnlyMarkedLinesAreWritten(t *testing.T) {
	file := filepath.Join(t.TempDir(), "page.md")
	p := &plan{doc: file}
	beginMark, endMark := p.marks()
	for page, want := range map[string]string{
		"a\n" + beginMark + "old\n" + endMark + "b\n": "a\n" + beginMark + "new\n" + endMark + "b\n",
		"a\n" + beginMark + "b\n":                     "",
		endMark + beginMark:                           "",
	} {
		if err := os.WriteFile(file, []byte(page), 0o600); err != nil {
			t.Fatal(err)
		}
		err := p.writeDoc("new\n")
		got, _ := os.ReadFile(file)
		if want == "" && (err == nil || string(got) != page) || want != "" && (err != nil || string(got) != want) {
			t.Errorf("%q became %q: %v", page, got, err)
		}
	}
}

func TestOtherLinesAreKept(t *testing.T) {
	file := filepath.Join(t.TempDir(), "page.md")
	results := map[cell][]result{
		{0, "abad"}: {{p50: 4000, answered: 43.1}}, {0, "etcd, default timeouts"}: {{p50: 1214, answered: 100}},
		{1, "abad"}: {{p50: 7, rate: 2500}}, {1, "etcd, default timeouts"}: {{p50: 2.5, rate: 3100}},
	}
	const caveat = ", while other programs had 11 % of the processors"
	old := mustParse(t, "-rows 200,clients -systems abad,etcd").table(results, caveat).String()
	keep := func(options, old string) (string, error) {
		p := mustParse(t, "-keep -doc "+file+" "+options)
		begin, end := p.marks()
		if err := os.WriteFile(file, []byte(begin+old+end), 0o600); err != nil {
			t.Fatal(err)
		}
		kept, err := p.readTable()
		if err != nil {
			return "", err
		}
		kept.update(p.table(results, ""))
		return kept.String(), nil
	}
	results[cell{0, "abad"}] = []result{{p50: 189, answered: 100}}
	results[cell{0, "CometBFT, default timeouts"}] = []result{{p50: 500}}
	results[cell{1, "CometBFT, default timeouts"}] = []result{{p50: 800}}
	for options, whole := range map[string]string{
		"-rows 200 -systems abad":                  "-rows 200,clients -systems abad,etcd",
		"-rows 200,clients -systems abad,cometbft": "-rows 200,clients",
	} {
		want := mustParse(t, whole).table(results, caveat).String()
		if got, err := keep(options, old); got != want {
			t.Errorf("%s: %v\n%s\nwant\n%s", options, err, got, want)
		}
	}
	if _, err := keep("-rows 200 -systems abad -seconds 4", old); err == nil {
		t.Error("runs of different lengths were mixed")
	}
	for _, damage := range []string{"fast", "1 | 2"} {
		if _, err := keep("-rows 200 -systems abad", strings.Replace(old, "43.1", damage, 1)); err == nil {
			t.Errorf("%q was read as a figure", damage)
		}
	}
}

func TestPicture(t *testing.T) {
	p := mustParse(t, "-systems abad -abad a<b -abad c -rows freeze -seconds 1")
	middle := result{p50: 2, samples: []sample{{due: 500 * ms, done: 600 * ms, answered: true}, {due: 0, done: 4000 * ms}}}
	got := string(p.draw(map[cell][]result{{0, "a<b"}: {{p50: 3}, {p50: 1}, middle}, {0, "c"}: {{}}}))
	// 100 ms is half way up the scale, and the value without an answer is a cross at its top.
	for _, want := range []string{">a&lt;b<", ">median 2 ms", `d="M125.0 168.0h.1"`, `d="M-3.0 85l6 6m0-6l-6 6"`} {
		if !strings.Contains(got, want) {
			t.Errorf("no %q in\n%s", want, got)
		}
	}
}

func TestAxisBeginsAtARoundTrip(t *testing.T) {
	if axis := scaleFor(50 * ms); axis.height(100) != top+panelHeight || axis.height(1000) != top+panelHeight/2 {
		t.Errorf("the axis begins at 1e%d ms", axis)
	}
}

func TestTableNamesTheCongestionControl(t *testing.T) {
	p := mustParse(t, "-delay 50ms")
	p.line = &line{bbr: true}
	if got := p.conditions(); !strings.HasSuffix(got, "with 50ms between nodes, one way, and BBR for the peers' TCP") {
		t.Error(got)
	}
}
