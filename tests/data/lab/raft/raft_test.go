package raft

import (
	"bytes"
	"encoding/gob"
	"testing"
	"time"
)

// play gives each bug its chance.
func play(t *testing.T) *config {
	bug = t.Name()[len("Test"):]
	cfg := makeConfig()
	rafts := &cfg.rafts
	rafts[0].campaign()
	rafts[0].Start(1)
	cfg.broadcast(0, 2)
	cfg.receive(0)
	// A late heartbeat.
	rafts[0].peers[1].Call("Raft.AppendEntries", &AppendArgs{Term: 1}, &Reply{})
	cfg.start(2)
	// Server 2 misses an entry, and cannot win.
	cfg.isolate(2)
	rafts[0].Start(2)
	cfg.broadcast(0, 2)
	cfg.isolate(0)
	rafts[0].Start(3)
	cfg.broadcast(0, 1)
	rafts[2].campaign()
	cfg.broadcast(2, 1)
	// Server 1 replicates an entry of an earlier term, and then one that conflicts with server 0.
	rafts[1].campaign()
	rafts[1].Start(4)
	rafts[1].campaign()
	cfg.broadcast(1, 12)
	rafts[1].Start(5)
	cfg.isolate(-1)
	cfg.broadcast(0, 1)
	cfg.broadcast(1, 4)
	return cfg
}

func TestRight(t *testing.T)          { play(t).receive(2) }
func TestForgetsVote(t *testing.T)    { play(t) }
func TestLoadsNothing(t *testing.T)   { play(t) }
func TestIgnoresLog(t *testing.T)     { play(t) }
func TestUnsavedVote(t *testing.T)    { play(t) }
func TestOldLeader(t *testing.T)      { play(t) }
func TestClearsVote(t *testing.T)     { play(t) }
func TestSkipsCheck(t *testing.T)     { play(t) }
func TestTruncates(t *testing.T)      { play(t) }
func TestUnsavedEntries(t *testing.T) { play(t) }
func TestCountsRefusals(t *testing.T) { play(t) }
func TestCountsLosses(t *testing.T)   { play(t) }
func TestPriorTerm(t *testing.T)      { play(t) }

func TestNoBackOff(t *testing.T) {
	play(t)
	t.Fatalf("no agreement on entry %d", 4)
}

func TestNeverCommits(t *testing.T) {
	play(t)
	t.Fatal("no agreement")
}

func TestDeadlock(t *testing.T) {
	rafts := play(t).rafts
	rafts[0].applyCh = make(chan ApplyMsg)
	go rafts[0].apply()
	go rafts[1].hidePanic()
	rafts[2].returnEarly()
	time.Sleep(2 * time.Second)
	t.Fatal("nothing is applied")
}

func TestLocksTwice(t *testing.T) {
	rafts := play(t).rafts
	rafts[1].dawdle(150 * time.Millisecond)
	go rafts[0].lockTwice()
	time.Sleep(2 * time.Second)
	t.Fatal("no agreement")
}

func TestHidesLeader(t *testing.T) {
	leader := play(t).rafts[1]
	time.Sleep(100 * time.Millisecond)
	if _, isLeader := leader.GetState(); !isLeader {
		t.Fatal("expected one leader, got none")
	}
}

func TestBytes(t *testing.T) {
	var entries bytes.Buffer
	if err := gob.NewEncoder(&entries).Encode([]Entry{{4, 77}}); err != nil {
		t.Fatal(err)
	}
	leader := play(t).rafts[1]
	leader.peers[2].Call("Raft.AppendBytes", leader.bytesRequest(entries.Bytes()), &Reply{})
}

func TestPanic(t *testing.T) { play(t) }
