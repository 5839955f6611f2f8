package probe

import (
	"strings"
)

// ProbeStatement is the recorder's type statement, as the overlay writes it into the student's package.
type ProbeStatement struct {
	Place   string
	Effects []string
	Before  []int
	Setter  int
}

// ProbeStatements is empty if the student's code does not compile with the marks.
var ProbeStatements []ProbeStatement

// Trail says when a server has last run each statement. The overlay adds one to the Raft struct. It takes no lock and
// hides from the race detector, so that it neither orders the student's goroutines nor slows them down.
type Trail struct {
	clock int64
	marks *[]probeMark // behind a pointer, so that a program which prints its struct does not print them
}

// probeMark is zero for a statement that has never run.
type probeMark struct {
	clock, micros int64
}

// probeLineMicros is the time of the last recorded line. To ask the system at each statement would take too long.
var probeLineMicros int64

//go:norace
func probeSetLineMicros(micros int64) { probeLineMicros = micros }

// Reach stands before each statement.
//
//go:norace
func (t *Trail) Reach(statement int) {
	if t == nil {
		return
	}
	if t.marks == nil {
		marks := make([]probeMark, len(ProbeStatements))
		t.marks = &marks
	}
	t.clock++
	(*t.marks)[statement] = probeMark{t.clock, probeLineMicros}
}

//go:norace
func (t *Trail) mark(statement int) probeMark {
	if t.marks == nil {
		return probeMark{}
	}
	return (*t.marks)[statement]
}

//go:norace
func (t *Trail) now() int64 { return t.clock }

// latest returns false if none of the statements has run after the trail's clock showed this value.
func (t *Trail) latest(statements []int, after int64) (latest int, hasRun bool) {
	for _, statement := range statements {
		if clock := t.mark(statement).clock; clock > after {
			latest, after, hasRun = statement, clock, true
		}
	}
	return latest, hasRun
}

// probeSteps returns the statements that take each step. A step that sets a field has the key of that field.
func probeSteps(fields map[string]*probeField) map[string][]int {
	steps := map[string][]int{}
	for number, statement := range ProbeStatements {
		for _, effect := range statement.Effects {
			if effect[0] == '@' {
				steps[effect[1:]] = append(steps[effect[1:]], number)
			}
			for key, field := range fields {
				if field != nil && strings.Contains("."+field.path+".", "."+effect+".") {
					steps[key] = append(steps[key], number)
				}
			}
		}
	}
	return steps
}

// setBy needs l.mu. It appends the statement that has set a field since the last reading, if that is known.
func (l *probeLife) setBy(line probeLine, key string) probeLine {
	statement, isKnown := l.trail.latest(l.statements[key], l.readAt)
	if !isKnown {
		return line
	}
	if setter := ProbeStatements[statement].Setter; setter >= 0 {
		if call, isKnown := l.trail.latest(ProbeStatements[setter].Before, l.readAt); isKnown {
			statement = call
		}
	}
	return line.word(key+"By", ProbeStatements[statement].Place)
}

// writeApproaches says how near the server has come to each step. It goes back from the statements that take the step,
// and writes each statement that has run later than all nearer ones.
func (l *probeLife) writeApproaches() {
	l.mu.Lock()
	defer l.mu.Unlock()
	for step, goals := range l.statements {
		goalOf := map[int]int{}
		for _, goal := range goals {
			goalOf[goal] = goal
		}
		last := probeMark{micros: -1}
		for ring := goals; len(ring) > 0; ring = probeBefore(ring, goalOf) {
			if stop, hasRun := l.trail.latest(ring, last.clock); hasRun && l.trail.mark(stop).micros > last.micros {
				last = l.trail.mark(stop)
				line := l.event("approach").word("step", step).word("goal", ProbeStatements[goalOf[stop]].Place)
				l.write(line.word("at", ProbeStatements[stop].Place).number("ran", last.micros))
			}
		}
		if last.clock == 0 {
			l.write(l.event("approach").word("step", step).word("goal", ProbeStatements[goals[0]].Place))
		}
	}
}

// probeBefore returns the statements before those of the ring that have no goal yet, and gives them theirs.
func probeBefore(ring []int, goalOf map[int]int) (outer []int) {
	for _, statement := range ring {
		for _, before := range ProbeStatements[statement].Before {
			if _, isSeen := goalOf[before]; !isSeen {
				goalOf[before] = goalOf[statement]
				outer = append(outer, before)
			}
		}
	}
	return outer
}
