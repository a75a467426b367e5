package logcopy

import (
	"testing"

	"abad/internal/testing/testnet"
)

func TestMain(m *testing.M) { testnet.Main(m) }
