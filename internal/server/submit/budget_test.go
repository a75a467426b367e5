package submit

import (
	"fmt"
	"testing"
	"time"

	"abad/internal/base/access"
	"abad/internal/base/pace"
	"abad/internal/httpio"
)

func memberToken(i int) string {
	return httpio.ClientOf(access.Grant{Member: "bob", Name: "billing", Claims: access.Claims{Terms: access.Terms{Issued: int64(i)}}})
}

func TestOneTokenLeavesSealedValuesToItsMember(t *testing.T) {
	s, now := sealers{buckets: map[string]pace.Bucket{}}, time.Now()
	var taken []int
	for i := range 3 {
		n := 0
		for _, ok := s.charge(memberToken(i), 1, now); ok; _, ok = s.charge(memberToken(i), 1, now) {
			n++
		}
		taken = append(taken, n)
	}
	if fmt.Sprint(taken) != "[600 600 0]" {
		t.Errorf("the tokens get %v", taken)
	}
}

func TestAMembersTokensTakeBoundedMemory(t *testing.T) {
	p := parts{}
	p.add("heavy", 1000, 0)
	for i := range access.MaxGrants {
		p.add(memberToken(i), 1, int64(1000+i))
	}
	if len(p) != access.MaxGrants || p["heavy"] == 0 {
		t.Errorf("%d tokens are remembered, the heaviest with %v", len(p), p["heavy"])
	}
}
