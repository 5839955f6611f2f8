// Server 2 is elected without the entry that servers 0 and 1 have committed.
package main

import (
	"encoding/json"
	"fmt"
	"time"
)

type Entry struct {
	Term    int
	Command any
}

type Raft struct {
	me, currentTerm, votedFor, commitIndex int
	role                                   string
	log                                    []Entry
}

func (rf *Raft) killed() bool { return false }

// TRACE

func main() {
	empty, full := []Entry{{}}, []Entry{{}, {1, `x="3"`}}
	for me := 0; me < 3; me++ {
		(&Raft{me, 0, -1, 0, "Follower", empty}).trace("InitState")
	}
	for _, rf := range []Raft{
		{0, 1, 0, 0, "Leader", full},
		{1, 1, 0, 0, "Follower", full},
		{0, 1, 0, 1, "Leader", full},
		{2, 2, 2, 0, "Candidate", empty},
		{1, 2, 2, 0, "Follower", full},
		{2, 2, 2, 0, "Leader", empty},
	} {
		rf.trace("State")
	}
}
