package lab

import (
	"testing"

	"abad/internal/home"
)

func TestBenchRetain(t *testing.T) {
	homes, _, err := Create(t.TempDir(), 4, Dealt, Ports{})
	if err != nil {
		t.Fatal(err)
	}
	if err := retain(homes, 777); err != nil {
		t.Fatal(err)
	}
	for _, h := range homes {
		if loaded, err := home.Load(h.Dir); err != nil || loaded.Config.Store.Retain != 777 {
			t.Errorf("%d, %v", loaded.Config.Store.Retain, err)
		}
	}
	if err := retain(homes, 777); err == nil {
		t.Error("a config that says something else is changed")
	}
}
