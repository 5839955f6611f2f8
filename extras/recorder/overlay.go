package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	"os"
	"path/filepath"
	"strings"
)

// depth says how far the overlay reaches into the student's code. Each depth includes those before it.
type depth int

const (
	withMessages depth = iota
	withStates
	withStatements
	withValues
)

func readSource(path string) (*source, error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	return parseSource(path, string(text))
}

// writeOverlay writes the changed copies of the lab's files, and the list that tells Go to use them.
func writeOverlay(lab lab, work string, reach depth) error {
	labrpc, err := readSource(filepath.Join(lab.root, "labrpc", "labrpc.go"))
	if err != nil {
		return err
	}
	if err := probeNetwork(labrpc); err != nil {
		return err
	}
	sources, err := probeRaft(lab, reach)
	if err != nil {
		return err
	}
	replace := map[string]string{}
	for number, source := range append(sources, labrpc) {
		copied := filepath.Join(work, fmt.Sprintf("%d-%s", number, filepath.Base(source.path)))
		if err := os.WriteFile(copied, []byte(source.changed()), 0o600); err != nil {
			return err
		}
		replace[source.path] = copied
		// After a script has changed the folder, Go may see the path without its links.
		if resolved, err := filepath.EvalSymlinks(source.path); err == nil {
			replace[resolved] = copied
		}
	}
	list, err := json.Marshal(map[string]interface{}{"Replace": replace})
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(work, "overlay.json"), list, 0o600)
}

// probeNetwork makes labrpc report its RPCs, links and crashes.
func probeNetwork(s *source) error {
	found := 0
	for _, function := range s.functions() {
		names := variables(function)
		switch name := s.name(function); {
		case name == "ClientEnd.Call" && len(names) == 4 && probeSender(s, function, names):
		case name == "Service.dispatch" && len(names) == 3 && probeReceiver(s, function, names[2]):
		case name == "Network.Enable" && len(names) == 3:
			s.begin(function.Body, fmt.Sprintf("probeLink(%s, %s)", names[1], names[2]))
		case name == "Network.DeleteServer" && len(names) == 2:
			s.begin(function.Body, fmt.Sprintf("defer probeCrash(%s)", names[1]))
		case name == "MakeNetwork":
			s.begin(function.Body, "probeNetwork()")
		case name == "Network.MakeEnd" && len(names) >= 2:
			nameEnds(s, function, names[1])
			continue
		default:
			continue
		}
		found++
	}
	if found != 5 {
		return errors.New("labrpc.go lacks the usual MakeNetwork, Call, dispatch, Enable or DeleteServer")
	}
	probeFatals(s, "", true)
	return appendProbe(s)
}

// nameEnds adds the field endname, which the first labrpc of 2016 lacks.
func nameEnds(s *source, makeEnd *ast.FuncDecl, name string) {
	fields, results := s.structFields("ClientEnd"), makeEnd.Type.Results
	for _, field := range fields {
		if strings.Contains(s.of(field), "endname") {
			return
		}
	}
	if len(fields) > 0 && results != nil {
		s.insert(fields[0].End(), "; endname interface{}")
		s.replace(results.Pos(), results.End(), "(probed *ClientEnd)")
		s.begin(makeEnd.Body, fmt.Sprintf("defer func() { probed.endname = %s }()", name))
	}
}

// probeSender reports each call and its end, and puts its number behind the encoded arguments.
func probeSender(s *source, call *ast.FuncDecl, names []string) (found bool) {
	results := call.Type.Results
	if results == nil || s.of(results) != "bool" {
		return false
	}
	s.replace(results.Pos(), results.End(), "(probeOK bool)")
	s.begin(call.Body, fmt.Sprintf("probed := probeCall(%s); defer probed.finish(&probeOK, %s, %s)", strings.Join(names[:3], ", "), names[1], names[3]))
	tag := func(bytes ast.Expr) {
		s.insert(bytes.Pos(), "probed.tag(")
		s.insert(bytes.End(), ")")
		found = true
	}
	ast.Inspect(call.Body, func(node ast.Node) bool {
		if set, ok := node.(*ast.AssignStmt); ok && selected(set.Lhs[0]) == "args" {
			tag(set.Rhs[0])
		} else if forward, ok := node.(*ast.CallExpr); ok && selected(forward.Fun) == "callf" {
			tag(forward.Args[len(forward.Args)-1])
		}
		return true
	})
	return found
}

