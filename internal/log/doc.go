// Package log is the layer of the stored log, which nodes and followers share: reading, copying, repairing and pruning it, and all
// that is derived from its blocks, such as the index of ids, beacons, openings and topics. Package logcopy owns and wires these, so a
// new derived index is a package here, and is added there. Packages health and fresh have the status and the linearizable reads that
// nodes and followers share. Diagnostic messages are not here: they go to log/slog.
//
// Its packages may import store and the layers below it. They import neither internal/node nor internal/follow, and reach peers
// only through functions that those give them.
package log
