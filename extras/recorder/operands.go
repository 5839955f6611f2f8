package main

import (
	"errors"
	"fmt"
	"go/ast"
	"go/importer"
	"go/token"
	"go/types"
	"strings"
)

// A longer expression would bury its value in the report.
const maxOperandBytes = 80

// operand is a number or a truth value that a statement reads. Its number is its position in the list.
type operand struct {
	expression ast.Expr
	text       string
	kind       string // "int", "bool" or "duration"
	statement  int
	// origin is the local variable or the function that has the value, or nil.
	origin types.Object
}

// definition gives a value to a local variable or a parameter, or returns one from a function.
type definition struct {
	statement int
	value     ast.Node
	// isChoice is true if the value says nothing, and the condition that has led to the statement does.
	isChoice bool
	// in names the probe's constant for the call that runs the statement, seen from the call that reads the value.
	in string
}

// operandReader makes each statement note its operands in the trail, and knows where they come from.
type operandReader struct {
	facts       types.Info
	scope       *types.Scope
	order       evaluationOrder
	operands    []operand
	definitions map[types.Object][]definition
	// Expressions that must stay as they are, such as the target of an assignment.
	fixed map[ast.Expr]bool
	// Expressions that are true or false, even if their type is unknown.
	conditions map[ast.Expr]bool
	// The calls after "go" and "defer". Their statement may run again before they begin.
	postponed map[ast.Expr]bool
}

// numberPackages imports only the packages from which a Raft gets numbers. Any other may be slow to find.
type numberPackages struct{ types.Importer }

func (p numberPackages) Import(path string) (*types.Package, error) {
	if !strings.Contains(" cmp iter maps math math/rand slices sort sync/atomic time ", " "+path+" ") {
		return nil, errors.New("not needed")
	}
	return p.Importer.Import(path)
}

func newOperandReader(sources []*source) *operandReader {
	r := &operandReader{definitions: map[types.Object][]definition{}, fixed: map[ast.Expr]bool{}, conditions: map[ast.Expr]bool{}}
	r.postponed = map[ast.Expr]bool{}
	r.facts.Types = map[ast.Expr]types.TypeAndValue{}
	r.facts.Defs, r.facts.Uses = map[*ast.Ident]types.Object{}, map[*ast.Ident]types.Object{}
	var trees []*ast.File
	for _, s := range sources {
		trees = append(trees, s.tree)
	}
	// An expression that needs a missing package has no type, and is not recorded.
	checker := types.Config{Importer: numberPackages{importer.Default()}, Error: func(error) {}}
	checked, _ := checker.Check("raft", positions, trees, &r.facts)
	r.scope = checked.Scope()
	r.order = newEvaluationOrder(sources, &r.facts)
	return r
}

// take needs each node of a statement before its children. It returns the operand's number, if the node is one.
func (r *operandReader) take(s *source, node ast.Node, statement int) []int {
	if node == nil {
		return nil
	}
	r.noteChildren(node)
	r.noteDefinitions(node, statement)
	expression, ok := node.(ast.Expr)
	if !r.order.allowsCall(node) || !ok || r.fixed[expression] || !isOperand(expression) {
		return nil
	}
	text := strings.Join(strings.Fields(s.of(expression)), " ")
	kind, conversion := r.kind(expression)
	if kind == "" || len(text) > maxOperandBytes || strings.ContainsAny(text, ";`{|") {
		return nil
	}
	// The space parts the call from a keyword, as in "if(a+1)*2 > b".
	if kind == "bool" {
		s.insert(expression.Pos(), fmt.Sprintf(" flotillaTrail.Bool(%d, ", len(r.operands)))
		s.insert(expression.End(), ")")
	} else {
		s.insert(expression.Pos(), fmt.Sprintf(" %s(flotillaTrail.Int(%d, flotilla.Number(", conversion, len(r.operands)))
		s.insert(expression.End(), ")))")
	}
	r.operands = append(r.operands, operand{expression, text, kind, statement, r.object(expression)})
	return []int{len(r.operands) - 1}
}

// isOperand leaves out arithmetic and logic, which the reader can follow from their parts.
func isOperand(expression ast.Expr) bool {
	switch part := expression.(type) {
	case *ast.Ident, *ast.SelectorExpr, *ast.IndexExpr, *ast.StarExpr, *ast.CallExpr:
		return true
	case *ast.BinaryExpr:
		return part.Op.Precedence() == token.EQL.Precedence()
	}
	return false
}

// kind is empty for a constant, and for any other type. A number needs the conversion back to its type.
func (r *operandReader) kind(expression ast.Expr) (kind, conversion string) {
	fact, isKnown := r.facts.Types[expression]
	if !isKnown || fact.Type == types.Typ[types.Invalid] {
		if r.conditions[expression] {
			return "bool", ""
		}
		return "", ""
	}
	if call, ok := expression.(*ast.CallExpr); !fact.IsValue() || fact.Value != nil || ok && r.facts.Types[call.Fun].IsType() {
		return "", ""
	}
	name := strings.TrimPrefix(fact.Type.String(), "raft.")
	basic, _ := fact.Type.Underlying().(*types.Basic)
	switch {
	case name == "bool" || name == "untyped bool":
		return "bool", ""
	case name == "time.Duration" && r.seesTime(expression.Pos()):
		return "duration", name
	case basic != nil && basic.Info()&types.IsInteger != 0 && r.seesType(name, fact.Type, expression.Pos()):
		return "int", name
	}
	return "", ""
}

