//go:build !unix

package cli

import (
	"io"
	"os"
)

func newLogPipe(file *os.File) io.Writer { return file }