// probeReceiver lets the probe make the call by reflection.
func probeReceiver(s *source, dispatch *ast.FuncDecl, request string) (found bool) {
	ast.Inspect(dispatch.Body, func(node ast.Node) bool {
		if call, ok := node.(*ast.CallExpr); ok && selected(call.Fun) == "Call" {
			handler := s.of(call.Fun.(*ast.SelectorExpr).X)
			s.replace(call.Pos(), call.Lparen+1, fmt.Sprintf("probeHandle(%s.args, %s, ", request, handler))
			found = true
		}
		return true
	})
	return found
}

// appendProbe adds the probe to an existing file, because go vet rejects a file that only the overlay has.
func appendProbe(s *source) error {
	imported := map[string]bool{}
	for _, spec := range s.tree.Imports {
		imported[s.of(spec)] = true
	}
	for _, text := range probeFiles {
		part, err := parseSource("probe.go", text)
		if err != nil {
			return err
		}
		for _, spec := range part.tree.Imports {
			if !imported[part.of(spec)] {
				imported[part.of(spec)] = true
				s.addImport(part.of(spec))
			}
		}
		// The first declaration has the imports.
		s.tail += text[offset(part.tree.Decls[0].End()):]
	}
	return nil
}

// probeRaft returns the changed files of the student's package and of the tester.
func probeRaft(lab lab, reach depth) (changed []*source, err error) {
	paths := append([]string{}, lab.files...)
	// Since 2025, the disks and the time limit of a test are in a package of their own.
	for _, name := range []string{"persister.go", "config.go"} {
		if path := filepath.Join(lab.root, "tester1", name); exists(path) {
			paths = append(paths, path)
		}
	}
	var all, own []*source
	labrpc, hasMake, locks := "", false, map[string]int{}
	for _, path := range paths {
		s, err := readSource(path)
		if err != nil {
			return nil, err
		}
		for _, spec := range s.tree.Imports {
			if strings.HasSuffix(spec.Path.Value, "labrpc\"") {
				labrpc = spec.Path.Value
			}
		}
		hasMake = probeFunctions(s) || hasMake
		if isTester(s) {
			probeTester(s)
		}
		probeFatals(s, "flotilla.", !isTester(s))
		if reach >= withStates && filepath.Dir(path) == lab.raft {
			probeLocks(s)
			countLocks(s, locks)
		}
		all = append(all, s)
		if !isTester(s) && filepath.Base(path) != "persister.go" {
			own = append(own, s)
		}
	}
	if reach >= withStatements {
		probeStatements(own, reach)
	}
	for _, s := range all {
		if len(s.changes) > 0 || s.tail != "" {
			changed = append(changed, s)
		}
	}
	if labrpc == "" || !hasMake {
		return nil, errors.New("the package has no function Make(peers, me, persister, applyCh) that uses labrpc")
	}
	changed[0].tail += fmt.Sprintf("func init() { flotilla.ProbeUsualLock, flotilla.ProbeHasLocks = %q, %t }\n", mostUsed(locks), reach >= withStates)
	changed[0].tail += fmt.Sprintf("func init() { flotilla.ProbeCopies = %#v }\n", findCopies(own))
	for _, s := range changed {
		s.addImport("flotilla " + labrpc)
		s.tail += "var _ flotilla.Mutex\n"
	}
	return changed, nil
}

func isTester(s *source) bool {
	name := filepath.Base(s.path)
	return strings.HasSuffix(name, "_test.go") || name == "config.go" || name == "server.go" || name == "test.go"
}

const makeWrapper = `func flotillaMake(%s) %s {
	started := flotilla.ProbeStart(%s)
	made := Make(%s)
	started(made)
	return made
}
`

// probeFunctions reports tests and saves, and wraps Make. It returns true if the file has Make.
func probeFunctions(s *source) (hasMake bool) {
	for _, function := range s.functions() {
		names, declared := variables(function), function.Type.Params
		switch name := s.name(function); {
		case name == "Make" && len(names) >= 4 && function.Type.Results != nil:
			list := s.text[offset(declared.Opening)+1 : offset(declared.Closing)]
			arguments := strings.Join(names, ", ")
			if _, isVariadic := declared.List[len(declared.List)-1].Type.(*ast.Ellipsis); isVariadic {
				arguments += "..."
			}
			s.tail += fmt.Sprintf(makeWrapper, list, s.of(function.Type.Results.List[0].Type), strings.Join(names[:4], ", "), arguments)
			hasMake = true
		case name == "Persister.Save" || strings.HasPrefix(name, "Persister.") && len(names) > 0 && s.assigns(function, names[0]+".raftstate"):
			s.begin(function.Body, fmt.Sprintf("defer flotilla.ProbeSave(%s)", names[0]))
		case name == "Raft.Start" && len(names) == 2 && names[0] != "_" && names[1] != "_":
			if results := pointToResults(s, function, "int int bool"); results != "" {
				s.begin(function.Body, fmt.Sprintf("defer flotilla.ProbeSubmit(%s, %s)", strings.Join(names, ", "), results))
			}
		case name == "Raft.GetState" && len(names) == 1 && names[0] != "_":
			if results := pointToResults(s, function, "int bool"); results != "" {
				s.begin(function.Body, fmt.Sprintf("defer flotilla.ProbeReport(%s, %s)", names[0], results))
			}
		case name == "Raft.Snapshot" && len(names) == 3 && !strings.Contains(" "+strings.Join(names, " ")+" ", " _ "):
			s.begin(function.Body, fmt.Sprintf("flotilla.ProbeSnapshot(%s)", strings.Join(names, ", ")))
		case strings.HasPrefix(name, "Test") && function.Recv == nil && len(names) == 1 && s.of(declared.List[0].Type) == "*testing.T" && names[0] != "_":
			s.begin(function.Body, fmt.Sprintf("defer flotilla.ProbeTest(%s)()", names[0]))
		}
	}
	return hasMake
}