// seesType is false where a variable hides the name of the type.
func (r *operandReader) seesType(name string, wanted types.Type, at token.Pos) bool {
	_, object := r.scope.Innermost(at).LookupParent(name, at)
	_, isType := object.(*types.TypeName)
	return isType && types.Identical(object.Type(), wanted)
}

func (r *operandReader) seesTime(at token.Pos) bool {
	_, object := r.scope.Innermost(at).LookupParent("time", at)
	_, isPackage := object.(*types.PkgName)
	return isPackage
}

func (r *operandReader) noteChildren(node ast.Node) {
	switch part := node.(type) {
	case *ast.AssignStmt:
		for _, target := range part.Lhs {
			r.fixed[target] = true
		}
		// In "value, ok := m[key]", the form of the expression makes the second result.
		r.fixed[part.Rhs[0]] = len(part.Lhs) > len(part.Rhs)
	case *ast.IncDecStmt:
		r.fixed[part.X] = true
	case *ast.RangeStmt:
		r.fixed[part.Key], r.fixed[part.Value] = true, true
	case *ast.ExprStmt:
		r.fixed[part.X] = true
	case *ast.GoStmt:
		r.fixed[part.Call], r.postponed[part.Call] = true, true
	case *ast.DeferStmt:
		r.fixed[part.Call], r.postponed[part.Call] = true, true
	case *ast.SelectorExpr:
		r.fixed[part.X] = true
	case *ast.ParenExpr:
		r.fixed[part.X], r.conditions[part.X] = r.fixed[part], r.conditions[part]
	case *ast.UnaryExpr:
		r.fixed[part.X], r.conditions[part.X] = part.Op == token.AND, part.Op == token.NOT
	case *ast.BinaryExpr:
		isLogic := part.Op == token.LAND || part.Op == token.LOR
		r.conditions[part.X], r.conditions[part.Y] = isLogic, isLogic
	case *ast.IfStmt:
		r.conditions[part.Cond] = true
	}
}

// object returns the local variable or the function that an expression names, and else nil.
func (r *operandReader) object(expression ast.Expr) types.Object {
	switch part := expression.(type) {
	case *ast.Ident:
		if variable := r.facts.ObjectOf(part); isLocal(variable) {
			return variable
		}
	case *ast.CallExpr:
		if function, ok := callee(&r.facts, part).(*types.Func); ok {
			return function
		}
	}
	return nil
}

func (r *operandReader) define(target types.Object, statement int, value ast.Node) {
	if target != nil {
		r.definitions[target] = append(r.definitions[target], definition{statement: statement, value: value, in: "ProbeSameCall"})
	}
}

// noteReturn takes a return statement of the function itself, and not one of a function literal in it.
func (r *operandReader) noteReturn(function *ast.FuncDecl, exit *ast.ReturnStmt, statement int) {
	if target := r.facts.Defs[function.Name]; target != nil && len(exit.Results) == 1 {
		isConstant := r.facts.Types[exit.Results[0]].Value != nil
		r.definitions[target] = append(r.definitions[target], definition{statement, exit, isConstant, "ProbeCallee"})
	}
}

func (r *operandReader) noteDefinitions(node ast.Node, statement int) {
	switch part := node.(type) {
	case *ast.AssignStmt:
		for i, target := range part.Lhs {
			r.define(r.object(target), statement, part.Rhs[i%len(part.Rhs)])
		}
	case *ast.ForStmt:
		// The bound of a loop decides how far its variable runs.
		if start, ok := part.Init.(*ast.AssignStmt); ok {
			r.define(r.object(start.Lhs[0]), statement, part)
		}
	case *ast.ValueSpec:
		for _, name := range part.Names {
			r.define(r.object(name), statement, part)
		}
	case *ast.IncDecStmt:
		r.define(r.object(part.X), statement, part)
	case *ast.CallExpr:
		if function := r.object(part); function != nil {
			in := "ProbeCaller"
			if r.postponed[part] {
				in = "ProbeUnknownCall"
			}
			parameters := function.Type().(*types.Signature).Params()
			for i := 0; i < parameters.Len() && i < len(part.Args); i++ {
				passed := definition{statement: statement, value: part.Args[i], in: in}
				r.definitions[parameters.At(i)] = append(r.definitions[parameters.At(i)], passed)
			}
		}
	}
}

// table is the Go source of the probe's list of operands.
func (r *operandReader) table(statements []statement) string {
	var table strings.Builder
	for _, one := range r.operands {
		fmt.Fprintf(&table, "{Text: %q, Kind: %q, Statement: %d, Origins: []flotilla.ProbeOrigin{", one.text, one.kind, one.statement)
		for _, origin := range r.definitions[one.origin] {
			fmt.Fprintf(&table, "{Statement: %d, In: flotilla.%s, Operands: %#v},", origin.statement, origin.in, r.deciding(origin, statements))
		}
		table.WriteString("}},\n")
	}
	return table.String()
}

func (r *operandReader) deciding(origin definition, statements []statement) (operands []int) {
	if condition := statements[origin.statement].condition; origin.isChoice && condition != noStatement {
		return statements[condition].operands
	}
	for _, number := range statements[origin.statement].operands {
		if at := r.operands[number].expression.Pos(); origin.value.Pos() <= at && at < origin.value.End() {
			operands = append(operands, number)
		}
	}
	return operands
}
