package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"sort"
	"strings"
)

// source is a Go file with changes. No change adds a line before the end, so every line keeps its number.
type source struct {
	path    string
	text    string
	tree    *ast.File
	changes []change
	// tail follows the last line.
	tail string
}

type change struct {
	from, to int
	text     string
}

// positions is one set for all files, as Go's type checker demands.
var positions = token.NewFileSet()

func parseSource(path, text string) (*source, error) {
	tree, err := parser.ParseFile(positions, path, text, 0)
	return &source{path: path, text: text, tree: tree}, err
}

func offset(at token.Pos) int { return positions.Position(at).Offset }

func (s *source) of(node ast.Node) string { return s.text[offset(node.Pos()):offset(node.End())] }

func (s *source) replace(from, to token.Pos, text string) {
	s.changes = append(s.changes, change{offset(from), offset(to), text})
}

func (s *source) insert(at token.Pos, text string) { s.replace(at, at, text) }

// begin makes the statement the first of the block.
func (s *source) begin(block *ast.BlockStmt, statement string) {
	s.insert(block.Lbrace+1, statement+";")
}

func (s *source) addImport(spec string) { s.insert(s.tree.Name.End(), "; import "+spec) }

func (s *source) imports(path string) bool {
	for _, spec := range s.tree.Imports {
		if s.of(spec) == "\""+path+"\"" {
			return true
		}
	}
	return false
}

func (s *source) functions() (all []*ast.FuncDecl) {
	for _, declaration := range s.tree.Decls {
		if function, ok := declaration.(*ast.FuncDecl); ok && function.Body != nil {
			all = append(all, function)
		}
	}
	return all
}

// name gives "Type.Method" or "Function".
func (s *source) name(function *ast.FuncDecl) string {
	if function.Recv == nil {
		return function.Name.Name
	}
	return lastName(function.Recv.List[0].Type) + "." + function.Name.Name
}

func (s *source) line(node ast.Node) int { return positions.Position(node.Pos()).Line }

// structFields is empty if the file does not declare that struct.
func (s *source) structFields(name string) (fields []*ast.Field) {
	ast.Inspect(s.tree, func(node ast.Node) bool {
		if declared, ok := node.(*ast.TypeSpec); ok && declared.Name.Name == name {
			if body, ok := declared.Type.(*ast.StructType); ok {
				fields = body.Fields.List
			}
		}
		return fields == nil
	})
	return fields
}

// parameters begins with the receiver.
func parameters(function *ast.FuncDecl) (fields []*ast.Field) {
	if function.Recv != nil {
		fields = append(fields, function.Recv.List...)
	}
	return append(fields, function.Type.Params.List...)
}

// variables gives the names of the receiver and the parameters.
func variables(function *ast.FuncDecl) (names []string) {
	for _, field := range parameters(function) {
		for _, name := range field.Names {
			names = append(names, name.Name)
		}
	}
	return names
}

// assigns returns true if the function has an assignment to the target, such as "a.b".
func (s *source) assigns(function *ast.FuncDecl, target string) (found bool) {
	ast.Inspect(function.Body, func(node ast.Node) bool {
		if assignment, ok := node.(*ast.AssignStmt); ok {
			for _, left := range assignment.Lhs {
				found = found || s.of(left) == target
			}
		}
		return !found
	})
	return found
}

// selected gives "b" for the expression a.b.
func selected(node ast.Node) string {
	if selector, ok := node.(*ast.SelectorExpr); ok {
		return selector.Sel.Name
	}
	return ""
}

// lastName gives "b" for the expressions a.b, *a.b and b.
func lastName(node ast.Node) string {
	switch part := node.(type) {
	case *ast.Ident:
		return part.Name
	case *ast.StarExpr:
		return lastName(part.X)
	}
	return selected(node)
}

func (s *source) changed() string {
	sort.SliceStable(s.changes, func(i, j int) bool { return s.changes[i].from < s.changes[j].from })
	var text strings.Builder
	done := 0
	for _, change := range s.changes {
		text.WriteString(s.text[done:change.from] + change.text)
		done = change.to
	}
	return text.String() + s.text[done:] + "\n" + s.tail
}
