// Package admin has the commands for operators, who set up, run and repair nodes: init, start, member, token, backup, status and the like.
package admin
