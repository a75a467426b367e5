package app

import "time"

// Limits of a host. A user sends each command to several hosts. One address can have half of everything else.
const (
	maxWaiting  = 1024 // commands
	maxOfUser   = slots
	maxLive     = 256            // answers that follow the state
	maxLate     = 256            // previews, and questions that wait for a block
	maxCopying  = 4              // snapshots on their way
	maxSending  = 16 * MaxAnswer // bytes of answers that readers have not taken yet
	maxThinking = 8              // questions and previews that the application works on; others wait
	// maxConnections leaves room for those that ask briefly. Each takes a file descriptor, and
	// without these the state cannot be written.
	maxConnections = 2048
)

// writeWait is how long a reader can take for a piece of an answer. One that reads nothing would
// keep the answer in memory, and the host from stopping. Tests make it short.
var writeWait = 30 * time.Second
