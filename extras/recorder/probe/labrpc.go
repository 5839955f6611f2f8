// Package probe is the code that the recorder appends to the lab's labrpc.go. It writes a line for each event;
// docs/own-raft-recordings.md describes them.
//
// It must compile as Go 1.15, and contain no backtick. It does nothing unless the recorder has started the tests.
package probe

// ClientEnd stands in for the type of the lab. The recorder leaves this file out.
type ClientEnd struct {
	endname interface{}
}
