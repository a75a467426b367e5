package server_test

import (
	"testing"

	"abad/internal/testing/openapitest"
)

// corrected has the failures of this test that stay, because they break no program, or what a release said was wrong.
// Say so beside each.
//
// One correction is in no description: the log of fb49bce also had the proposals of agreements, as if they were
// values. They are left out now, unless a request has records=true. So clients of that release, which want no gaps,
// stop at a block that has both.
var corrected = map[string]bool{
	// An idempotency key can be any text now, so every id that was accepted still is.
	"released in fb49bce: components parameters ValueID schema " + anyKey:                      true,
	"released in fb49bce: components schemas Submission properties id " + anyKey:               true,
	"released in fb49bce: paths /v1/values/{id}/proof get parameters path id schema " + anyKey: true,
	// Only a follower says -1, and that release had none.
	"released in fb49bce: components schemas Status properties node minimum: changed from 0 to -1": true,
}

const anyKey = "pattern: changed from ^[0-9a-f]{32}$ to ^[ -~]{1,128}$"

// Programs use the API as a release has described it. Later releases add to that. They neither remove nor change
// anything, and require nothing more of a request.
func TestReleasedDescriptions(t *testing.T) {
	now := openapitest.Read(t, specFile)
	for _, release := range []string{"fb49bce", "112e69c", "34f4a9c", "9eec08b", "c2a98e9"} {
		then := openapitest.Read(t, "../../testdata/releases/"+release+"/openapi.json")
		if err := then.Validate(); err != nil {
			t.Fatalf("release %s: %v", release, err)
		}
		for _, broken := range openapitest.Breaks(then, now) {
			if broken = "released in " + release + ": " + broken; !corrected[broken] {
				t.Errorf("%s; internal/server/%s and the API have to keep it", broken, specFile)
			}
		}
	}
}
