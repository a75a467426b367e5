package tiles

import (
	"errors"
	"os"
	"path/filepath"
	"strconv"
	"testing"

	"abad/internal/testing/tier"
)

func TestALongLogIsTidiedToItsEnd(t *testing.T) {
	tier.Slow(t)
	top := t.TempDir()
	late := filepath.Join(top, "tile", "0", "x001", unfinished+"left")
	err := errors.Join(os.MkdirAll(filepath.Dir(late), 0o755), os.WriteFile(late, nil, 0o644))
	for i := range tidiedFirst {
		err = errors.Join(err, os.WriteFile(filepath.Join(top, "tile", "0", strconv.Itoa(i)), nil, 0o644))
	}
	d, failed := Open(top)
	if err := errors.Join(err, failed); err != nil {
		t.Fatal(err)
	}
	defer d.Close()
	d.tidying.Wait()
	if _, err := os.Stat(late); err == nil {
		t.Error("it is still there")
	}
}
