package admin

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"text/tabwriter"

	"github.com/charmbracelet/x/term"
	"github.com/urfave/cli/v2"

	"abad/bft"
	"abad/internal/base/system"
	"abad/internal/base/text"
	"abad/internal/cli/command"
	"abad/internal/cli/connect"
	"abad/internal/log/logstore"
	"abad/internal/member"
	"abad/internal/member/home"
	"abad/internal/node"
	"abad/internal/node/offline"
	"abad/store"
)

func BackupCommand() *cli.Command {
	return &cli.Command{
		Name:      "backup",
		Usage:     "back up the store of a running node to a file",
		UsageText: "abad backup [--api URL] FILE|-",
		Description: "Writes a point-in-time snapshot of the store. The backup contains no keys or configuration, so keep\n" +
			"a separate copy of the other files in the home. FILE must not exist. If FILE is -, the backup is\n" +
			"written to standard output, and is complete only if the exit code is 0.\n\n" +
			"Examples:\n   abad backup --api http://127.0.0.1:7501 node1.backup\n   abad backup - | gzip >node0.backup.gz",
		Flags:  []cli.Flag{connect.APIFlag()},
		Action: backup,
	}
}

func backup(c *cli.Context) error {
	if c.NArg() != 1 {
		return command.NotOne(c, "FILE")
	}
	name := c.Args().First()
	if name == text.Dash {
		return backupStream(c)
	}
	if _, err := os.Lstat(name); !errors.Is(err, fs.ErrNotExist) {
		return errors.Join(fmt.Errorf("%s already exists and will not be overwritten", name), err)
	}
	api, err := connect.NewOwnClient(c)
	if err != nil {
		return err
	}
	defer api.Close()
	file, err := os.CreateTemp(filepath.Dir(name), ".backup-")
	if err != nil {
		return system.Blame(name, err)
	}
	defer os.Remove(file.Name())
	if err := api.Backup(c.Context, file); err != nil {
		if failed, ok := errors.AsType[*fs.PathError](err); ok && failed.Path == file.Name() {
			return errors.Join(system.Blame(name, failed), file.Close())
		}
		return errors.Join(connect.APIError(c.String("api"), err), file.Close())
	}
	_, err = file.Seek(0, io.SeekStart)
	if err == nil {
		err = store.CheckBackup(file)
	}
	if err != nil {
		return errors.Join(fmt.Errorf("invalid backup from the node: %w", err), file.Close())
	}
	if err := errors.Join(file.Sync(), file.Close()); err != nil { // a file server may report a full disk only now
		return system.Blame(name, err)
	}
	if err := os.Rename(file.Name(), name); err != nil {
		return system.Blame(name, err)
	}
	if err := system.SyncDir(filepath.Dir(name)); err != nil && !errors.Is(err, fs.ErrPermission) { // of a drop box
		return err
	}
	fmt.Fprintf(c.App.ErrWriter, "backup saved to %s\n", name)
	return nil
}

// backupStream writes a backup to standard output, and checks it on its way.
func backupStream(c *cli.Context) error {
	if term.IsTerminal(os.Stdout.Fd()) {
		return command.Hintf(command.Usagef("refusing to write a backup to a terminal"), "abad backup - | gzip >node0.backup.gz")
	}
	api, err := connect.NewOwnClient(c)
	if err != nil {
		return err
	}
	defer api.Close()
	checked, copied := io.Pipe()
	verdict := make(chan error, 1)
	go func() {
		err := store.CheckBackup(checked)
		_, left := io.Copy(io.Discard, checked)
		verdict <- errors.Join(err, left)
	}()
	err = api.Backup(c.Context, io.MultiWriter(command.Verbatim(c.App.Writer), copied))
	copied.Close()
	if wrong := <-verdict; err == nil && wrong != nil {
		return fmt.Errorf("invalid backup from the node: %w", wrong)
	}
	return connect.APIError(c.String("api"), err)
}

