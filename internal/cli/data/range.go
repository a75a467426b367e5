package data

import (
	"cmp"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/urfave/cli/v2"

	"abad/api"
	"abad/internal/base/text"
	"abad/internal/cli/command"
	"abad/internal/member/home"
)

// entryRange selects entries of a topic. From, To and Since are inclusive, and Until is not. A zero field sets no bound.
type entryRange struct {
	From, To     uint64
	Since, Until time.Time
}

var rangeFlagNames = []string{"from", "to", "since", "until"}

func fromFlag() cli.Flag {
	return &cli.StringFlag{Name: "from", Usage: "with --topic, start at the entry with this `NUMBER`"}
}

func toFlag() cli.Flag {
	return &cli.StringFlag{Name: "to", Usage: "with --topic, end with the entry with this `NUMBER`"}
}

func sinceFlag() cli.Flag {
	return &cli.StringFlag{Name: "since", Usage: "with --topic, start at a `TIME` like 2027-01-31T12:00:00Z, at a date (UTC), or a duration like 24h or 7d ago"}
}

func untilFlag() cli.Flag {
	return &cli.StringFlag{Name: "until", Usage: "with --topic, end before a `TIME`, written as for --since"}
}

// parseRange reads --from, --to, --since and --until. Its errors are usage errors.
func parseRange(c *cli.Context) (r entryRange, err error) {
	var errs [4]error
	now := time.Now()
	r.From, errs[0] = numberOfFlag(c, "from")
	r.To, errs[1] = numberOfFlag(c, "to")
	r.Since, errs[2] = timeOfFlag(c, "since", now)
	r.Until, errs[3] = timeOfFlag(c, "until", now)
	switch err = cmp.Or(errs[:]...); {
	case err != nil:
	case c.IsSet("from") && c.IsSet("since"):
		err = command.Usagef("--since sets the start, so it cannot be combined with --from")
	case c.IsSet("to") && c.IsSet("until"):
		err = command.Usagef("--until sets the end, so it cannot be combined with --to")
	case r.To > 0 && r.To < r.From:
		err = command.Usagef("the range is empty: --to %d is before --from %d", r.To, r.From)
	case !r.Until.IsZero() && !r.Since.Before(r.Until):
		err = command.Hintf(command.Usagef("the range is empty: --until is not later than --since"), "a range ends before --until, and a date means 00:00 UTC")
	}
	return r, err
}

// endsBefore reports whether an entry comes after the range.
func (r entryRange) endsBefore(e api.TopicEntry) bool {
	return r.To > 0 && e.Number > r.To || !r.Until.IsZero() && !time.UnixMilli(int64(e.Time)).Before(r.Until)
}

func numberOfFlag(c *cli.Context, name string) (uint64, error) {
	if !c.IsSet(name) {
		return 0, nil
	}
	number, err := strconv.ParseUint(text.Trim(c.String(name)), 10, 64)
	if err != nil || number == 0 {
		return 0, command.Usagef("--%s: %q is not the number of an entry, which counts from 1", name, c.String(name))
	}
	return number, nil
}

func timeOfFlag(c *cli.Context, name string, now time.Time) (time.Time, error) {
	if !c.IsSet(name) {
		return time.Time{}, nil
	}
	t, err := parseTime(c.String(name), now)
	if err != nil {
		return t, command.Usagef("--%s: %v", name, err)
	}
	if earliest := time.Unix(0, 0); t.Before(earliest) { // no block is older, and the zero time would set no bound
		t = earliest
	}
	return t, nil
}

var (
	// unixMillis matches the times in JSON. Other numbers may be seconds, a year, or a duration that lacks its unit.
	unixMillis = regexp.MustCompile(`^[0-9]{13}$`)
	// dateAndTime matches the date, the hour and minute, the seconds, and the zone.
	dateAndTime = regexp.MustCompile(`^([0-9-]{10})(?:[T ]([0-9]{2}:[0-9]{2})(:[0-9]{2}(?:[.,][0-9]+)?)? ?(.*))?$`)
	zoneOffset  = regexp.MustCompile(`^(?:UTC|GMT)?([+-])([01]?[0-9]|2[0-3])(?::?([0-5][0-9]))?$`)
)

// parseTime reads a duration before now, or a time in any form that the command or the web page prints. Without a
// zone, a time is in UTC.
func parseTime(arg string, now time.Time) (time.Time, error) {
	arg = text.Trim(arg)
	var days home.Duration
	if ago, err := time.ParseDuration(arg); err == nil && ago >= 0 {
		return now.Add(-ago), nil
	} else if days.UnmarshalTOML(arg) == nil {
		return now.Add(-time.Duration(days)), nil
	} else if unixMillis.MatchString(arg) {
		ms, err := strconv.ParseInt(arg, 10, 64)
		return time.UnixMilli(ms), err
	} else if t, err := time.Parse(time.RFC3339, arg); err == nil {
		return t, nil
	}
	if part := dateAndTime.FindStringSubmatch(strings.ToUpper(arg)); part != nil {
		clock := part[1] + " " + cmp.Or(part[2], "00:00") + cmp.Or(part[3], ":00")
		if t, err := time.Parse(time.DateTime, clock); err == nil {
			return inZone(t, part[4], now.Location())
		}
	}
	return time.Time{}, fmt.Errorf("%.100q is not a time like 2027-01-31T12:00:00Z, a date like 2027-01-31, or a duration like 24h or 7d", arg)
}

// inZone returns the time at which the clocks of a zone show what t shows in UTC. An abbreviation like CST names
// several zones, so only the local one's is taken.
func inZone(t time.Time, zone string, local *time.Location) (time.Time, error) {
	if zone == "" || zone == "Z" || zone == "UTC" || zone == "GMT" {
		return t, nil
	} else if part := zoneOffset.FindStringSubmatch(zone); part != nil {
		offset, err := time.ParseDuration(part[1] + part[2] + "h" + cmp.Or(part[3], "0") + "m")
		return t.Add(-offset), err
	}
	t, err := time.ParseInLocation(time.DateTime+" MST", t.Format(time.DateTime+".999999999 ")+zone, local)
	if err != nil || t.Location() != local {
		return t, fmt.Errorf("the time zone %.100q is unknown here: write UTC, or an offset like +01:00", zone)
	}
	return t, nil
}
