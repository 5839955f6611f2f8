//go:build unmarked
// +build unmarked

package raft

// This name collides with one of the recorder's.
func (rf *Raft) flotillaTrail() {}
