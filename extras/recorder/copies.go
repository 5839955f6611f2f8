package main

import (
	"go/ast"
)

// findCopies returns, for each field, the fields that get its value. They show the meaning of a field whose name does
// not. The keys "@leader" and "@index" stand for a constant such as Leader, and for the index that Snapshot takes.
// The key "@encoded" lists the fields that go to an encoder.
func findCopies(sources []*source) map[string][]string {
	copies := map[string][]string{}
	for _, s := range sources {
		for _, function := range s.functions() {
			names := variables(function)
			add := func(target string, value ast.Expr) {
				origin := selected(value)
				if leaderRole.MatchString(s.of(value)) {
					origin = "@leader"
				} else if s.name(function) == "Raft.Snapshot" && len(names) == 3 && s.of(value) == names[1] {
					origin = "@index"
				}
				if target != "" && origin != "" {
					copies[origin] = append(copies[origin], target)
				}
			}
			ast.Inspect(function.Body, func(node ast.Node) bool {
				if pair, ok := node.(*ast.KeyValueExpr); ok {
					add(lastName(pair.Key), pair.Value)
				} else if call, ok := node.(*ast.CallExpr); ok && selected(call.Fun) == "Encode" && len(call.Args) == 1 {
					copies["@encoded"] = append(copies["@encoded"], selected(call.Args[0]))
				} else if assignment, ok := node.(*ast.AssignStmt); ok && len(assignment.Lhs) == len(assignment.Rhs) {
					for i, target := range assignment.Lhs {
						add(selected(target), assignment.Rhs[i])
					}
				}
				return true
			})
		}
	}
	return copies
}
