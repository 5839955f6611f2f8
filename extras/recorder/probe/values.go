package probe

import (
	"sort"
	"strconv"
	"strings"
	"time"
)

// A description has room for this many statements, and this many operands of each.
const (
	probeMaxStatements = 3
	probeMaxOperands   = 8
)

// ProbeOperand is the recorder's type operand, as the overlay writes it into the student's package.
type ProbeOperand struct {
	Text, Kind string
	Statement  int
	Origins    []ProbeOrigin
}

// ProbeOrigin is a statement that can give an operand its value, with the operands that decide that value.
type ProbeOrigin struct {
	Statement int
	In        ProbeRelation
	Operands  []int
}

// ProbeRelation says which call runs an origin, seen from the call that reads the operand.
type ProbeRelation int

const (
	ProbeUnknownCall ProbeRelation = iota
	ProbeSameCall
	ProbeCaller
	ProbeCallee
)

func (r ProbeRelation) holds(origin, reader probeMark) bool {
	switch r {
	case ProbeSameCall:
		return origin.call == reader.call
	case ProbeCaller:
		return origin.call == reader.caller
	case ProbeCallee:
		return origin.caller == reader.call && origin.call > reader.clock
	}
	return false
}

// Number has a name that no variable of the student hides.
type Number = int64

var ProbeOperands []ProbeOperand

// probeValue is zero for an operand that has never been read.
type probeValue struct {
	clock, call, number int64
}

// Int stands around each operand that is a number.
//
//go:norace
func (c TrailCall) Int(operand int, number Number) Number {
	if c.Trail != nil && c.last != nil {
		c.clock++
		c.active = c.call
		c.last.values[operand] = probeValue{c.clock, c.call, number}
	}
	return number
}

// Bool stands around each other operand.
func (c TrailCall) Bool(operand int, isTrue bool) bool {
	if isTrue {
		c.Int(operand, 1)
	} else {
		c.Int(operand, 0)
	}
	return isTrue
}

// probeMoment is a copy of a trail, which stands still while the server runs on.
type probeMoment struct {
	marks  []probeMark
	values []probeValue
}

// moment copies in loops, because the race detector watches Go's copy even here.
//
//go:norace
func (t *Trail) moment() probeMoment {
	m := probeMoment{make([]probeMark, len(ProbeStatements)), make([]probeValue, len(ProbeOperands))}
	if last := t.last; last != nil {
		for i := range m.marks {
			m.marks[i] = last.marks[i]
		}
		for i := range m.values {
			m.values[i] = last.values[i]
		}
	}
	return m
}

func (m probeMoment) markOf(operand int) probeMark { return m.marks[ProbeOperands[operand].Statement] }

// read returns those of the operands that the last run of their statement has read.
func (m probeMoment) read(operands []int) (read []int) {
	for _, operand := range operands {
		if value, mark := m.values[operand], m.markOf(operand); value.clock > mark.clock && value.call == mark.call {
			read = append(read, operand)
		}
	}
	return read
}

// origin returns the operands that have decided the value of this one. It returns none if they may have been read
// again since, or belong to another call.
func (m probeMoment) origin(operand int) (deciding []int) {
	var latest int64
	var in ProbeRelation
	for _, origin := range ProbeOperands[operand].Origins {
		clock, read := m.marks[origin.Statement].clock, m.read(origin.Operands)
		if clock == 0 {
			continue
		}
		for _, other := range read {
			if m.values[other].clock > clock {
				clock = m.values[other].clock
			}
		}
		if clock > latest {
			latest, deciding, in = clock, read, origin.In
		}
	}
	if len(deciding) == 0 || latest >= m.values[operand].clock || !in.holds(m.markOf(deciding[0]), m.markOf(operand)) {
		return nil
	}
	return deciding
}

// slice returns the operands of a statement, and then those from which they come, the nearest first.
func (m probeMoment) slice(statement int) []int {
	operands, isSeen := m.read(ProbeStatements[statement].Operands), map[int]bool{}
	for _, operand := range operands {
		isSeen[operand] = true
	}
	for next := 0; next < len(operands); next++ {
		for _, other := range m.origin(operands[next]) {
			if !isSeen[other] {
				isSeen[other], operands = true, append(operands, other)
			}
		}
	}
	return operands
}

// describe gives "PLACE: a < b = true; a = 1 | PLACE: …" for the statements of a slice.
func (m probeMoment) describe(slice []int) string {
	var statements []int
	byStatement := map[int][]int{}
	for _, operand := range slice {
		statement := ProbeOperands[operand].Statement
		if byStatement[statement] == nil {
			statements = append(statements, statement)
		}
		byStatement[statement] = append(byStatement[statement], operand)
	}
	var parts []string
	for i, statement := range statements {
		if i > 0 && probePassesOn(byStatement[statement]) {
			continue
		}
		part := ProbeStatements[statement].Place + ": " + m.list(byStatement[statement])
		if len(parts) == probeMaxStatements || len(strings.Join(append(parts, part), " | ")) > probeMaxTextBytes {
			break
		}
		parts = append(parts, part)
	}
	return strings.Join(parts, " | ")
}

// probePassesOn is true if the operands are only local variables, which say less than their origins.
func probePassesOn(operands []int) bool {
	for _, operand := range operands {
		if strings.ContainsAny(ProbeOperands[operand].Text, ".([<=>") {
			return false
		}
	}
	return true
}

// list keeps the last operands, because a condition ends with the one that decides it.
func (m probeMoment) list(operands []int) string {
	sort.Ints(operands)
	var items []string
	isListed := map[string]bool{}
	for _, operand := range operands {
		number := m.values[operand].number
		value := strconv.FormatInt(number, 10)
		switch ProbeOperands[operand].Kind {
		case "bool":
			value = strconv.FormatBool(number != 0)
		case "duration":
			value = time.Duration(number).String()
		}
		if item := ProbeOperands[operand].Text + " = " + value; !isListed[item] {
			isListed[item], items = true, append(items, item)
		}
	}
	if len(items) > probeMaxOperands {
		items = items[len(items)-probeMaxOperands:]
	}
	return strings.Join(items, "; ")
}

// values needs l.mu. It ends the line with the fields of the state and the values that have led to a statement's last run.
func (l *probeLife) values(line probeLine, trail *Trail, statement int) probeLine {
	m := trail.moment()
	slice := m.slice(statement)
	if len(slice) == 0 {
		return line
	}
	var keys []string
	for key, field := range l.layout.byKey() {
		for _, operand := range slice {
			if field != nil && strings.Contains(ProbeOperands[operand].Text, "."+field.name()) {
				keys = append(keys, key)
				break
			}
		}
	}
	sort.Strings(keys)
	return line.word("reads", strings.Join(keys, ",")).text(m.describe(slice))
}
