package raft

// syntax has the places at which a mark before a statement could break the build.
func (r *Raft) syntax(value interface{}) int {
again:
	for range r.peers {
		select {
		case r.applyCh <- ApplyMsg{}:
			continue again
		default:
			goto again
		}
	}
	switch r := value.(type) {
	case int:
		return r
	}
	switch {
	case r.me == 0:
		fallthrough
	default:
	}
	if func() bool { return r.me == 1 }() {
		return 1
	} else if me := r.me; me == 2 {
		return 2
	} else {
		return 3
	}
}
