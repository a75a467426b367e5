// Package disks tests nodes, followers and hosts on real file systems: with changed bytes, quotas, and no room left.
// The tests need root and loop devices, and make release-check runs them.
package disks