func RestoreCommand() *cli.Command {
	return &cli.Command{
		Name:      "restore",
		Usage:     "restore a node's store from a backup",
		UsageText: "abad restore --home DIR FILE|-",
		Description: "Stop the node and move its data directory aside first. On its next start the node has its peers\n" +
			"confirm the backup, and catches up. It stays in recovery, without voting, until it cannot contradict\n" +
			"any message that it sent after the backup was taken. If FILE is -, the backup is read from standard input.\n\n" +
			"Examples:\n   mv node1/data node1/data.old && abad restore --home node1 node1.backup\n" +
			"   gunzip <node1.backup.gz | abad restore --home node1 -",
		Flags:  []cli.Flag{homeFlag()},
		Action: restore,
	}
}

func homeFlag() cli.Flag {
	return &cli.StringFlag{Name: "home", TakesFile: true, EnvVars: []string{"ABAD_HOME"}, Usage: "home `DIR` of the node"}
}

func loadHome(c *cli.Context) (*home.Home, error) {
	if c.String("home") == "" {
		return nil, command.Hintf(command.Usagef("--home is missing"), "pass --home DIR, or set ABAD_HOME")
	}
	return home.Load(c.String("home"))
}

func restore(c *cli.Context) error {
	if c.NArg() != 1 {
		return command.NotOne(c, "FILE")
	}
	h, err := memberHome(c) // a new member has no share yet
	if err != nil {
		return err
	}
	file, done, err := openBackup(c.Args().First(), h.Dir)
	if err != nil {
		return err
	}
	defer done()
	conf := node.Config{Dir: h.Data(), Cluster: h.Roster.Cluster, Self: h.Self, Former: make([]logstore.Former, len(h.Roster.Former))}
	err = errors.Join(conf.Restore(file), h.ChownStore())
	if errors.Is(err, fs.ErrExist) {
		return command.Hintf(fmt.Errorf("%s is not empty and will not be overwritten", h.Data()), "move it away first")
	}
	if errors.Is(err, store.ErrIdentity) {
		return command.Hintf(err, "use a backup of this node, or none: a node with an empty store gets the log or a snapshot from its peers")
	}
	if err != nil {
		return err
	}
	fmt.Fprintf(c.App.ErrWriter, "restored; %s\n", afterRestore(h.Roster))
	return nil
}

// openBackup opens a backup. It is read several times, so one from a pipe becomes a file in dir, until done is called.
func openBackup(name, dir string) (file *os.File, done func(), err error) {
	from, err := text.Open(name)
	if err != nil {
		return nil, nil, err
	}
	at, unseekable := from.Seek(0, io.SeekCurrent)
	in := bufio.NewReader(from)
	if err := checkBackupStart(in); err != nil {
		from.Close()
		return nil, nil, fmt.Errorf("%s: %w", text.FileName(name), err)
	}
	if unseekable == nil {
		if _, err := from.Seek(at, io.SeekStart); err != nil {
			from.Close()
			return nil, nil, err
		}
		return from, func() { from.Close() }, nil
	}
	defer from.Close()
	if file, err = os.CreateTemp(dir, ".restore-"); err != nil {
		return nil, nil, err
	}
	done = func() {
		file.Close()
		os.Remove(file.Name())
	}
	if err = store.CheckBackup(io.TeeReader(in, file)); err == nil {
		_, err = file.Seek(0, io.SeekStart)
	}
	if err != nil {
		done()
		return nil, nil, fmt.Errorf("%s: %w", text.FileName(name), err)
	}
	return file, done, nil
}

// checkBackupStart names what other programs make of a backup.
func checkBackupStart(in *bufio.Reader) error {
	head, _ := in.Peek(512) // a block of tar; the store reports errors and short files
	kind, lines := text.Container(head), bytes.SplitN(head, []byte("\n"), 2)
	switch {
	case kind != "":
		return command.Hintf(fmt.Errorf("%w: it is %s", store.ErrBackup, kind), "unpack it first, as in gunzip <FILE | abad restore --home DIR -")
	case text.IsUTF16(head) || bytes.HasPrefix(head, []byte("\ufeff")) || bytes.HasPrefix(head, []byte("abad-backup")) && bytes.HasSuffix(lines[0], []byte("\r")):
		return command.Hintf(fmt.Errorf("%w: it was converted as text, for example by > in PowerShell or by docker exec -t", store.ErrBackup),
			"that cannot be undone: use the original, or let abad backup write the file itself")
	}
	return nil
}

