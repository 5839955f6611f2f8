package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"path/filepath"
	"strings"
)

// statement is one that a server can run. Its number is its position in the list.
type statement struct {
	place   string
	effects []string
	// before has the statements from which the program comes here: the previous one, the enclosing one, or the calls.
	before []int
	// setter is the first statement of a function that only passes on its caller's value, or noStatement.
	setter int
}

const noStatement = -1

// numbering makes each statement of a function that has a *Raft leave a mark in the trail of that server.
type numbering struct {
	effects    effectReader
	statements []statement
	// The first statement of each function, and the statements that call it.
	entries map[string]int
	calls   map[string][]int

	source   *source
	function *ast.FuncDecl
	raft     string // the variable for the server
}

const trailAccess = `func (rf *Raft) flotillaTrail() *flotilla.Trail {
	if rf == nil {
		return nil
	}
	return &rf.flotillaMarks
}
`

// probeStatements takes the student's own files.
func probeStatements(sources []*source) {
	n := numbering{effects: newEffectReader(sources), entries: map[string]int{}, calls: map[string][]int{}}
	for _, n.source = range sources {
		for _, n.function = range n.source.functions() {
			n.numberFunction()
		}
	}
	for function, entry := range n.entries {
		n.statements[entry].before = n.calls[function]
	}
	var table strings.Builder
	for _, one := range n.statements {
		fmt.Fprintf(&table, "{Place: %q, Effects: %#v, Before: %#v, Setter: %d},\n", one.place, one.effects, one.before, one.setter)
	}
	for _, s := range sources {
		if fields := s.structFields("Raft"); len(fields) > 0 {
			s.insert(fields[len(fields)-1].End(), "; flotillaMarks flotilla.Trail")
			s.tail += trailAccess + "func init() { flotilla.ProbeStatements = []flotilla.ProbeStatement{\n" + table.String() + "} }\n"
		}
	}
}

func (n *numbering) numberFunction() {
	var body []ast.Stmt
	if n.raft, body = raftVariable(n.source, n.function); len(body) == 0 {
		return
	}
	// A variable of our own stays in sight where the student's is shadowed.
	n.source.insert(body[0].Pos(), "flotillaTrail := "+n.raft+".flotillaTrail();")
	n.entries[n.function.Name.Name] = len(n.statements)
	n.numberList(body, noStatement)
}

// raftVariable returns the function's name for its server, and the statements that have it.
func raftVariable(s *source, function *ast.FuncDecl) (string, []ast.Stmt) {
	for _, field := range parameters(function) {
		if s.of(field.Type) == "*Raft" && len(field.Names) > 0 && field.Names[0].Name != "_" {
			return field.Names[0].Name, function.Body.List
		}
	}
	for i, node := range function.Body.List {
		if made, ok := node.(*ast.AssignStmt); ok {
			if value := s.of(made.Rhs[0]); strings.HasPrefix(value, "&Raft{") || value == "new(Raft)" {
				return s.of(made.Lhs[0]), function.Body.List[i+1:]
			}
		}
	}
	return "", nil
}

func (n *numbering) numberList(list []ast.Stmt, previous int) {
	for _, node := range list {
		switch clause := node.(type) {
		case *ast.CaseClause:
			n.numberList(clause.Body, previous)
		case *ast.CommClause:
			if clause.Comm != nil {
				n.inspect(clause.Comm, previous)
			}
			n.numberList(clause.Body, previous)
		case *ast.EmptyStmt:
		default:
			previous = n.number(node, previous)
		}
	}
}

func (n *numbering) number(node ast.Stmt, previous int) int {
	number := len(n.statements)
	file := strings.ReplaceAll(filepath.Base(n.source.path), " ", "_")
	added := statement{place: fmt.Sprintf("%s@%s:%d", n.function.Name.Name, file, n.source.line(node)), setter: noStatement}
	if previous != noStatement {
		added.before = []int{previous}
	}
	if n.storesParameter(node) {
		added.setter = n.entries[n.function.Name.Name]
	}
	n.statements = append(n.statements, added)
	n.source.insert(node.Pos(), fmt.Sprintf("flotillaTrail.Reach(%d);", number))
	n.inspect(node, number)
	return number
}

// inspect notes the effects and calls of a statement, and numbers the statements inside it.
func (n *numbering) inspect(whole ast.Stmt, number int) {
	if labeled, ok := whole.(*ast.LabeledStmt); ok {
		whole = labeled.Stmt
	}
	ast.Inspect(whole, func(node ast.Node) bool {
		switch part := node.(type) {
		case *ast.BlockStmt:
			n.numberList(part.List, number)
			return false
		case *ast.IfStmt:
			if part != whole {
				// An "else if" needs a block for its mark.
				n.source.insert(part.Pos(), "{")
				n.number(part, number)
				n.source.insert(part.End(), "}")
				return false
			}
		case *ast.CallExpr:
			n.calls[lastName(part.Fun)] = append(n.calls[lastName(part.Fun)], number)
		}
		n.statements[number].effects = append(n.statements[number].effects, n.effects.of(n.source, node, n.raft)...)
		return true
	})
}

// storesParameter is true for the assignment in a function such as setCommitIndex(index).
func (n *numbering) storesParameter(node ast.Stmt) bool {
	assignment, ok := node.(*ast.AssignStmt)
	if !ok || assignment.Tok != token.ASSIGN || ast.IsExported(n.function.Name.Name) {
		return false
	}
	for _, name := range variables(n.function) {
		if name == n.source.of(assignment.Rhs[0]) {
			return true
		}
	}
	return false
}
