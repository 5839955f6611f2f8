package probe

import (
	"runtime"
	"strconv"
	"strings"
	"sync"
)

var probeDeferrers sync.Map // from probeStack to bool

// isDeferredByPanic is true if a panic runs the function that has asked for its callers.
func (s probeStack) isDeferredByPanic() bool {
	if known, ok := probeDeferrers.Load(s); ok {
		return known.(bool)
	}
	calls, isPanic := s, false
	frames := runtime.CallersFrames(calls[:])
	for more := true; more && !isPanic; {
		var frame runtime.Frame
		frame, more = frames.Next()
		isPanic = frame.Function == "runtime.gopanic"
	}
	probeDeferrers.Store(s, isPanic)
	return isPanic
}

// Leave is deferred in the student's functions, so that it sees a panic pass.
func (t *Trail) Leave() {
	var stack probeStack
	runtime.Callers(2, stack[:2])
	if t == nil || !stack.isDeferredByPanic() {
		return
	}
	run, goroutine := probeCurrent(), probeGoroutine()
	// The trail belongs to its server only after Make has returned.
	l := run.find(func(life *probeLife) bool { return life.marked == t || life.raft == nil && life.maker == goroutine })
	if l != nil {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.writePanic(t, goroutine)
	}
}

// writePanic needs l.mu, and a goroutine that panics.
func (l *probeLife) writePanic(trail *Trail, goroutine int64) {
	if l.panicked == goroutine {
		return
	}
	l.panicked = goroutine
	// The lock may stay held, so no Unlock would show what has changed under it.
	if l.hasState && l.isLocked {
		if changes := l.changes(); len(changes) > 0 {
			l.write(append(l.event("state").number("g", goroutine).word("at", probeCallers().place()), changes...))
		}
	}
	line := l.event("panic").number("g", goroutine)
	if statement, isKnown := trail.panicking(); isKnown {
		line = l.values(line, trail, statement)
	}
	l.write(line)
}

// panicking returns the innermost statement below the panic. For one that reads nothing, such as a call of panic, it
// returns the condition before it.
func (t *Trail) panicking() (statement int, isKnown bool) {
	calls := make([]uintptr, 64)
	frames := runtime.CallersFrames(calls[:runtime.Callers(0, calls)])
	for more, isBelow := true, false; more && !isKnown; {
		var frame runtime.Frame
		frame, more = frames.Next()
		if isBelow {
			statement, isKnown = t.latest(probeStatementsAt(frame), 0)
		}
		isBelow = isBelow || frame.Function == "runtime.gopanic"
	}
	if isKnown && len(ProbeStatements[statement].Operands) == 0 && ProbeStatements[statement].Condition >= 0 {
		condition := ProbeStatements[statement].Condition
		return condition, t.mark(condition).call == t.mark(statement).call
	}
	return statement, isKnown
}

// probeStatementsAt returns the last statements of the frame's function that begin at or before its line.
func probeStatementsAt(frame runtime.Frame) (statements []int) {
	file := strings.TrimSuffix(probePlace(probeFunction(frame.Function), frame.File, 0), "0")
	nearest := 0
	for number, statement := range ProbeStatements {
		line, err := strconv.Atoi(strings.TrimPrefix(statement.Place, file))
		if err != nil || line > frame.Line || line < nearest {
			continue
		}
		if line > nearest {
			nearest, statements = line, nil
		}
		statements = append(statements, number)
	}
	return statements
}
