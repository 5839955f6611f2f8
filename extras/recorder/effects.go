package main

import (
	"go/ast"
	"go/token"
	"regexp"
	"strings"
)

// effectReader says what a statement does. An effect is the name of a field of the server that the statement sets,
// that name after "-" if the statement does more than append to the field,
// "return", "jump", "go", or "@" and another of the steps that docs/own-raft-recordings.md lists.
type effectReader struct {
	applyChannels map[string]bool
	// The fields that each method of another type sets, such as the type of the log.
	methods map[string][]string
	// The names of the fields of each struct, in their order.
	structs map[string][]string
	// leaderTests has the comparisons in GetState, such as "state=2".
	leaderTests map[string]bool
}

// Assignments and the names of RPCs show these steps.
var stepPatterns = []struct {
	step    string
	pattern *regexp.Regexp
}{
	{"@accept", regexp.MustCompile(`(?i)^\w+\.(is)?succ\w*=`)},
	{"@grant", regexp.MustCompile(`(?i)^\w+\.\w*grant\w*=`)},
	{"@restore", regexp.MustCompile(`SnapshotValid=true`)},
	{"@entries", regexp.MustCompile(`^\w+\.((Log)?Entr(ies|ys?)|Logs?)=`)},
	{"@prevLogTerm", regexp.MustCompile(`^\w+\.Prev?(Log)?Term=`)},
	{"@lastLogTerm", regexp.MustCompile(`^\w+\.Last(Log)?Term=`)},
	{"@leaderCommit", regexp.MustCompile(`^\w+\.LeaderCommit\w*=`)},
	{"@requestVote", regexp.MustCompile(`(?i)^"Raft\.\w*vote`)},
	{"@appendEntries", regexp.MustCompile(`(?i)^"Raft\.\w*(append|heartbeat|entries)`)},
	{"@installSnapshot", regexp.MustCompile(`(?i)^"Raft\.\w*snap`)},
}

var (
	// The functions of sync/atomic and gob that change their argument or their receiver.
	storingFunction = regexp.MustCompile("^((Store|Add|Swap|CompareAndSwap)((Ui|I)nt..)?|Decode)$")
	leaderRole      = regexp.MustCompile(`(?i)^"?(\w*(state|role|status)_?)?leader_?(state|role|status)?"?$`)
	// Such a value only prepares a field of a message.
	emptyValue = regexp.MustCompile(`=(false|nil|0|-1|\[\]\S*\{\}|make\(.*, 0\))$`)
)

func newEffectReader(sources []*source) effectReader {
	reader := effectReader{applyChannels: map[string]bool{}, structs: map[string][]string{}, leaderTests: map[string]bool{}}
	methods := map[string][]string{}
	for _, s := range sources {
		ast.Inspect(s.tree, func(node ast.Node) bool {
			if declared, ok := node.(*ast.TypeSpec); ok {
				for _, field := range s.structFields(declared.Name.Name) {
					for _, name := range field.Names {
						reader.structs[declared.Name.Name] = append(reader.structs[declared.Name.Name], name.Name)
					}
				}
			}
			if field, ok := node.(*ast.Field); ok && strings.Contains(s.of(field.Type), "chan") && strings.HasSuffix(s.of(field.Type), "ApplyMsg") {
				for _, name := range field.Names {
					reader.applyChannels[name.Name] = true
				}
			}
			return true
		})
		for _, function := range s.functions() {
			if s.name(function) == "Raft.GetState" {
				reader.noteLeaderTests(s, function)
			}
			if function.Recv == nil || function.Recv.List[0].Names == nil || strings.HasPrefix(s.name(function), "Raft.") {
				continue
			}
			ast.Inspect(function.Body, func(node ast.Node) bool {
				switch node.(type) {
				case *ast.ReturnStmt, *ast.BranchStmt, *ast.GoStmt:
				default:
					methods[function.Name.Name] = append(methods[function.Name.Name], reader.of(s, node, variables(function)[0])...)
				}
				return true
			})
		}
	}
	reader.methods = methods
	return reader
}

func (r effectReader) noteLeaderTests(s *source, getState *ast.FuncDecl) {
	ast.Inspect(getState.Body, func(node ast.Node) bool {
		if test, ok := node.(*ast.BinaryExpr); ok && test.Op == token.EQL {
			r.leaderTests[selected(test.X)+"="+s.of(test.Y)] = true
		}
		return true
	})
}

// of does not look at the children of the node. `owner` is the variable whose fields count.
func (r effectReader) of(s *source, node ast.Node, owner string) (effects []string) {
	sets := func(target ast.Expr) {
		text := strings.TrimPrefix(s.of(target), "&")
		// A leader's own matchIndex says nothing about a follower.
		if strings.HasPrefix(text, owner+".") && !strings.HasSuffix(text, ".me]") {
			path := strings.Split(text, "[")[0]
			effects = append(effects, path[strings.LastIndex(path, ".")+1:])
		}
	}
	shows := func(text string) {
		for _, known := range stepPatterns {
			if known.pattern.MatchString(text) && (known.step == "@leaderCommit" || !emptyValue.MatchString(text)) {
				effects = append(effects, known.step)
			}
		}
	}
	switch part := node.(type) {
	case *ast.AssignStmt:
		for i, target := range part.Lhs {
			value := s.of(part.Rhs[i%len(part.Rhs)])
			known := len(effects)
			sets(target)
			if len(effects) > known && !strings.HasPrefix(value, "append("+s.of(target)+",") {
				effects = append(effects, "-"+effects[known])
			}
			if !strings.HasPrefix(s.of(target), owner+".") {
				shows(s.of(target) + "=" + value)
			} else if leaderRole.MatchString(value) || r.leaderTests[selected(target)+"="+value] {
				effects = append(effects, "@lead")
			}
		}
	case *ast.ReturnStmt:
		effects = append(effects, "return")
	case *ast.BranchStmt:
		effects = append(effects, "jump")
	case *ast.GoStmt:
		effects = append(effects, "go")
	case *ast.IncDecStmt:
		sets(part.X)
	case *ast.KeyValueExpr:
		shows("message." + s.of(part.Key) + "=" + s.of(part.Value))
	case *ast.CompositeLit:
		names := r.structs[lastName(part.Type)]
		for i, value := range part.Elts {
			if _, hasKey := value.(*ast.KeyValueExpr); !hasKey && len(names) == len(part.Elts) {
				shows("message." + names[i] + "=" + s.of(value))
			}
		}
	case *ast.BasicLit:
		if strings.HasPrefix(part.Value, `"Raft.`) {
			shows(part.Value)
		}
	case *ast.SendStmt:
		if r.applyChannels[lastName(part.Chan)] {
			effects = append(effects, "@apply")
		}
	case *ast.ExprStmt:
		if call, ok := part.X.(*ast.CallExpr); ok && len(call.Args) > 0 && strings.HasPrefix(s.of(call), owner+".") && leaderRole.MatchString(s.of(call.Args[0])) {
			effects = append(effects, "@lead")
		}
	case *ast.CallExpr:
		method, ok := part.Fun.(*ast.SelectorExpr)
		if ok && strings.HasPrefix(s.of(method), owner+".") {
			effects = append(effects, r.methods[method.Sel.Name]...)
		}
		if ok && method.Sel.Name == "Decode" {
			effects = append(effects, "@decode")
		}
		if ok && storingFunction.MatchString(method.Sel.Name) && len(part.Args) > 0 {
			if address, ok := part.Args[0].(*ast.UnaryExpr); ok && address.Op == token.AND {
				sets(address)
			} else {
				sets(method.X)
			}
		}
	}
	return effects
}
