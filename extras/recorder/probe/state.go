package probe

import (
	"reflect"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"
	"unsafe"
)

// probeLife is a server from its start to the next one.
type probeLife struct {
	run        *probeRun
	me         int64
	persister  interface{}
	applyCh    uintptr
	maker      int64       // the goroutine that calls Make
	raft       interface{} // needs the lock of the run
	marked     *Trail      // needs the lock of the run
	isReplaced int32

	mu       sync.Mutex
	base     unsafe.Pointer // the Raft struct; nil if its state cannot be read
	layout   probeLayout
	hasState bool
	steps    int // the number of recorded states
	state    probeState
	spare    probeState // lends its memory to the next reading
	lock     probeLock
	isLocked bool
	panicked int64                // the goroutine whose panic is recorded
	begun    int                  // the number of handlers that have begun
	handlers map[int64]*probeWait // by goroutine

	// The struct shows what such a program has saved only when it releases its lock.
	savesAhead bool
	savedIn    string

	trail      *Trail
	statements map[string][]int // by the step that they take
	readAt     int64            // the trail's clock at the last reading
	duty       probeDuty
	reactions  map[probeDuty]probeReaction // the latest for each step and follower
}

// probeLayout has nil for a field that the Raft struct lacks.
type probeLayout struct {
	term, vote, role, commit, applied, snapshot, end, match, next *probeField
	log                                                           *probeEntries
}

// byKey has the fields whose assignments are recorded.
func (l probeLayout) byKey() map[string]*probeField {
	fields := map[string]*probeField{
		"term": l.term, "vote": l.vote, "role": l.role, "commit": l.commit, "applied": l.applied,
		"snapshot": l.snapshot, "match": l.match, "next": l.next,
	}
	if l.log != nil {
		fields["log"] = l.log.list
	}
	return fields
}

type probeState struct {
	term, vote, commit, applied, snapshot, end, lastIndex int64
	role                                                  string
	terms, match, next                                    []int64
}

func (l *probeLife) event(kind string) probeLine { return probeEvent(kind).number("s", l.me) }

// write never lets a line of a killed server follow the start of its successor.
func (l *probeLife) write(line probeLine) {
	l.run.writeUnless(line, func() bool { return l.run.isFull || atomic.LoadInt32(&l.isReplaced) != 0 })
}

// ProbeStart takes the arguments of Make, and returns the function that takes its result.
func ProbeStart(peers []*ClientEnd, me int, persister, applyCh interface{}) func(interface{}) {
	run := probeCurrent()
	if run == nil {
		return func(interface{}) {}
	}
	life := &probeLife{run: run, me: int64(me), maker: probeGoroutine(), persister: persister, handlers: map[int64]*probeWait{}}
	life.trail, life.reactions = &Trail{}, map[probeDuty]probeReaction{}
	life.applyCh = reflect.ValueOf(applyCh).Pointer()
	var ends []string
	run.mu.Lock()
	for len(run.lives) <= me {
		run.lives = append(run.lives, nil)
	}
	if old := run.lives[me]; old != nil {
		atomic.StoreInt32(&old.isReplaced, 1)
	}
	run.lives[me] = life
	for to, peer := range peers {
		if peer == nil {
			peer = &ClientEnd{}
		}
		run.ends[peer.endname] = probeEnd{life, to}
		ends = append(ends, probeHash(peer.endname))
	}
	run.mu.Unlock()
	life.write(life.event("start").word("ends", strings.Join(ends, ",")))
	return life.bind
}

func probeIsLock(typ reflect.Type) bool {
	return probeTarget(typ) == reflect.TypeOf((*Mutex)(nil)).Elem() || probeTarget(typ) == reflect.TypeOf((*RWMutex)(nil)).Elem()
}

