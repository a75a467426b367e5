// Package connect turns flags like --api, --cluster, --home, --key and --timeout into clients of the right nodes, and their errors into
// messages for the user.
package connect
