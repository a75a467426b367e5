package topic

// MaxCurrent is the size in bytes of the largest value that outlives pruning while it is the last one of its topic.
const MaxCurrent = 64 << 10