// bind finds the fields of the Raft struct, and makes its lock report them.
func (l *probeLife) bind(raft interface{}) {
	value := reflect.ValueOf(raft)
	trail := &Trail{}
	if value.Kind() == reflect.Ptr {
		if marks := value.Elem().FieldByName("flotillaMarks"); marks.IsValid() {
			trail = (*Trail)(unsafe.Pointer(marks.UnsafeAddr()))
		}
	}
	l.run.mu.Lock()
	l.raft, l.marked = raft, trail
	l.run.mu.Unlock()
	if value.Kind() != reflect.Ptr {
		return
	}
	base := unsafe.Pointer(value.Pointer())
	// Go prints this address in the stack of a panic.
	l.write(l.event("made").word("raft", "0x"+strconv.FormatUint(uint64(value.Pointer()), 16)))
	m := &probeMatcher{fields: probeFields(value.Type().Elem(), base)}
	layout := probeLayout{
		term: m.match("term", probeIsInteger),
		vote: m.match("vote", func(typ reflect.Type) bool { return probeIsInteger(probeTarget(typ)) }),
		role: m.match("role", func(typ reflect.Type) bool {
			return probeIsInteger(typ) || probeIsBool(typ) || typ.Kind() == reflect.String
		}),
		log:     m.entries("log", probeSentEntries(value.Type())),
		commit:  m.match("commit", probeIsInteger),
		end:     m.match("logEnd", probeIsInteger),
		match:   m.match("matchIndex", probeIsIntegers),
		next:    m.match("nextIndex", probeIsIntegers),
		applied: m.match("lastApplied", probeIsInteger),
		// Snapshot may also assign its index to the fields above.
		snapshot: m.match("snapshotIndex", probeIsInteger),
	}
	lock := probeLockAt(m.match("lock", probeIsLock), base)
	if lock == nil && !ProbeHasLocks {
		return
	}
	if layout.term == nil {
		l.run.writeOnce(probeEvent("note").text("No field of the Raft struct looks like currentTerm. Name it with --field term=NAME."))
		return
	}
	l.run.writeOnce(probeEvent("fields").word("of", "Raft").text(strings.Join(m.found, " ")))
	l.mu.Lock()
	l.base, l.layout = base, layout
	l.savesAhead = probeSavesAhead(layout.term.name())
	l.statements = probeSteps(layout.byKey())
	l.trail, l.lock = trail, lock
	l.writeLoading()
	if lock == nil {
		// One goroutine owns the state, so it is read only at the server's messages.
		l.writeUnlocked()
		l.mu.Unlock()
		return
	}
	l.mu.Unlock()
	lock.watch(l)
	// The first state. Make must return even if the lock is held, since the tester reads applyCh only afterwards.
	done := make(chan struct{})
	go func() {
		lock.Lock()
		lock.Unlock()
		close(done)
	}()
	select {
	case <-done:
	case <-time.After(5 * time.Millisecond):
	}
}

// read needs l.mu.
func (l *probeLife) read() probeState {
	layout, base := &l.layout, l.base
	state := probeState{
		term: layout.term.number(base), vote: layout.vote.number(base), role: layout.role.word(base),
		commit: layout.commit.number(base), snapshot: layout.snapshot.number(base), end: layout.end.number(base),
		applied: layout.applied.number(base), terms: l.spare.terms[:0],
		match: layout.match.numbers(base, l.spare.match[:0]), next: layout.next.numbers(base, l.spare.next[:0]),
	}
	if log := layout.log; log != nil {
		// Without the lock, a second look could see another slice.
		list := log.list.slice(base)
		state.terms = log.terms(list, state.terms)
		if list.length > 0 {
			state.lastIndex = log.index.number(list.element(list.length-1, log.size))
		}
	}
	return state
}

// ownTerm appends the term that the server has right now, and writes the changes that were made without the lock.
func (l *probeLife) ownTerm(line probeLine) probeLine {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.base == nil {
		return line
	}
	l.look()
	return line.number("ownTerm", l.layout.term.number(l.base))
}

// probeShared returns the length of the common start, and true if that is all of both.
func probeShared(one, other []int64) (int, bool) {
	shared := 0
	for shared < len(one) && shared < len(other) && one[shared] == other[shared] {
		shared++
	}
	return shared, shared == len(one) && shared == len(other)
}

