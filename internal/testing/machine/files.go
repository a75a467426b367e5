//go:build simulation

package machine

import _ "unsafe" // for go:linkname

// The simulation's build adds this variable to package os.
//
//go:linkname intercept os.intercept
var intercept func(op byte, path string, fd int, data []byte, at int64) ([]byte, error)

func init() { takeFiles = func(w *World) { intercept = w.Intercept } }
