package logstore

import (
	"testing"

	"abad/internal/testnet"
)

func TestMain(m *testing.M) { testnet.Main(m) }
