package raft

import (
	"fmt"
	"lab/labrpc"
)

type saved struct {
	term, vote int
	log        []Entry
}

type Persister struct{ raftstate saved }

// Store has a name of its own, like the methods that students add.
func (p *Persister) Store(term, vote int, log []Entry) {
	p.raftstate = saved{term, vote, append([]Entry{}, log...)}
}

func (p *Persister) Decode(state *saved) error {
	*state = p.raftstate
	return nil
}

type config struct {
	net   *labrpc.Network
	rafts [3]*Raft
	disks [3]Persister
}

func makeConfig() *config {
	cfg := &config{net: labrpc.MakeNetwork()}
	for i := range cfg.rafts {
		cfg.disks[i] = Persister{saved{0, -1, []Entry{{}}}}
		cfg.start(i)
	}
	cfg.isolate(-1)
	return cfg
}

func (cfg *config) start(me int) {
	cfg.net.DeleteServer(me)
	var ends []*labrpc.ClientEnd
	for to := range cfg.rafts {
		ends = append(ends, cfg.net.MakeEnd(fmt.Sprint(me, to), to))
	}
	cfg.rafts[me] = Make(ends, me, &cfg.disks[me], make(chan ApplyMsg, 100))
	cfg.net.AddServer(me, cfg.rafts[me])
}

// isolate connects all other servers.
func (cfg *config) isolate(alone int) {
	for from := range cfg.rafts {
		for to := range cfg.rafts {
			cfg.net.Enable(fmt.Sprint(from, to), from != alone && to != alone)
		}
	}
}

func (cfg *config) broadcast(leader, rounds int) {
	for step := 0; step < 3*rounds; step++ {
		if step%3 != leader {
			cfg.rafts[leader].replicate(step % 3)
		}
	}
}

func (cfg *config) receive(server int) {
	cfg.rafts[server].apply()
	applyCh := cfg.rafts[server].applyCh
	for message := range applyCh {
		if message.CommandIndex == cfg.rafts[server].lastApplied {
			return
		}
	}
}
