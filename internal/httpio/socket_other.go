//go:build !linux && !darwin

package httpio

import "net"

func limitUnsent(net.Conn) {}
