package probe

import (
	"reflect"
	"sync"
	"sync/atomic"
	"time"
	"unsafe"
)

// probePatience is the time after which a lock or a handler is reported as stuck.
const probePatience = time.Second

// Mutex replaces sync.Mutex in the student's package. Only the lock of the Raft struct records anything.
type Mutex struct {
	sync.Mutex
	probeWatch
}

// RWMutex replaces sync.RWMutex. Readers change nothing, so they are not recorded.
type RWMutex struct {
	sync.RWMutex
	probeWatch
}

func (m *Mutex) Lock() {
	m.Mutex.Lock()
	m.locked()
}

func (m *Mutex) Unlock() {
	m.unlocking()
	m.Mutex.Unlock()
}

func (m *RWMutex) Lock() {
	m.RWMutex.Lock()
	m.locked()
}

func (m *RWMutex) Unlock() {
	m.unlocking()
	m.RWMutex.Unlock()
}

type probeLock interface {
	sync.Locker
	watch(*probeLife)
}

// probeLockAt returns nil if there is no lock.
func probeLockAt(field *probeField, base unsafe.Pointer) probeLock {
	at := field.at(base)
	if at != nil && field.typ.Kind() == reflect.Ptr {
		at = *(*unsafe.Pointer)(at)
	}
	if at == nil {
		return nil
	}
	return reflect.NewAt(probeTarget(field.typ), at).Interface().(probeLock)
}

// probeWait is a lock that is held, or a handler that runs.
type probeWait struct {
	since      time.Time // zero if the lock is free
	stack      probeStack
	id         int64  // of the handler's RPC
	entry      string // the place at which the handler begins
	steps      int    // the server's steps before the handler began
	isReported bool
}

type probeWatch struct {
	probed unsafe.Pointer // *probeLife
}

func (w *probeWatch) watch(life *probeLife) { atomic.StorePointer(&w.probed, unsafe.Pointer(life)) }

func (w *probeWatch) locked() {
	l := (*probeLife)(atomic.LoadPointer(&w.probed))
	if l == nil {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.holder = probeWait{since: time.Now(), stack: probeCallers()}
	l.writeUnlocked()
}

// writeUnlocked needs l.mu. It writes the first state, and changes that were made without the lock. Only a handler that
// runs alone is blamed for them, because the state was read when it began.
func (l *probeLife) writeUnlocked() {
	changes := l.changes()
	if len(changes) == 0 {
		return
	}
	l.steps++
	line, goroutine := l.event("state"), probeGoroutine()
	if handler := l.handlers[goroutine]; handler != nil && len(l.handlers) == 1 {
		line = line.number("g", goroutine).word("at", handler.entry)
	}
	l.write(append(line.number("unlocked", 1), changes...))
}

// look needs l.mu. It brings the recorded state up to date, for a program that does not always take its lock. It returns
// false while the lock is held, because the state may then be half changed.
func (l *probeLife) look() bool {
	isFree := l.hasState && l.holder.since.IsZero()
	if isFree {
		l.writeUnlocked()
	}
	return isFree
}

func (w *probeWatch) unlocking() {
	l := (*probeLife)(atomic.LoadPointer(&w.probed))
	if l == nil {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.holder.isReported {
		l.write(l.event("released"))
	}
	l.holder = probeWait{}
	if l.savedIn != "" {
		l.writeSave(l.savedIn)
		l.savedIn = ""
	}
	l.noteReaction()
	changes := l.changes()
	if len(changes) == 0 && len(l.handlers) == 0 {
		return
	}
	// A handler that changes nothing still shows the state on which it has decided.
	if goroutine := probeGoroutine(); len(changes) > 0 || l.handlers[goroutine] != nil {
		l.steps++
		l.write(append(l.event("state").number("g", goroutine).word("at", probeCallers().place()), changes...))
	}
}

func (w *probeWait) isNewlyStuck() bool {
	isStuck := !w.isReported && !w.since.IsZero() && time.Since(w.since) > probePatience
	w.isReported = w.isReported || isStuck
	return isStuck
}

func (l *probeLife) reportWaits() {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.holder.isNewlyStuck() {
		place := l.holder.stack.place()
		held := l.event("held").word("at", place)
		line := probeDescribeHolder(held, place)
		if left, hasReturned := l.returnAfter(place); hasReturned && len(line) == len(held) {
			line = line.word("waits", left).text("return")
		}
		l.write(line)
	} else if l.holder.isReported {
		// The handlers wait for that lock.
		return
	}
	for goroutine, handler := range l.handlers {
		if handler.isNewlyStuck() {
			l.write(probeDescribeGoroutine(l.event("blocked").number("id", handler.id), goroutine))
			// Each description stops the program, and one is enough.
			for _, other := range l.handlers {
				other.isReported = true
			}
		}
	}
}
