package probe

import (
	"strings"
)

// ProbeStatement is the recorder's type statement, as the overlay writes it into the student's package.
type ProbeStatement struct {
	Place     string
	Effects   []string
	Before    []int
	Setter    int
	Condition int
	Enclosing int
	Operands  []int
}

func (s ProbeStatement) is(kind string) bool { return len(s.Effects) > 0 && s.Effects[0] == kind }

// ProbeStatements is empty if the student's code does not compile with the marks.
var ProbeStatements []ProbeStatement

// Trail says when a server has last run each statement. The overlay adds one to the Raft struct. It takes no lock and
// hides from the race detector, so that it neither orders the student's goroutines nor slows them down.
type Trail struct {
	clock  int64
	active int64        // the call that has last left a mark or a value
	last   *probeMoment // behind a pointer, so that a program which prints its struct does not print it
}

// probeMark is zero for a statement that has never run.
type probeMark struct {
	clock, micros int64
	call, caller  int64
}

// TrailCall is one call of a function. Its number is the trail's clock at its start.
type TrailCall struct {
	*Trail       // nil if nothing is noted
	call, caller int64
}

// probeLineMicros is the time of the last recorded line. To ask the system at each statement would take too long.
var probeLineMicros int64

//go:norace
func probeSetLineMicros(micros int64) { probeLineMicros = micros }

// Enter begins each function.
//
//go:norace
func (t *Trail) Enter() TrailCall {
	// The initial value of a package's variable is computed before the statements are known.
	if t == nil || len(ProbeStatements) == 0 {
		return TrailCall{}
	}
	if t.last == nil {
		t.last = &probeMoment{make([]probeMark, len(ProbeStatements)), make([]probeValue, len(ProbeOperands))}
	}
	t.clock++
	return TrailCall{t, t.clock, t.active}
}

// Reach stands before each statement.
//
//go:norace
func (c TrailCall) Reach(statement int) {
	// An assignment to the whole Raft struct empties the trail.
	if c.Trail != nil && c.last != nil {
		c.clock++
		c.active = c.call
		c.last.marks[statement] = probeMark{c.clock, probeLineMicros, c.call, c.caller}
	}
}

//go:norace
func (t *Trail) mark(statement int) probeMark {
	if t.last == nil {
		return probeMark{}
	}
	return t.last.marks[statement]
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
	return line.word(key+"By", l.trail.deciding(statement))
}

// deciding returns the place of an assignment, or of the call whose value it only passes on.
func (t *Trail) deciding(statement int) string {
	if setter := ProbeStatements[statement].Setter; setter >= 0 {
		if call, isKnown := t.latest(ProbeStatements[setter].Before, 0); isKnown {
			statement = call
		}
	}
	return ProbeStatements[statement].Place
}

// remover needs l.mu. It returns the only statement that can have removed entries since the last reading, or "unknown".
func (l *probeLife) remover() string {
	found := -1
	for _, statement := range l.statements["log"] {
		hasRun := l.trail.mark(statement).clock > l.readAt
		if !hasRun || !ProbeStatements[statement].mayShorten(l.layout.log.list) {
			continue
		}
		if found >= 0 && found != statement {
			return "unknown"
		}
		found = statement
	}

	if found < 0 {
		return "unknown"
	}
	return l.trail.deciding(found)
}

func (s ProbeStatement) mayShorten(field *probeField) bool {
	for _, effect := range s.Effects {
		if effect[0] == '-' && strings.Contains("."+field.path+".", "."+effect[1:]+".") {
			return true
		}
	}
	return false
}

// returnAfter needs l.mu. It gives the only return below this place in its function that has run since the lock was taken.
func (l *probeLife) returnAfter(locked string) (place string, isKnown bool) {
	function, isBelow, count := probeFunctionOf(locked)+"@", false, 0
	for number, statement := range ProbeStatements {
		isBelow = statement.Place == locked || isBelow && strings.HasPrefix(statement.Place, function)
		if isBelow && statement.is("return") && l.trail.mark(number).clock > l.readAt {
			place = statement.Place
			count++
		}
	}
	return place, count == 1
}

// probeApproach is a statement that a server has run on its way to a goal.
type probeApproach struct {
	trail                *Trail
	goal, stop, distance int
	mark                 probeMark
	isBeside             bool // the way goes on after the stop, and not into it
}

// approach goes back from the goals to the nearest statement that has run after the trail's clock showed this value.
func (t *Trail) approach(goals []int, after int64) (nearest probeApproach, exists bool) {
	goalOf := map[int]int{}
	for _, goal := range goals {
		goalOf[goal] = goal
	}
	var nearer []int
	for ring, distance := goals, 0; len(ring) > 0; ring, nearer, distance = probeBefore(ring, goalOf), ring, distance+1 {
		if stop, hasRun := t.latest(ring, after); hasRun {
			nearest = probeApproach{trail: t, goal: goalOf[stop], stop: stop, distance: distance, mark: t.mark(stop)}
			for _, next := range nearer {
				before := ProbeStatements[next].Before
				nearest.isBeside = nearest.isBeside || len(before) == 1 && before[0] == stop && ProbeStatements[next].Enclosing == ProbeStatements[stop].Enclosing
			}
			return nearest, true
		}
	}
	return nearest, false
}

