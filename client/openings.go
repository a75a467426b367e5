package client

import (
	"context"
	"strings"

	"abad/api"
)

var openingsBounds = bounds{16 << 10, 256}

// Openings returns up to 64 openings of sealed values from the first node, as abad follow asks for them. A name is the key id and the
// sender's key of a value, in hexadecimal. The caller must not trust the answer. Readers need none of this: entries have the text.
func (c *Client) Openings(ctx context.Context, names []string) (api.Openings, error) {
	var o api.Openings
	err := c.get(ctx, "/v1/openings?of="+strings.Join(names, ","), openingsBounds, &o)
	return o, err
}
