package main

import (
	"go/ast"
	"go/token"
	"go/types"
)

// evaluationOrder finds the expressions whose value a call around them could change. Go runs the calls and receives of a
// statement from left to right, but may read a variable after all of them. Inside a call, it would be read earlier.
type evaluationOrder struct {
	facts  *types.Info
	bodies map[types.Object]*ast.BlockStmt
	// onlyReads has the functions that have been examined.
	onlyReads map[types.Object]bool
	mayBeLate map[ast.Node]bool
}

func newEvaluationOrder(sources []*source, facts *types.Info) evaluationOrder {
	bodies := map[types.Object]*ast.BlockStmt{}
	for _, s := range sources {
		for _, function := range s.functions() {
			bodies[facts.Defs[function.Name]] = function.Body
		}
	}
	return evaluationOrder{facts, bodies, map[types.Object]bool{}, map[ast.Node]bool{}}
}

// allowsCall needs each node of a statement before its children.
func (o evaluationOrder) allowsCall(node ast.Node) bool {
	isFixed := !o.mayBeLate[node] || o.isFunctionCall(node)
	isLate := !isFixed
	// Go never evaluates the parts of a constant, such as len(arrays[i]).
	if expression, ok := node.(ast.Expr); ok && o.facts.Types[expression].Value != nil {
		isLate = true
	}
	parts := children(node)
	for i := len(parts) - 1; i >= 0; i-- {
		o.mayBeLate[parts[i]] = isLate
		isLate = isLate || hasOpenOrder(node) && o.mayWrite(parts[i])
	}
	return isFixed
}

func children(parent ast.Node) (parts []ast.Node) {
	ast.Inspect(parent, func(node ast.Node) bool {
		if node != parent && node != nil {
			parts = append(parts, node)
		}
		return node == parent
	})
	return parts
}

func hasOpenOrder(node ast.Node) bool {
	switch part := node.(type) {
	case *ast.BinaryExpr:
		return part.Op != token.LAND && part.Op != token.LOR
	case ast.Expr, *ast.AssignStmt, *ast.ReturnStmt, *ast.SendStmt, *ast.ValueSpec:
		return true
	}
	return false
}

// isFunctionCall is false for a conversion and a built-in function, and for a call that may be one of these.
func (o evaluationOrder) isFunctionCall(node ast.Node) bool {
	call, ok := node.(*ast.CallExpr)
	return ok && o.facts.Types[call.Fun].IsValue()
}

// mayWrite is true unless the code is known to change only local variables, and to wait for no other goroutine.
func (o evaluationOrder) mayWrite(code ast.Node) (writes bool) {
	ast.Inspect(code, func(node ast.Node) bool {
		switch part := node.(type) {
		case *ast.AssignStmt:
			writes = writes || !o.areLocal(part.Lhs...)
		case *ast.IncDecStmt:
			writes = writes || !o.areLocal(part.X)
		case *ast.RangeStmt:
			_, isSlice := o.facts.TypeOf(part.X).(*types.Slice)
			writes = writes || !isSlice || part.Tok == token.ASSIGN
		case *ast.UnaryExpr:
			writes = writes || part.Op == token.ARROW
		case *ast.SendStmt:
			writes = true
		case *ast.CallExpr:
			writes = writes || !o.callOnlyReads(part)
		}
		return !writes
	})
	return writes
}

func (o evaluationOrder) areLocal(targets ...ast.Expr) bool {
	for _, target := range targets {
		if name, ok := target.(*ast.Ident); !ok || !isLocal(o.facts.ObjectOf(name)) {
			return false
		}
	}
	return true
}

func isLocal(object types.Object) bool {
	variable, ok := object.(*types.Var)
	return ok && variable.Pkg() != nil && variable.Parent() != variable.Pkg().Scope()
}

func (o evaluationOrder) callOnlyReads(call *ast.CallExpr) bool {
	switch function := callee(o.facts, call).(type) {
	case *types.Builtin:
		switch function.Name() {
		case "len", "cap", "make", "new", "min", "max", "panic":
			return true
		}
	case *types.Func:
		if _, isKnown := o.onlyReads[function]; !isKnown && o.bodies[function] != nil {
			// A function that calls itself finds this answer.
			o.onlyReads[function] = false
			o.onlyReads[function] = !o.mayWrite(o.bodies[function])
		}
		return o.onlyReads[function]
	}
	return o.facts.Types[call.Fun].IsType()
}

// callee returns nil if the call names nothing that is known.
func callee(facts *types.Info, call *ast.CallExpr) types.Object {
	name, _ := call.Fun.(*ast.Ident)
	if method, ok := call.Fun.(*ast.SelectorExpr); ok {
		name = method.Sel
	}
	return facts.Uses[name]
}