// changes needs l.mu. It reads the state, and returns the fields that differ from the last reading.
func (l *probeLife) changes() (line probeLine) {
	old, now, isFirst := l.state, l.read(), !l.hasState
	l.state, l.spare, l.hasState = now, old, true
	add := func(key string, field *probeField, before, after int64) {
		if field != nil && (isFirst || before != after) {
			line = l.setBy(line.number(key, after), key)
		}
	}
	add("term", l.layout.term, old.term, now.term)
	add("vote", l.layout.vote, old.vote, now.vote)
	add("commit", l.layout.commit, old.commit, now.commit)
	add("applied", l.layout.applied, old.applied, now.applied)
	add("snapshot", l.layout.snapshot, old.snapshot, now.snapshot)
	add("logEnd", l.layout.end, old.end, now.end)
	if l.layout.role != nil && (isFirst || old.role != now.role) {
		line = l.setBy(line.word("role", strings.Join(strings.Fields(now.role), "_")), "role")
	}
	if log := l.layout.log; log != nil {
		add("lastIndex", log.index, old.lastIndex, now.lastIndex)
		if kept, isSame := probeShared(old.terms, now.terms); isFirst || !isSame {
			line = l.setBy(line.number("keep", int64(kept)).spans("add", now.terms[kept:]), "log")
			if kept < len(old.terms) {
				line = line.word("removalBy", l.remover())
			}
		}
	}
	if _, isSame := probeShared(old.match, now.match); !isSame {
		line = l.setBy(line.spans("match", now.match), "match")
	}
	if _, isSame := probeShared(old.next, now.next); !isSame {
		line = l.setBy(line.spans("next", now.next), "next")
	}
	l.readAt = l.trail.now()
	return line
}

// ProbeSave notes the state that a server has just persisted. The saved bytes have no field names.
func ProbeSave(persister interface{}) {
	l := probeCurrent().find(func(life *probeLife) bool { return life.persister == persister })
	if l == nil {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.base == nil {
		return
	}
	place := probeCallers().place()
	if l.savesAhead && l.isLocked {
		l.savedIn = place
	} else {
		l.writeSave(place)
	}
}

// probeSavesAhead is true for a program that persists a copy of its next term, and only then assigns it to the term.
func probeSavesAhead(term string) (savesCopy bool) {
	for _, encoded := range ProbeCopies["@encoded"] {
		if encoded == term {
			return false
		}
		for _, target := range ProbeCopies[encoded] {
			savesCopy = savesCopy || target == term
		}
	}
	return savesCopy
}

// writeSave needs l.mu.
func (l *probeLife) writeSave(place string) {
	state := l.read()
	l.spare = state
	line := l.event("save").number("term", state.term).number("vote", state.vote)
	if count := len(state.terms); count > 0 {
		line = line.number("length", int64(count)).number("lastTerm", state.terms[count-1])
	}
	if state.snapshot != 0 {
		line = line.number("snapshot", state.snapshot)
	}
	if state.lastIndex != 0 {
		line = line.number("lastIndex", state.lastIndex)
	}
	if stored := reflect.Indirect(reflect.ValueOf(l.persister)).FieldByName("snapshot"); stored.Kind() == reflect.Slice {
		line = line.number("bytes", probeLength(stored))
	}
	l.write(line.word("at", place))
}

// ProbeSubmit notes the index and the term that Start returns for a command which it has accepted.
func ProbeSubmit(raft, command interface{}, index, term *int, isLeader *bool) {
	l := probeCurrent().find(func(life *probeLife) bool { return life.raft == raft })
	if l != nil && *isLeader {
		l.mu.Lock()
		l.look()
		l.mu.Unlock()
		l.write(l.event("submit").number("index", int64(*index)).number("term", int64(*term)).text(probeCommand(command)))
	}
}

// ProbeReport notes the results of GetState.
func ProbeReport(raft interface{}, term *int, isLeader *bool) {
	l := probeCurrent().find(func(life *probeLife) bool { return life.raft == raft })
	if l == nil {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	// While the lock is held, the recorded state may be out of date.
	if l.look() || l.base == nil {
		l.write(l.event("report").number("term", int64(*term)).word("leads", strconv.FormatBool(*isLeader)))
	}
}

// ProbeSnapshot notes the snapshot that the service hands to a server.
func ProbeSnapshot(raft, index, data interface{}) {
	l := probeCurrent().find(func(life *probeLife) bool { return life.raft == raft })
	last, isIndex := index.(int)
	content, isData := data.([]byte)
	if l != nil && isIndex && isData {
		l.write(l.event("snapshot").number("index", int64(last)).number("bytes", int64(len(content))))
	}
}
