package abad

import (
	"runtime/debug"
	"testing"
	"time"
)

// Each way to build the program says from which commit it is.
func TestRevision(t *testing.T) {
	made := time.Date(2026, 12, 24, 14, 9, 30, 0, time.UTC)
	clone := func(modified string) *debug.BuildInfo {
		return &debug.BuildInfo{
			Main: debug.Module{Path: "abad", Version: "v0.0.0-20261224140930-ecbfb87a1b2c"},
			Settings: []debug.BuildSetting{
				{Key: "vcs.revision", Value: "ecbfb87a1b2c3d4e5f60718293a4b5c6d7e8f901"},
				{Key: "vcs.time", Value: "2026-12-24T14:09:30Z"},
				{Key: "vcs.modified", Value: modified},
			},
		}
	}
	module := func(m debug.Module) *debug.BuildInfo { return &debug.BuildInfo{Main: m} }
	const plain, sum = "$Format:%H %ct$", "ecbfb87a1b2c3d4e5f60718293a4b5c6d7e8f901 1798121370"
	for name, c := range map[string]struct {
		info     *debug.BuildInfo
		archived string
		commit   string
		made     time.Time
	}{
		"clone":                 {clone("false"), plain, "ecbfb87a1b2c", made},
		"clone with changes":    {clone("true"), plain, "ecbfb87a1b2c with changes", made},
		"module":                {module(debug.Module{Path: "example.com/you/abad", Version: "v0.2.1-0.20261224140930-ecbfb87a1b2c"}), plain, "ecbfb87a1b2c", made},
		"replaced module":       {module(debug.Module{Path: "abad", Version: "v0.0.0", Replace: &debug.Module{Path: "example.com/you/abad", Version: "v0.0.0-20261224140930-ecbfb87a1b2c"}}), plain, "ecbfb87a1b2c", made},
		"module with a tag":     {module(debug.Module{Path: "example.com/you/abad", Version: "v0.2.0"}), plain, "", time.Time{}},
		"archive":               {module(debug.Module{Path: "abad", Version: "(devel)"}), sum, "ecbfb87a1b2c", made},
		"copy without anything": {module(debug.Module{Path: "abad", Version: "(devel)"}), plain, "", time.Time{}},
		"no module":             {nil, plain, "", time.Time{}},
	} {
		if commit, at := revision(c.info, c.archived); commit != c.commit || !at.Equal(c.made) {
			t.Errorf("%s: %q of %v, not %q of %v", name, commit, at, c.commit, c.made)
		}
	}
}
