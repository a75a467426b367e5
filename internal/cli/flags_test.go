package cli

import (
	"bytes"
	"io"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/urfave/cli/v2"

	"abad/internal/cli/command"
	"abad/internal/testing/clitest"
)

// everyCommand visits all commands but the library's help, which can end the process.
func everyCommand(visit func(names []string, command *cli.Command)) {
	clitest.EachCommand(NewApp().Commands, "abad", func(path string, c *cli.Command) {
		if c.Name != "help" {
			visit(strings.Fields(path)[1:], c)
		}
	})
}

// refused fails unless a command line is a usage error that says want.
func refused(t *testing.T, want string, args ...string) {
	t.Helper()
	_, errs, err := runInProcess(t, args...)
	said := bytes.NewBufferString(errs)
	if err == nil || command.PrintError(said, err) != command.ExitUsage || !strings.Contains(said.String(), want) {
		t.Errorf("abad %q is no usage error with %q: %s", args, want, said)
	}
}

func TestNoFlagIsDropped(t *testing.T) {
	app := NewApp()
	app.ErrWriter = io.Discard
	lists := []string{"topic create --writer", "topic writers --add", "topic writers --remove", "bench --rate", "bench --kill", "bench --stop",
		"reopen --after", "sim --byzantine", "sim flp --nodes", "sim flp --coin"}
	everyCommand(func(names []string, command *cli.Command) {
		check := func(words ...string) error { return checkFlags(app, slices.Concat([]string{"abad"}, names, words)) }
		for _, f := range command.Flags {
			flag := "--" + f.Names()[0]
			line := strings.Join(names, " ") + " " + flag
			if err := check(flag+"=1", flag+"=0"); (err == nil) != slices.Contains(lists, line) {
				t.Errorf("abad %s with two values: %v", line, err)
			}
			if err := check(flag+"=1", flag+"=1"); err != nil {
				t.Errorf("abad %s with one value twice: %v", line, err)
			}
			if err := check(flag + "="); (err == nil) != slices.Contains(noneIfEmpty, f.Names()[0]) {
				t.Errorf("abad %s without a value: %v", line, err)
			}
		}
	})
	refused(t, "--topic is given twice", "submit", "--topic", "a", "x", "-topic=b", "y")
	refused(t, "commas between", "log", "--api", "http://127.0.0.1:1", "--api", "http://127.0.0.1:2")
	refused(t, "--home is given twice", "token", "--home", "a", "list", "--home", "b")
	refused(t, "-f and --follow are the same flag", "log", "-f", "--follow=false")
	refused(t, "--patience and --bootstrap-timeout are the same flag", "start", "--patience", "1s", "--bootstrap-timeout", "2s")
	refused(t, "--if-count: the value is empty", "submit", "--topic", "a", "--if-count", "", "x")
	refused(t, "--key: the value is empty", "get", "--key", " ", "x")
	refused(t, "--id needs a value, but the flag --json follows it", "submit", "--id", "--json", "x")
	refused(t, "--for: -1s is negative", "sim", "--for", "-1s")
	refused(t, "--wait: -1s is negative", "status", "--wait", "-1s")
	refused(t, "is not a whole number of 0 or more", "sim", "--seed", "-1")
	if err := checkFlags(app, strings.Fields("abad submit --json --json=true --id=--json -- --id a --id b")); err != nil {
		t.Error(err)
	}
}

// Release 0.4.0 took these for "none", and did what was meant.
func TestEmptyFlagsOfReleasedScripts(t *testing.T) {
	topicNode(t, nil)
	succeed(t, "init --dir c --nodes 1 --names=")
	succeed(t, "identity --home h --address 127.0.0.1:1 --name= --api-address=")
	succeed(t, "log --cluster= --home= --token= --ca= --api "+os.Getenv("ABAD_API"))
	refused(t, "--home: the value is empty", "submit", "--home=", "x") // it would go to another node
	refused(t, "--key: the value is empty", "get", "--key=", "x")
	t.Setenv("ABAD_KEY", "missing.toml")
	t.Setenv("ABAD_CLUSTER", "missing.toml")
	succeed(t, "topic list --cluster=")
	succeed(t, "topic create t --key= --cluster=")
}

func TestNoArgumentIsDropped(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("ABAD_API", deaf(t))
	everyCommand(func(names []string, cmd *cli.Command) {
		usage := options.ReplaceAllString(cmd.UsageText, "")
		if len(cmd.Subcommands) == 0 && (strings.Contains(usage, "...") && !strings.Contains(usage, "]...")) {
			return // it takes any number
		}
		_, errs, err := runInProcess(t, append(names, "1", "2", "3")...)
		said := bytes.NewBufferString(errs)
		if err == nil || command.PrintError(said, err) != command.ExitUsage || !strings.Contains(said.String(), "unexpected argument") && !strings.Contains(said.String(), "unknown command") {
			t.Errorf("abad %s with three arguments: %s", names, said)
		}
	})
}

func TestIgnoredFlagsAreNamed(t *testing.T) {
	commands := map[string]*cli.Command{}
	everyCommand(func(names []string, command *cli.Command) { commands[strings.Join(names, " ")] = command })
	for _, rule := range ignoredFlags {
		for name := range strings.FieldsSeq(rule.flags + " " + rule.with + " " + rule.without) {
			if findFlag(commands[rule.command], name) == nil {
				t.Errorf("abad %s has no --%s", rule.command, name)
			}
		}
	}
	t.Chdir(t.TempDir())
	succeed(t, "identity --home a --address 127.0.0.1:1")
	if said := succeed(t, "identity --home a --api-port 2"); !strings.Contains(said, "--api-port is ignored") {
		t.Error(said)
	}
	t.Setenv("ABAD_HOME", "node0")
	t.Setenv("ABAD_KEY", "cluster.toml")
	for line, want := range map[string]string{
		"submit --key k x":                "--key is ignored without --verify or --sealed",
		"submit --key k --verify=false x": "--key is ignored without --verify or --sealed",
		"submit --key k --verify x":       "",
		"submit x":                        "",
		"sim --seeds 5 --for 1s":          "--seeds is ignored with --for",
		"member --api a list":             "--api is ignored while ABAD_HOME is set",
	} {
		var said strings.Builder
		app := NewApp()
		app.ErrWriter = &said
		if want != "" {
			want = "abad: warning: " + want + "\n"
		}
		if err := checkFlags(app, strings.Fields("abad "+line)); err != nil || said.String() != want {
			t.Errorf("abad %s: %v, %q", line, err, said.String())
		}
	}
}

func TestFlagsFirst(t *testing.T) {
	for _, test := range []struct{ given, want string }{
		{"abad", "abad"},
		{"abad submit", "abad submit"},
		{"abad submit hello --json", "abad submit --json -- hello"},
		{"abad submit hello --timeout 3s you", "abad submit --timeout 3s -- hello you"},
		{"abad submit hello --timeout=3s", "abad submit --timeout=3s -- hello"},
		{"abad submit --json - --api u", "abad submit --json --api u -- -"},
		{"abad submit -- --json", "abad submit -- --json"},
		{"abad submit --json -- -- x", "abad submit --json -- -- x"},
		{"abad submit hello --timeout", "abad submit --timeout"}, // the value is missing, and "--" must not take its place
		{"abad frobnicate x --json", "abad frobnicate x --json"},
	} {
		got := strings.Join(flagsFirst(NewApp(), strings.Fields(test.given)), " ")
		if got != test.want {
			t.Errorf("%q becomes %q, not %q", test.given, got, test.want)
		}
	}
}
