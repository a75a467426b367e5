package client

import (
	"context"
	"strconv"
	"strings"
)

// RawTopicValues is for followers; other programs use [Client.Entries]. It returns the entries at some places of the
// list of all records, as the first node sends them. The caller must not trust the result.
func (c *Client) RawTopicValues(ctx context.Context, places []uint64) ([]byte, error) {
	numbers := make([]string, len(places))
	for i, place := range places {
		numbers[i] = strconv.FormatUint(place, 10)
	}
	return getting[[]byte]("/v1/topic-values?places="+strings.Join(numbers, ","), bounds{4 << 20, 4 << 20})(ctx, c)
}
