package faults

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"abad/internal/sim/mutants"
	"abad/internal/testing/proctest"
)

// The daemon of a trial is built with these lines replaced, so the released one needs no way to cheat.

// knobPatches give a node its clock and limits, and let it lie.
var knobPatches = []mutants.Patch{
	{File: "internal/node/node.go", Old: "conf.hooks.now = time.Now\n", New: `conf.hooks.now, conf.hooks.limits = knobs.Now, knobs.Read().Limits
		conf.hooks.answer = func(ctx context.Context, kind byte, honest func() ([]byte, error)) ([]byte, error) {
			return knobs.Answer(ctx, kind, store.ErrNotFound, honest)
		}
	`},
	{File: "internal/log/logstore/pruner.go", Old: "p.conf.Unneeded()", New: "min(p.conf.Unneeded(), knobs.Archived().Values)"},
	{File: "internal/log/logstore/pruner.go", Old: "min(certified-headers, ", New: "min(certified-headers, knobs.Archived().Beacons, "},
	{File: "internal/node/mempool/retries.go", Old: "if len(vs[0].Payload) == 0 {", New: "if len(vs[0].Payload) == 0 || knobs.Read().Repeats {"},
	{File: "internal/node/mempool/batcher.go", Old: "case b.expiry.Load().has(v.ID.Birth()):", New: "case b.expiry.Load().has(v.ID.Birth()) && !knobs.Read().Repeats:"},
	{File: "internal/node/rollback/guard.go", Old: "if w.peers.Quorum.All() == 1", New: "if knobs.Read().Byzantine || w.peers.Quorum.All() == 1"},
	{File: "internal/node/rollback/guard.go", Old: "own && !s.knows(t) {", New: "own && !s.knows(t) && !knobs.Read().Byzantine {"},
	{File: "internal/server/submit/values.go", Old: "topic.Is(v.Payload)", New: "topic.Is(v.Payload) && !knobs.Read().Byzantine"},
	{File: "internal/node/tick.go", Old: "if len(out) > 0 {", New: "if len(out) > 0 && !knobs.Read().Lies.NoVotes {"},
	before("internal/node/tick.go", "for _, b := range r.Batches {", "if knobs.Read().Lies.NoBatches { r.Batches = nil }"),
	before("net/push.go", "if len(head) > MaxHead {", "if knobs.Read().Lies.NoBatches { return true }"),
	before("internal/node/mempool/offers.go", "digest := batch.Digest(b.data)", `if old := knobs.OldBatch(b.data); old != nil {
		go func() {
			if p.Inject(context.Background(), p.peers.Self, false, old) == nil {
				p.tracker.offer(batch.Digest(old))
			}
		}()
	}`),
	{File: "internal/node/mempool/intake.go", Old: "Stale: stale}", New: "Stale: stale && !knobs.Read().Lies.Replays()}"},
}

// hostPatches put a daemon and the client on a [knobs.Host].
var hostPatches = []mutants.Patch{
	{File: "net/socket.go", Old: `net.ListenUDP("udp", addr)`, New: "knobs.Here().ListenPacket(addr.String())"},
	{File: "net/beside.go", Old: "quic.DialAddr(", New: "knobs.DialQUIC("},
	{File: "internal/server/config.go", Old: `net.Listen("tcp", address)`, New: "knobs.Here().Listen(address)"},
	{File: "client/client.go", Old: "dialer.DialContext(ctx, network, addr)", New: "knobs.Here().Dial(ctx, &dialer, addr)"},
	{File: "internal/base/system/system.go", Old: "return freeSpace(&s), err", New: "return knobs.Here().FreeSpace(freeSpace(&s)), err"},
	{File: "internal/node/driver.go", Old: "d.load.Busy()", New: "knobs.Here().Busy(d.load.Busy)"},
	{File: "store/options.go", Old: "if o.BeforeWrite == nil {\n\t\treturn nil", New: "if o.BeforeWrite == nil {\n\t\treturn knobs.Here().Reach(knobs.Write)"},
	before("internal/log/topics/database.go", "files := d.files\n", "_ = knobs.Here().Reach(knobs.Write)"),
	before("internal/node/tick.go", "d.peers.SendAt(", "_ = knobs.Here().Reach(knobs.Frame)"),
	before("internal/log/logstore/pruner.go", "if err := SetPruned(", "_ = knobs.Here().Reach(knobs.Pruning)"),
	before("internal/node/transfer/received.go", "if err := t.download(", "_ = knobs.Here().Reach(knobs.Download)"),
	before("internal/node/transfer/transfer.go", "m.Begun = true", "_ = knobs.Here().Reach(knobs.Install)"),
	before("internal/node/tick.go", "d.head.SetEraEnd(end, next)", "if end == last.Header.Epoch { _ = knobs.Here().Reach(knobs.LastBlock) }"),
}

