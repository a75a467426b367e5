// Package demo has the commands that try out or measure a cluster: local, demo, play, generals, bench and sim.
package demo
