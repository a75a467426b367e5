package abad_test

import (
	"context"
	"os"
	"runtime"
	"strings"
	"testing"

	"abad"
	"abad/internal/base/system"
	"abad/store"
)

func TestNoNodeOnWindows(t *testing.T) {
	system.OS = "windows"
	defer func() { system.OS = runtime.GOOS }()
	ctx, dir, o := t.Context(), t.TempDir(), abad.Options{}
	second := func(_ any, err error) error { return err }
	for name, err := range map[string]error{
		"Run":        abad.Run(ctx, dir, 0, o, func(context.Context, *abad.Node) {}),
		"Open":       second(abad.Open(dir, o)),
		"Found":      abad.Found(ctx, dir, 0, o),
		"Recover":    abad.Recover(ctx, dir),
		"Follow":     abad.Follow(ctx, abad.FollowConfig{Dir: dir}, o),
		"NewCluster": second(abad.NewCluster(dir, 1)),
		"store.Open": second(store.Open(dir, store.Options{})),
		"Restore":    store.Restore(dir, store.Options{}, strings.NewReader("")),
	} {
		if err == nil || !strings.Contains(err.Error(), "on Windows, abad is only a client") {
			t.Errorf("%s: %v", name, err)
		}
	}
	if made, err := os.ReadDir(dir); len(made) > 0 || err != nil {
		t.Errorf("%v was made: %v", made, err)
	}
}