// probeProgress is what a server had run at one moment.
type probeProgress struct {
	life      *probeLife
	trail     *Trail
	reactions []probeLine
}

func (r *probeRun) progress() (all []probeProgress) {
	for _, l := range r.servers() {
		l.mu.Lock()
		moment := l.trail.moment()
		one := probeProgress{life: l, trail: &Trail{last: &moment}}
		for _, reaction := range l.reactions {
			one.reactions = append(one.reactions, reaction.line)
		}
		l.mu.Unlock()
		all = append(all, one)
	}
	return all
}

// writeApproaches says how near the server had come to each step: ever, and then in ever shorter times.
func (p probeProgress) writeApproaches() {
	l := p.life
	l.mu.Lock()
	defer l.mu.Unlock()
	for step, goals := range l.statements {
		if step == "decode" {
			continue
		}
		near, exists := p.trail.approach(goals, 0)
		if !exists {
			l.write(l.event("approach").word("step", step).word("goal", ProbeStatements[goals[0]].Place))
		}
		for ; exists; near, exists = p.trail.approach(goals, near.mark.clock) {
			l.write(l.describeApproach(l.event("approach"), step, near))
		}
	}
	for _, reaction := range p.reactions {
		l.write(reaction)
	}
}

// turning returns the statement around the return or the jump by which the last run has left this statement, or else
// this statement. A condition deep inside it may be the one that has kept the server from going on.
func (t *Trail) turning(statement int) int {
	var exits []int
	// The parts of a statement follow it in the list.
	for part := statement + 1; part < len(ProbeStatements) && ProbeStatements[part].Enclosing >= statement; part++ {
		isExit := ProbeStatements[part].is("return") || ProbeStatements[part].is("jump")
		if isExit && t.mark(part).call == t.mark(statement).call {
			exits = append(exits, part)
		}
	}
	if exit, hasLeft := t.latest(exits, t.mark(statement).clock); hasLeft {
		return ProbeStatements[exit].Enclosing
	}
	return statement
}

// describeApproach needs l.mu. It completes a line with the values that the statement has last read.
func (l *probeLife) describeApproach(line probeLine, step string, near probeApproach) probeLine {
	line = line.word("step", step).word("goal", ProbeStatements[near.goal].Place)
	stop := near.stop
	// If the goal is inside the statement, its own condition has chosen the other branch.
	if near.isBeside {
		stop = near.trail.turning(stop)
	}
	line = line.word("at", ProbeStatements[stop].Place).number("ran", near.mark.micros)
	if near.distance > 0 && ProbeStatements[stop].is("go") {
		return line.number("spawns", 1)
	}
	return l.values(line, near.trail, stop)
}

// writeRefusal needs l.mu. It says where the handler of an RPC has stopped short of the first of these steps that it has.
func (l *probeLife) writeRefusal(id, begun int64, steps ...string) {
	for _, step := range steps {
		if near, exists := l.trail.approach(l.statements[step], begun); exists {
			if near.distance > 0 {
				l.write(l.describeApproach(l.event("approach").number("id", id), step, near))
			}
			return
		}
	}
}

// writeLoading needs l.mu. It says how near Make has come to the statement that loads the term, if it has stopped short.
func (l *probeLife) writeLoading() {
	var goals []int
	for _, statement := range l.statements["term"] {
		for _, decoding := range l.statements["decode"] {
			if probeFunctionOf(ProbeStatements[statement].Place) == probeFunctionOf(ProbeStatements[decoding].Place) {
				goals = append(goals, statement)
			}
		}
	}
	if near, exists := l.trail.approach(goals, 0); exists && near.distance > 0 {
		l.write(l.describeApproach(l.event("approach"), "load", near))
	}
}

// probeFunctionOf takes "function@file:line".
func probeFunctionOf(place string) string { return strings.Split(place, "@")[0] }

// probeDuty is a reply after which the leader must move nextIndex. The replies of other followers move it all the
// time, so only what the reply's own goroutine does under the lock counts.
type probeDuty struct {
	step             string // empty if there is no duty
	goroutine, since int64
	follower         int64
}

// probeReaction keeps its line, because the replies of other followers overwrite the values.
type probeReaction struct {
	probeApproach
	line probeLine
}

// noteReaction needs l.mu. Call it before the lock is released.
func (l *probeLife) noteReaction() {
	if l.duty.step == "" || l.duty.goroutine != probeGoroutine() {
		return
	}
	key := probeDuty{step: l.duty.step, follower: l.duty.follower}
	known := l.reactions[key]
	near, exists := l.trail.approach(l.statements["next"], l.readAt)
	if exists && (known.mark.clock <= l.duty.since || near.distance < known.distance) {
		l.reactions[key] = probeReaction{near, l.describeApproach(l.event("approach").number("to", l.duty.follower), l.duty.step, near)}
	}
	if exists && near.distance == 0 {
		l.duty = probeDuty{}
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
