package play

import (
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// A trace is a game as text that is safe in a link and in a shell:
//
//	v1,echo,7,tell:3:0:A,tell:3:1:B,end,9xstep,5d41402a
//
// It has the format, the level, the seed, the moves with counts for those that repeat, and a check. The first half
// of the check is of the text, and the second of the run. So it tells a damaged trace from one that runs differently now.

const format = "v1"

// MaxTrace is more bytes than the longest game takes, also in a link that was wrapped.
const MaxTrace = 128 << 10

// Errors for a trace.
var (
	ErrTrace   = errors.New("this is no trace of a game")
	ErrDamaged = errors.New("the trace is cut off or was changed")
	ErrVersion = errors.New("the trace does not fit this version of abad")
)

// Trace returns the game so far.
func (g *Game) Trace() string {
	parts := []string{format, g.level.Name, strconv.FormatUint(g.seed, 10)}
	for i := 0; i < len(g.moves); {
		move, times := g.moves[i], 0
		for ; i < len(g.moves) && g.moves[i] == move; i++ {
			times++
		}
		if times > 1 {
			move = fmt.Sprintf("%dx%s", times, move)
		}
		parts = append(parts, move)
	}
	text := strings.Join(parts, ",")
	return text + "," + textCheck(text) + g.runCheck()
}

const checkDigits = 6 // of each half

func half(sum uint64) string { return fmt.Sprintf("%06x", sum&0xffffff) }

func textCheck(text string) string { return half(uint64(crc32.ChecksumIEEE([]byte(text)))) }

func (g *Game) runCheck() string { return half(g.hand.Digest()) }

// script is a trace that was read.
type script struct {
	level string
	seed  uint64
	moves []string
	check string // of the run
}

var beginning = regexp.MustCompile(`v[0-9]{1,4},`)

// IsTrace reports whether a text has what looks like the beginning of a trace.
func IsTrace(text string) bool { return beginning.MatchString(unwrap(text)) }

// unwrap undoes what mail and browsers do to a link.
func unwrap(text string) string {
	text = strings.NewReplacer("%2C", ",", "%2c", ",", "%3A", ":", "%3a", ":", "%20", "").Replace(text)
	return strings.Map(func(r rune) rune {
		if unicode.IsSpace(r) || unicode.Is(unicode.Cf, r) || r == '>' {
			return -1
		}
		return r
	}, text)
}

// find returns the first trace in a text, without its check, and what follows. Its end is where the check fits.
func find(text string) (trace, check, rest string, err error) {
	at := strings.Index(text, format+",")
	if at < 0 {
		if other := beginning.FindString(text); other != "" {
			return "", "", "", fmt.Errorf("%w: it has format %s, and this version reads %s", ErrVersion, strings.TrimSuffix(other, ","), format)
		}
		return "", "", "", fmt.Errorf("%w: one begins with %q", ErrTrace, format+",")
	}
	text = text[at:]
	sum, summed := uint32(0), 0
	for i := 0; i+2*checkDigits < len(text); i++ {
		if text[i] != ',' {
			continue
		}
		sum, summed = crc32.Update(sum, crc32.IEEETable, []byte(text[summed:i])), i
		if after := text[i+1:]; strings.HasPrefix(after, half(uint64(sum))) {
			return text[:i], after[checkDigits : 2*checkDigits], after[2*checkDigits:], nil
		}
	}
	return "", "", "", ErrDamaged
}

// read reads the trace in a text, which may be a link, or a message with one.
func read(text string) (s script, err error) {
	if len(text) > MaxTrace {
		return s, fmt.Errorf("%w: it has more than %d bytes", ErrTrace, MaxTrace)
	}
	trace, check, rest, err := find(unwrap(text))
	if err != nil {
		return s, err
	}
	if other, _, _, err := find(rest); err == nil && other != trace {
		return s, fmt.Errorf("%w: it has more than one", ErrTrace)
	}
	parts := strings.Split(trace, ",")
	if len(parts) < 3 {
		return s, ErrDamaged
	}
	s.level, s.check = parts[1], check
	if s.seed, err = strconv.ParseUint(parts[2], 10, 64); err != nil {
		return s, fmt.Errorf("%w: %q is no seed", ErrTrace, clip(parts[2]))
	}
	for _, move := range parts[3:] {
		times := 1
		if before, after, found := strings.Cut(move, "x"); found {
			if n, err := strconv.Atoi(before); err == nil {
				times, move = n, after
			}
		}
		if most := maxMoves + 1 + maxEnding; times < 1 || times > most-len(s.moves) {
			return s, fmt.Errorf("%w: a game has at most %d moves", ErrTrace, most)
		}
		s.moves = append(s.moves, slices.Repeat([]string{move}, times)...)
	}
	return s, nil
}

// run plays a script until it ends, or ctx does.
func (s script) run(ctx context.Context, tell func(Line)) (*Game, error) {
	g, err := New(s.level, s.seed, tell)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrVersion, err)
	}
	for i, move := range s.moves {
		if err := context.Cause(ctx); err != nil {
			return nil, err
		}
		if err := g.Move(move); err != nil {
			return nil, fmt.Errorf("%w: move %d: %w", ErrVersion, i+1, err)
		}
	}
	return g, nil
}

// Replay plays a trace again. If tell is not nil, it gets every line of the story, also before an error.
func Replay(ctx context.Context, trace string, tell func(Line)) (*Game, error) {
	s, err := read(trace)
	if err != nil {
		return nil, err
	}
	g, err := s.run(ctx, tell)
	if err == nil && g.runCheck() != s.check {
		return nil, fmt.Errorf("%w: its moves lead to another run", ErrVersion)
	}
	return g, err
}

// undo returns the game before its last move. Steps in a row go together, and finishing takes its steps along.
func (g *Game) undo(ctx context.Context) (*Game, error) {
	keep := len(g.moves)
	for keep > 0 && g.moves[keep-1] == g.moves[len(g.moves)-1] && strings.HasPrefix(g.moves[keep-1], "step") {
		keep--
	}
	if keep > 0 && (keep == len(g.moves) || g.moves[keep-1] == "end") {
		keep--
	}
	return script{level: g.level.Name, seed: g.seed, moves: g.moves[:keep]}.run(ctx, nil)
}
