package probe

import (
	"reflect"
	"strings"
	"sync"
	"sync/atomic"
	"time"
	"unsafe"
)

// probePatience is the time after which a lock or a handler is reported as stuck.
const probePatience = time.Second

// probeLongHold is a heartbeat's interval. A server that keeps its lock for longer misses one.
const probeLongHold = 100 * time.Millisecond

// Mutex replaces sync.Mutex in the student's package. Only the lock of the Raft struct records anything.
type Mutex struct {
	sync.Mutex
	probeWatch
}

// RWMutex replaces sync.RWMutex. Readers change nothing, so only their waits are recorded.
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

func (m *RWMutex) RLock() {
	m.RWMutex.RLock()
	m.reading()
}

func (m *RWMutex) RUnlock() {
	m.leaving(probeGoroutine())
	m.RWMutex.RUnlock()
}

type probeLock interface {
	sync.Locker
	watch(*probeLife)
	newlyStuck() (holder probeWait, isNew, isStuck bool)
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
	since      time.Time
	goroutine  int64
	stack      probeStack
	id         int64  // of the handler's RPC
	entry      string // the place at which the handler begins
	steps      int    // the server's steps before the handler began
	isReported bool
}

// probeWatch knows its holders before it knows its server, because the goroutines of Make may take the lock at once.
type probeWatch struct {
	probed    unsafe.Pointer // *probeLife
	holdersMu sync.Mutex
	holders   []probeWait // the earliest comes first
}

func (w *probeWatch) watch(life *probeLife) { atomic.StorePointer(&w.probed, unsafe.Pointer(life)) }

func (w *probeWatch) life() *probeLife { return (*probeLife)(atomic.LoadPointer(&w.probed)) }

func (w *probeWatch) hold(stack probeStack) {
	holder := probeWait{since: time.Now(), goroutine: probeGoroutine(), stack: stack}
	w.holdersMu.Lock()
	defer w.holdersMu.Unlock()
	w.holders = append(w.holders, holder)
}

func (w *probeWatch) reading() { w.hold(probeCallers()) }

// leaving drops the earliest holder if this goroutine is none, because Go lets any goroutine unlock.
func (w *probeWatch) leaving(goroutine int64) {
	w.holdersMu.Lock()
	defer w.holdersMu.Unlock()
	if len(w.holders) == 0 {
		return
	}
	leaver := 0
	for i, holder := range w.holders {
		if holder.goroutine == goroutine {
			leaver = i
		}
	}
	holder := w.holders[leaver]
	if l, hold := w.life(), time.Since(holder.since); l != nil && hold > probeLongHold {
		l.write(l.event("released").word("at", holder.stack.place()).number("after", hold.Microseconds()))
	}
	w.holders = append(w.holders[:leaver], w.holders[leaver+1:]...)
}

func (w *probeWatch) newlyStuck() (holder probeWait, isNew, isStuck bool) {
	w.holdersMu.Lock()
	defer w.holdersMu.Unlock()
	if len(w.holders) == 0 {
		return holder, false, false
	}
	isNew = w.holders[0].isNewlyStuck()
	return w.holders[0], isNew, w.holders[0].isReported
}

func (w *probeWatch) locked() {
	w.hold(probeCallers())
	if l := w.life(); l != nil {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.isLocked = true
		l.writeUnlocked()
	}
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
	isFree := l.hasState && !l.isLocked
	if isFree {
		l.writeUnlocked()
	}
	return isFree
}

func (w *probeWatch) unlocking() {
	w.leaving(0)
	l := w.life()
	if l == nil {
		return
	}
	stack := probeCallers()
	l.mu.Lock()
	defer l.mu.Unlock()
	l.isLocked = false
	// Once the lock is free, other goroutines run the same statement with other values.
	if stack.isDeferredByPanic() {
		l.writePanic(l.trail, probeGoroutine())
	}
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
		l.write(append(l.event("state").number("g", goroutine).word("at", stack.place()), changes...))
	}
}

func (w *probeWait) isNewlyStuck() bool {
	isStuck := !w.isReported && time.Since(w.since) > probePatience
	w.isReported = w.isReported || isStuck
	return isStuck
}

func (l *probeLife) reportWaits() {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.lock != nil {
		holder, isNew, isStuck := l.lock.newlyStuck()
		if isNew {
			l.writeHeld(holder)
		}
		// The handlers wait for that lock.
		if isStuck {
			return
		}
	}
	for goroutine, handler := range l.handlers {
		if handler.isNewlyStuck() {
			l.write(l.event("blocked").number("id", handler.id).waits(probeFind(goroutine)))
			// Each description stops the program, and one is enough.
			for _, other := range l.handlers {
				other.isReported = true
			}
		}
	}
}

// writeHeld needs l.mu. It says where the holder waits, or where it has left the function that took the lock.
func (l *probeLife) writeHeld(holder probeWait) {
	locked, blocked := holder.stack.place(), probeFind(holder.goroutine)
	line := l.event("held").word("at", locked)
	if strings.Contains(","+strings.Join(blocked.places, ","), ","+probeFunctionOf(locked)+"@") {
		line = line.waits(blocked)
	} else if left, isKnown := l.returnAfter(locked); isKnown {
		line = line.word("waits", left).text("return")
	} else {
		line = line.word("waits", locked).text("left")
	}
	l.write(line)
}
