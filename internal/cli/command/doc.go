// Package command has what all commands share: errors with their hints and exit codes, output, and checks of arguments.
package command