// afterRestore says what comes after the start of a node with a backup.
func afterRestore(r home.Roster) string {
	q, err := bft.NewQuorum(len(r.Nodes))
	if err != nil || q.Faulty() == 0 {
		return "a cluster this small cannot recover a node that lost its store: start all nodes, and run abad reopen"
	}
	return fmt.Sprintf("the node will catch up, and will not vote until its peers have committed %d blocks, which takes seconds.\n"+
		"Do not restore another node until abad status reports this one as ready", 2*r.Window)
}

func InspectCommand() *cli.Command {
	return &cli.Command{
		Name:      "inspect",
		Usage:     "check the store of a stopped node for corruption",
		UsageText: "abad inspect --home DIR [--json]",
		Description: "Reads and verifies every record, like the background scrub of a running node, but repairs nothing.\n" +
			"The exit code is 1 if a problem is found.\n\n" +
			"Example:\n   abad inspect --home cluster/node0",
		Flags:  []cli.Flag{homeFlag(), &cli.BoolFlag{Name: "json", Usage: "print a JSON object"}},
		Action: command.MaxArgs(0, inspect),
	}
}

func inspect(c *cli.Context) error {
	h, err := loadHome(c)
	if errors.Is(err, home.ErrLeft) || system.BadRead(err) { // it needs no share
		h, err = memberHome(c)
	}
	if err != nil {
		return err
	}
	if there, err := store.Exists(h.Data()); !there || err != nil {
		return errors.Join(err, fmt.Errorf("%s has no store: the node has never run, or its store was moved", h.Data()))
	}
	r, err := offline.Inspect(c.Context, h.Data(), member.Keys(h.Roster), func(done, of uint64) {
		if done%1000 == 0 {
			fmt.Fprintf(c.App.ErrWriter, "%d of %d blocks\n", done, of)
		}
	})
	if err != nil {
		return err
	}
	if c.Bool("json") {
		err = json.NewEncoder(c.App.Writer).Encode(r)
	} else {
		err = printReport(c, r)
	}
	if err == nil && len(r.Problems) > 0 {
		err = command.Hintf(fmt.Errorf("%d problems", len(r.Problems)), "start the node: it fetches intact copies from its peers. If no peer has one, see AbadStoreCorrupt in docs/runbook.md")
	}
	return err
}

func printReport(c *cli.Context, r offline.Report) error {
	w := tabwriter.NewWriter(c.App.Writer, 0, 0, 2, ' ', 0)
	fmt.Fprintf(w, "height\t%d\n", r.Height)
	fmt.Fprintf(w, "hash\t%s\n", r.Hash)
	fmt.Fprintf(w, "certified\t%d\n", r.Certified)
	fmt.Fprintf(w, "without certificate\t%d\n", r.Uncertified)
	fmt.Fprintf(w, "values\t%d\n", r.Values)
	fmt.Fprintf(w, "payload pruned up to\t%d\n", r.Pruned)
	if r.PrunedHeaders > 0 {
		fmt.Fprintf(w, "headers pruned up to\t%d\n", r.PrunedHeaders)
	}
	fmt.Fprintf(w, "epochs under way\t%v\n", r.Journals)
	fmt.Fprintf(w, "open decisions\t%d\n", r.Decisions)
	fmt.Fprintf(w, "batches in no block\t%d, %d bytes\n", r.Pending, r.PendingSize)
	fmt.Fprintf(w, "on disk\t%d bytes\n", r.Size)
	if r.Silent {
		fmt.Fprintf(w, "silent\trecovering: not voting, because its store was lost\n")
	}
	for _, p := range r.Problems {
		fmt.Fprintf(w, "problem\t%s\n", text.OneLine(p))
	}
	return w.Flush()
}