// linkGoRoot gives the go command another path to its own files. It takes no overlay for the module cache, where it keeps the
// toolchains that it has downloaded.
func linkGoRoot(t *testing.T) string {
	link := filepath.Join(t.TempDir(), "go")
	if err := os.Symlink(strings.TrimSpace(proctest.Output(t, exec.Command("go", "env", "GOROOT"))), link); err != nil {
		t.Fatal(err)
	}
	return link
}

// osPatches let a [machine.Disk] see each read, write and sync of package os, also those of libraries.
func osPatches(goroot string) []mutants.Patch {
	file := must(filepath.Rel(must(filepath.Abs("../..")), filepath.Join(goroot, "src/os/file_posix.go")))
	transfer := func(call string, op byte, at string) mutants.Patch {
		return mutants.Patch{File: file, Old: call, New: fmt.Sprintf(
			"b, failure := intercept(%q, f.name, f.pfd.Sysfd, b, %s); %s; if failure != nil { err = failure }", op, at, call)}
	}
	return []mutants.Patch{
		before(file, "func syscallMode(", "var intercept = func(_ byte, _ string, _ int, b []byte, _ int64) ([]byte, error) { return b, nil }"),
		transfer("n, err = f.pfd.Read(b)", 'r', "-1"),
		transfer("n, err = f.pfd.Pread(b, off)", 'r', "off"),
		transfer("n, err = f.pfd.Write(b)", 'w', "-1"),
		transfer("n, err = f.pfd.Pwrite(b, off)", 'w', "off"),
		before(file, "if e := f.pfd.Fsync();", `if _, e := intercept('s', f.name, f.pfd.Sysfd, nil, 0); e != nil { return f.wrapErr("sync", e) }`),
	}
}

// diskPatches send the one write that bypasses package os through it.
var diskPatches = []mutants.Patch{
	{File: "store/host_linux.go", Old: "n, err = unix.Pwritev(int(f.Fd()), pieces, at)", New: `var all []byte
		for _, piece := range pieces { all = append(all, piece...) }
		n, err = f.WriteAt(append(wholePages(len(all))[:0], all...), at)`},
}

// The daemon of a trial accepts these for retain and retain_headers.
const leastRetain, leastHeaders = 16, 48

// limitPatches make a daemon grow old in seconds: within a trial its files and indexes split, wrap around and are freed.
var limitPatches = []mutants.Patch{
	limit("internal/member/home/config.go", "MinRetain = 512", leastRetain),
	limit("internal/member/home/config.go", "minRetainHeaders = 20000", leastHeaders),
	limit("internal/member/home/config.go", "minRetainAge = Duration(time.Hour)", "Duration(time.Second)"),
	limit("internal/member/home/config.go", "minSize      = 1e6", 1000),
	limit("internal/log/logstore/pruner.go", "leastWait = 2 * ledger.MaxUncertified", 2*leastRetain),
	limit("internal/log/logstore/pruner.go", "pruneStep = 256", 32),
	limit("internal/log/logstore/pruner.go", "headerMargin = 128", 16),
	limit("internal/log/logstore/pruner.go", "headerStep = 64", 8),
	limit("internal/node/mempool/stamp.go", "stampStep = 64", 8),
	limit("internal/node/pruning.go", "replicatedStep = 256", leastRetain/2),
	limit("internal/node/peers/requests.go", "ChunkSize = 1 << 20", 4<<10),
	limit("internal/node/catchup/older.go", "olderBlocks = 1024", 64),
	limit("ledger/suspects.go", "maxAbsences = 64", 16),
	limit("store/segment.go", "segmentNumbers = 1 << 14", 64),
	limit("store/redo.go", "redoSize   = 4 << 20", 1<<20),
	limit("store/redo.go", "maxRedo = 1 << 20", 128<<10),
	limit("store/files.go", "fullFile = 64 << 20", 256<<10),
	limit("store/hashes.go", "maxFresh = 1 << 13", 64),
	limit("store/records.go", "spareGarbage = 4 << 20", 64<<10),
	limit("store/archive.go", "firstArchive = 1 << 15", 8),
	limit("store/archive.go", "archiveStep = 1 << 12", 2),
	limit("store/spare.go", "maxProbe = 64 << 20", 128<<10),
	limit("store/database.go", "memTable = 8 << 20", 512<<10),
	limit("internal/log/topics/service.go", "checkpointStep = 256", leastRetain/2),
	limit("internal/log/topics/state.go", "maxCached = 4096", 512),
	limit("internal/log/topics/applier.go", "groupEntries, groupBytes = 1024", 64),
	limit("internal/log/topics/recovery.go", "chunkRecords, chunkBytes = 4096", 64),
	limit("internal/log/idindex/table.go", "bucketBits = 17", 8),
	{File: "internal/log/idindex/index.go", Old: "values: 1 << 17, bytes: 64 << 20, blocks: 4096", New: "values: 256, bytes: 64 << 20, blocks: 64"},
	{File: "internal/log/topics/database.go", Old: "WriteBuffer: 8 * opt.MiB", New: "WriteBuffer: 128 * opt.KiB"},
}

