//go:build !goexperiment.jsonv2

package app

// asReleased has nothing to do, since GOEXPERIMENT=nojsonv2 keeps the package json of Go 1.26.
func asReleased(err error, _ []byte, _ any) error { return err }