// pointToResults returns "&a, &b" for the results of a function, and names them if need be. It returns nothing unless
// they have these types.
func pointToResults(s *source, function *ast.FuncDecl, usual string) string {
	if function.Type.Results == nil {
		return ""
	}
	var types, pointers []string
	unnamed := map[*ast.Field]string{}
	for i, field := range function.Type.Results.List {
		for _, name := range field.Names {
			types, pointers = append(types, s.of(field.Type)), append(pointers, "&"+name.Name)
		}
		if field.Names == nil {
			unnamed[field] = fmt.Sprint("flotillaResult", i)
			types, pointers = append(types, s.of(field.Type)), append(pointers, "&"+unnamed[field])
		}
	}
	list := strings.Join(pointers, ", ")
	if strings.Join(types, " ") != usual || strings.Contains(list+",", "&_,") {
		return ""
	}
	for field, name := range unnamed {
		s.insert(field.Pos(), name+" ")
	}
	return list
}

// probeTester reports the servers that the tester makes, and the entries that it receives.
func probeTester(s *source) {
	ast.Inspect(s.tree, func(node ast.Node) bool {
		if loop, ok := node.(*ast.RangeStmt); ok && s.of(loop.X) == "applyCh" && loop.Key != nil {
			s.begin(loop.Body, fmt.Sprintf("flotilla.ProbeApply(applyCh, %s)", s.of(loop.Key)))
		}
		if call, ok := node.(*ast.CallExpr); ok && len(call.Args) > 0 && s.of(call.Fun) == "Make" {
			s.replace(call.Pos(), call.Lparen, "flotillaMake")
		}
		return true
	})
}

// probeFatals reports why the tester fails a test. In other files, only Go's package log is known to end the program.
func probeFatals(s *source, qualifier string, onlyLog bool) {
	hasLog := s.imports("log")
	ast.Inspect(s.tree, func(node ast.Node) bool {
		call, ok := node.(*ast.CallExpr)
		if !ok || len(call.Args) == 0 || onlyLog && !(hasLog && s.of(call.Fun) == "log."+selected(call.Fun)) {
			return true
		}
		switch selected(call.Fun) {
		case "Fatalf":
			s.insert(call.Lparen+1, "\"%s\", "+qualifier+"ProbeFatalf(")
			s.insert(call.Rparen, ")")
		case "Fatal":
			s.insert(call.Lparen+1, qualifier+"ProbeFatal(")
			s.insert(call.Rparen, ")")
		}
		return true
	})
}

// probeLocks swaps the type of every mutex, so that the package can still pass them around.
func probeLocks(s *source) {
	before := len(s.changes)
	ast.Inspect(s.tree, func(node ast.Node) bool {
		if name := selected(node); (name == "Mutex" || name == "RWMutex") && s.of(node) == "sync."+name {
			s.replace(node.Pos(), node.End(), "flotilla."+name)
		}
		return true
	})
	if len(s.changes) > before {
		s.tail += "var _ sync.Locker\n"
	}
}

// countLocks counts the places at which the methods of Raft lock each of its fields.
func countLocks(s *source, counts map[string]int) {
	for _, function := range s.functions() {
		if !strings.HasPrefix(s.name(function), "Raft.") {
			continue
		}
		ast.Inspect(function.Body, func(node ast.Node) bool {
			if selected(node) == "Lock" {
				if path := strings.Split(s.of(node), "."); len(path) == 3 {
					counts[path[1]]++
				}
			}
			return true
		})
	}
}

func mostUsed(counts map[string]int) (most string) {
	for name, count := range counts {
		if count > counts[most] || count == counts[most] && name < most {
			most = name
		}
	}
	return most
}
