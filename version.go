package abad

import (
	"regexp"
	"runtime/debug"
	"strconv"
	"strings"
	"time"
)

// Version is the version of this release, or of the next one if this commit has no tag.
const Version = "0.4.1"

// archived becomes the commit and its time in Unix seconds when git archive writes this
// file, because an archive has no other trace of them.
const archived = "$Format:%H %ct$"

// Revision returns the commit from which this program was built, or "" if it is not
// known.
func Revision() string {
	info, _ := debug.ReadBuildInfo()
	commit, _ := revision(info, archived)
	return commit
}

// RevisionTime returns when that commit was made, or the zero time if it is not known.
func RevisionTime() time.Time {
	info, _ := debug.ReadBuildInfo()
	_, made := revision(info, archived)
	return made
}

// pseudo is the end of the version that Go gives to a commit without a tag.
// Source: https://go.dev/ref/mod#pseudo-versions
var pseudo = regexp.MustCompile(`[.-]([0-9]{14})-([0-9a-f]{12})(\+|$)`)

// revision looks for the commit where a build can have it: git's for one in a clone, the
// module's version for one that Go has downloaded, and the text of an archive.
func revision(info *debug.BuildInfo, archived string) (commit string, made time.Time) {
	if info == nil {
		info = &debug.BuildInfo{}
	}
	stamp := make(map[string]string)
	for _, s := range info.Settings {
		stamp[s.Key] = s.Value
	}
	if commit := stamp["vcs.revision"]; len(commit) >= 12 {
		commit = commit[:12]
		if stamp["vcs.modified"] == "true" {
			commit += " with changes"
		}
		made, _ = time.Parse(time.RFC3339, stamp["vcs.time"])
		return commit, made
	}
	module := &info.Main
	if module.Replace != nil {
		module = module.Replace
	}
	if m := pseudo.FindStringSubmatch(module.Version); m != nil {
		made, _ = time.Parse("20060102150405", m[1])
		return m[2], made
	}
	commit, seconds, _ := strings.Cut(archived, " ")
	if unix, err := strconv.ParseInt(seconds, 10, 64); err == nil && len(commit) >= 12 {
		return commit[:12], time.Unix(unix, 0).UTC()
	}
	return "", time.Time{}
}
