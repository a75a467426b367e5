package demo

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/urfave/cli/v2"

	"abad/internal/base/freeport"
	"abad/internal/base/text"
	"abad/internal/cli/command"
	"abad/internal/sim/play"
	"abad/internal/sim/play/web"
)

// gamePort is where users expect the game, and where their links lead.
const gamePort = 7650

func simPlayCommand() *cli.Command {
	levels := ""
	for _, l := range play.Levels() {
		if l.Without != "" {
			l.Title += " (can be won)"
		}
		levels += fmt.Sprintf("   %-15s %s\n", l.Name, strings.ToLower(l.Title[:1])+l.Title[1:])
	}
	return &cli.Command{
		Name:      "play",
		Usage:     "play the adversary against the protocol, in a browser",
		UsageText: "abad sim play [OPTIONS] [LEVEL | TRACE]",
		Description: "Serves a game on this machine until you press Ctrl-C. You delay messages, kill nodes and lie to the\n" +
			"same code that the daemon runs. The URL of a game contains its trace, which abad sim replay\n" +
			"accepts.\n\n" +
			"Levels:\n" + levels +
			"\nExamples:\n   abad sim play\n   abad sim play three-generals",
		Flags:  []cli.Flag{&cli.IntFlag{Name: "port", Value: gamePort, Usage: "TCP port to serve the game on; 0 picks a free port"}},
		Action: command.MaxArgs(1, simPlay),
	}
}

func simPlay(c *cli.Context) error {
	port := c.Int("port")
	if port < 0 || port > 65535 {
		return command.Usagef("--port: %d is not a valid port", port)
	}
	place, err := gamePlace(c)
	if err != nil {
		return err
	}
	listener, err := net.Listen("tcp", freeport.Addr(port))
	if err != nil {
		if listener, err = net.Listen("tcp", freeport.Addr(0)); err != nil {
			return err
		}
		fmt.Fprintf(c.App.ErrWriter, "abad: port %d is in use: using a free port instead\n", port)
	}
	server := &http.Server{Handler: web.Handler(), ReadTimeout: 2 * time.Minute, WriteTimeout: 2 * time.Minute, MaxHeaderBytes: 16 << 10}
	defer context.AfterFunc(c.Context, func() { server.Close() })()
	fmt.Fprintf(c.App.Writer, "http://%s/%s\n", listener.Addr(), place)
	fmt.Fprintln(c.App.ErrWriter, "abad: open this address in a browser; press Ctrl-C to stop")
	if err := server.Serve(listener); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}

// gamePlace returns the end of the address for the level or the trace that is named.
func gamePlace(c *cli.Context) (string, error) {
	arg := c.Args().First()
	name := strings.ToLower(text.Trim(arg[strings.LastIndexByte(arg, '#')+1:]))
	switch {
	case arg == "":
		return "", nil
	case slices.Contains(play.Names(), name):
		return "#" + name, nil
	case !isTrace(arg) && !isFile(arg) && !strings.ContainsAny(arg, "./"):
		_, err := play.New(arg, 0, nil)
		return "", command.Usagef("%w", err)
	}
	g, err := replay(c.Context, arg, nil)
	if err != nil {
		return "", err
	}
	return "#" + g.Trace(), nil
}

func simReplayCommand() *cli.Command {
	return &cli.Command{
		Name:      "replay",
		Usage:     "replay a game from abad sim play",
		UsageText: "abad sim replay [OPTIONS] TRACE",
		Description: "TRACE is the URL of a game, the part of the URL after #, or a file that contains either. The command\n" +
			"prints the events, the nodes' logs and the result. If a guarantee was violated even though the nodes\n" +
			"had all their defenses enabled, the exit code is 3 or 4, as for abad sim.\n\n" +
			"Examples:\n   abad sim replay game.txt\n   abad sim replay --votes game.txt",
		Flags:  []cli.Flag{&cli.BoolFlag{Name: "votes", Usage: "also print what each node sends, and why"}},
		Action: command.Interruptible(command.MaxArgs(1, simReplay)),
	}
}

func simReplay(c *cli.Context) error {
	if c.NArg() == 0 {
		return command.Hintf(command.Usagef("TRACE is missing"), "play one with abad sim play, and copy the URL of the page")
	}
	var story strings.Builder // of a trace that turns out not to fit, nothing is printed
	g, err := replay(c.Context, c.Args().First(), func(l play.Line) {
		if l.Kind != play.Vote {
			fmt.Fprintln(&story, l.Text)
		} else if c.Bool("votes") {
			fmt.Fprintln(&story, "   ", l.Text)
		}
	})
	if err != nil {
		return err
	}
	end, found := gameEnd(g.Verdict(), g.Trace())
	_, err = fmt.Fprintf(c.App.Writer, "%s\n\n%s\n%s\n%s", g.Level().Title, story.String(), strings.Join(g.Logs(), "\n"), end)
	return cmp.Or(found, err)
}

// gameEnd returns the last lines for a game, or an error if it has found a bug.
func gameEnd(v *play.Verdict, trace string) (string, error) {
	switch {
	case v == nil:
		return "\nThe game is not over.\n", nil
	case v.Outcome == play.Found:
		err := simFailure{fmt.Errorf("%s: %s", v.Class, v.Text), exitCodes[v.Class]}
		return "", command.Hintf(err, "this is a bug in abad: please send the maintainers this line, privately: abad sim replay %s", trace)
	default:
		return fmt.Sprintf("\nYou have %s. %s\n", v.Outcome, v.Text), nil
	}
}

func isTrace(arg string) bool {
	return play.IsTrace(arg) || strings.Contains(arg, "://")
}

func isFile(arg string) bool {
	_, err := os.Stat(arg)
	return err == nil || arg == text.Dash
}

// replay plays the game that an argument is, or names.
func replay(ctx context.Context, arg string, tell func(play.Line)) (*play.Game, error) {
	if isFile(arg) || !isTrace(arg) {
		data, err := text.Read(arg, play.MaxTrace)
		if strings.HasPrefix(string(data), `{"t":`) {
			return nil, command.Hintf(errors.New("this is the trace of a seed, not of a game"), "abad sim explain reads it")
		} else if err != nil {
			return nil, err
		}
		arg = string(data)
	}
	g, err := play.Replay(ctx, arg, tell)
	switch {
	case errors.Is(err, play.ErrVersion):
		return nil, command.Hintf(err, "it needs the version that it was played with")
	case errors.Is(err, play.ErrTrace), errors.Is(err, play.ErrDamaged):
		return nil, command.Hintf(err, "copy the whole URL of the page, after a move")
	}
	return g, err
}