// memoPatches make a process compute each signature, and check it, only once.
var memoPatches = []mutants.Patch{
	memoize("coin/group.go", "bls12381.HashG1(msg, []byte(bls12381.SignatureTag))", "*bls12381.PointG1", "string(msg)"),
	memoize("coin/group.go", "bls12381.Prepare(point)", "*bls12381.PreparedG2", "point.String()"),
	memoize("coin/combine.go", "sig.InSubgroup()", "bool", "sig.String()"),
	memoize("topic/signature.go", "ed25519consensus.Verify(s.Writer[:], signedData(s.message()), s.signature())", "bool", "string(s.Encode())"),
	{File: "coin/bls12381/g1.go", Old: "mulSecret(curveG1{}, orBaseG1(q), s.(*Scalar))", New: `memo.Of(memo.Key{"mul", orBaseG1(q), *s.(*Scalar)},
		func() bls.G1Jac { return new(PointG1).MulPublic(s, q).(*PointG1).p })`},
	memoizeDecoder("coin/bls12381/g1.go", "if _, err := a.SetBytes(data);", "bls.G1Affine"),
	memoizeDecoder("coin/bls12381/g2.go", "if _, err := a.SetBytes(data);", "bls.G2Affine"),
	memoizeDecoder("coin/bls12381/pairing.go", "if err := bls.NewDecoder(bytes.NewReader(data), bls.NoSubgroupChecks()).Decode(&a);", "bls.G1Affine"),
	{
		File: "coin/group.go", Old: "bls12381.EqualPairings(sig, bls12381.PreparedBase(), hash(msg), k.lines)",
		New: "k.madeAll([]*bls12381.PointG1{hash(msg)}, []*bls12381.PointG1{sig})",
	},
	before("coin/combine.go", "if len(points) == 1 {", `return memo.Signed(k.lines, hashes, points, k.check) }
		func (k *PublicKey) check(hashes, points []*bls12381.PointG1) bool {`),
}

func memoize(file, call, result, key string) mutants.Patch {
	return mutants.Patch{File: file, Old: call, New: fmt.Sprintf("memo.Of(memo.Key{%q, %s}, func() %s { return %s })", call, key, result, call)}
}

// memoizeDecoder takes the beginning of an if statement that decodes data into a.
func memoizeDecoder(file, decode, result string) mutants.Patch {
	compute := fmt.Sprintf("func() (%s, error) { %s return a, err }", result, strings.TrimPrefix(decode, "if "))
	return mutants.Patch{File: file, Old: decode, New: fmt.Sprintf("a, err := memo.Try(memo.Key{%q, string(data)}, %s); if", file, compute)}
}

// before inserts a statement.
func before(file, old, statement string) mutants.Patch {
	return mutants.Patch{File: file, Old: old, New: statement + "; " + old}
}

// limit gives a constant another value.
func limit(file, declaration string, value any) mutants.Patch {
	name, _, _ := strings.Cut(declaration, "=")
	return mutants.Patch{File: file, Old: declaration, New: fmt.Sprint(name, "= ", value)}
}

// trialPatches returns all patches, with the imports that they need.
func trialPatches(t *testing.T, bugs string) []mutants.Patch {
	patches := slices.Concat(knobPatches, hostPatches, limitPatches, memoPatches)
	for name := range strings.SplitSeq(bugs, ",") {
		if patches = append(patches, pastBugs[name]...); name != "" && pastBugs[name] == nil {
			t.Fatalf("%s: there is no past bug named %q", bugEnv, name)
		}
	}
	for _, p := range patches {
		for _, name := range []string{"knobs", "memo"} {
			needed := before(p.File, "import (", fmt.Sprintf("import %q", "abad/internal/testing/"+name))
			if strings.Contains(p.New, name+".") && !slices.Contains(patches, needed) {
				patches = append(patches, needed)
			}
		}
	}
	return patches
}

// overlay returns the flag of the go command that compiles these patches.
func overlay(t *testing.T, patches []mutants.Patch) string {
	t.Helper()
	root, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	file, err := mutants.Bug{Name: "faults", Patches: patches}.Overlay(root, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	return "-overlay=" + file
}

// building lets a second build find the packages of the first in the cache.
var building sync.Mutex

// goBuild uses the toolchain in goroot, unless that is empty.
func goBuild(t *testing.T, goroot, dir string, args ...string) {
	t.Helper()
	building.Lock()
	defer building.Unlock()
	cmd := exec.Command("go", args...)
	if goroot != "" {
		cmd = exec.Command(filepath.Join(goroot, "bin/go"), args...)
		cmd.Env = append(os.Environ(), "GOROOT="+goroot, "GOTOOLCHAIN=local")
	}
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", cmd, err, out)
	}
}

// buildWithKnobs builds the daemon, with the bug that [bugEnv] names if there is one.
func buildWithKnobs(t *testing.T) (program string) {
	program = filepath.Join(t.TempDir(), "abad")
	goBuild(t, "", ".", "build", overlay(t, trialPatches(t, os.Getenv(bugEnv))), "-ldflags", "-s -w", "-o", program, "../../cmd/abad")
	return program
}
