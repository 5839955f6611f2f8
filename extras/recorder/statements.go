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
	// condition is the last "if" on the way here in the same function, or noStatement.
	condition int
	// enclosing is the nearest statement around this one, or noStatement.
	enclosing int
	isIf      bool
	operands  []int
}

const noStatement = -1

// numbering makes each statement of a function that has a *Raft leave a mark in the trail of that server.
type numbering struct {
	effects    effectReader
	operands   *operandReader
	statements []statement
	// The first statement of each function, and the statements that call it.
	entries map[string]int
	calls   map[string][]int

	source   *source
	function *ast.FuncDecl
	raft     string // the variable for the server
	around   int    // the statement whose parts are being numbered
	literals int    // the number of function literals around the statement
}

// watchPanic begins each function in which a goroutine may enter the student's code.
const watchPanic = "defer flotillaTrail.Leave()"

const trailAccess = `func (rf *Raft) flotillaTrail() *flotilla.Trail {
	if rf == nil {
		return nil
	}
	return &rf.flotillaMarks
}
`

// probeStatements takes the student's own files.
func probeStatements(sources []*source, reach depth) {
	n := numbering{effects: newEffectReader(sources), entries: map[string]int{}, calls: map[string][]int{}}
	if reach >= withValues {
		n.operands = newOperandReader(sources)
	}
	for _, n.source = range sources {
		for _, n.function = range n.source.functions() {
			n.numberFunction()
		}
	}
	for function, entry := range n.entries {
		n.statements[entry].before = n.calls[function]
	}
	for _, s := range sources {
		if fields := s.structFields("Raft"); len(fields) > 0 {
			s.insert(fields[len(fields)-1].End(), "; flotillaMarks flotilla.Trail")
			s.tail += trailAccess + n.tables()
		}
	}
}

// tables is Go source that gives the statements and the operands to the probe.
func (n *numbering) tables() string {
	var tables strings.Builder
	tables.WriteString("func init() { flotilla.ProbeStatements = []flotilla.ProbeStatement{\n")
	for _, one := range n.statements {
		fmt.Fprintf(&tables, "{Place: %q, Effects: %#v, Before: %#v, Setter: %d, Condition: %d, Enclosing: %d, Operands: %#v},\n",
			one.place, one.effects, one.before, one.setter, one.condition, one.enclosing, one.operands)
	}
	if n.operands != nil {
		tables.WriteString("}\nflotilla.ProbeOperands = []flotilla.ProbeOperand{\n" + n.operands.table(n.statements))
	}
	return tables.String() + "} }\n"
}

func (n *numbering) numberFunction() {
	var body []ast.Stmt
	if n.raft, body = raftVariable(n.source, n.function); len(body) == 0 {
		return
	}
	// A variable of our own stays in sight where the student's is shadowed.
	n.source.insert(body[0].Pos(), "flotillaTrail := "+n.raft+".flotillaTrail().Enter();")
	if n.function.Type.Results == nil || n.function.Name.IsExported() {
		n.source.insert(body[0].Pos(), watchPanic+";")
	}
	n.entries[n.function.Name.Name], n.around = len(n.statements), noStatement
	n.numberList(body, noStatement)
}

// raftVariable returns the function's name for its server, and the statements that have it.
func raftVariable(s *source, function *ast.FuncDecl) (string, []ast.Stmt) {
	for _, field := range parameters(function) {
		if strings.ReplaceAll(s.of(field.Type), " ", "") == "*Raft" && len(field.Names) > 0 && field.Names[0].Name != "_" {
			return field.Names[0].Name, function.Body.List
		}
	}
	for i, node := range function.Body.List {
		if made, ok := node.(*ast.AssignStmt); ok {
			if value := strings.ReplaceAll(s.of(made.Rhs[0]), " ", ""); strings.HasPrefix(value, "&Raft{") || value == "new(Raft)" {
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
			for _, value := range clause.List {
				n.inspect(value, previous)
			}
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
	_, added.isIf = node.(*ast.IfStmt)
	added.condition, added.enclosing = previous, n.around
	if previous != noStatement {
		added.before = []int{previous}
		if !n.statements[previous].isIf {
			added.condition = n.statements[previous].condition
		}
	}
	if n.storesParameter(node) {
		added.setter = n.entries[n.function.Name.Name]
	}
	n.statements = append(n.statements, added)
	n.source.insert(node.Pos(), fmt.Sprintf("flotillaTrail.Reach(%d);", number))
	n.around = number
	n.inspect(node, number)
	n.around = added.enclosing
	return number
}

// inspect notes the effects and calls of a statement, and numbers the statements inside it.
func (n *numbering) inspect(whole ast.Node, number int) {
	if labeled, ok := whole.(*ast.LabeledStmt); ok {
		whole = labeled.Stmt
	}
	ast.Inspect(whole, func(node ast.Node) bool {
		switch part := node.(type) {
		case *ast.FuncLit:
			n.source.begin(part.Body, "flotillaTrail := flotillaTrail.Enter(); _ = flotillaTrail")
			if part.Type.Results == nil {
				n.source.begin(part.Body, watchPanic)
			}
			n.literals++
			n.numberList(part.Body.List, number)
			n.literals--
			return false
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
		if n.operands != nil {
			n.readOperand(node, number)
		}
		return true
	})
}

func (n *numbering) readOperand(node ast.Node, number int) {
	n.statements[number].operands = append(n.statements[number].operands, n.operands.take(n.source, node, number)...)
	if exit, ok := node.(*ast.ReturnStmt); ok && n.literals == 0 {
		n.operands.noteReturn(n.function, exit, number)
	}
}

// storesParameter is true for the assignment in a function such as setCommitIndex(index).
func (n *numbering) storesParameter(node ast.Stmt) bool {
	assignment, ok := node.(*ast.AssignStmt)
	if !ok || assignment.Tok != token.ASSIGN || ast.IsExported(n.function.Name.Name) {
		return false
	}
	// A function with a loop has work of its own.
	for _, part := range n.function.Body.List {
		switch part.(type) {
		case *ast.ForStmt, *ast.RangeStmt:
			return false
		}
	}
	for _, name := range variables(n.function) {
		if name == n.source.of(assignment.Rhs[0]) {
			return true
		}
	}
	return false
}
