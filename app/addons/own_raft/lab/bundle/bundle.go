// Bundle joins the files of app/addons/own_raft/lab into the one file that students get. Run it in app/addons/own_raft/lab:
//
//	go run ./bundle > ../../../../assets/lab/lab.go
package main

import (
	"fmt"
	"go/ast"
	"go/format"
	"go/parser"
	"go/token"
	"log"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// The build line lets the file use Go 1.22 inside a module whose go.mod names an older version.
const head = `// Code generated from Raftarium's folder lab by "go run ./bundle". DO NOT EDIT. MIT licence.

//go:build go1.22

`

// insideFiles returns a replacement for embedded.go, with the files of inside/ as constants.
func insideFiles() (string, error) {
	var b strings.Builder
	b.WriteString("// insideFile returns one of the files that the overlay adds to the lab or to Go's library.\n")
	b.WriteString("func insideFile(name string) string { return insideFiles[name] }\n\nvar insideFiles = map[string]string{\n")
	names, err := filepath.Glob("inside/*/*.go")
	if err != nil {
		return "", err
	}
	for _, name := range append(names, "inside/../names.go") {
		text, err := os.ReadFile(name)
		if err != nil {
			return "", err
		}
		// The go command refuses a file with a second build line, even inside a string.
		literal := strings.NewReplacer("`", "` + \"`\" + `", "//go:build", "//` + `go:build").Replace(string(text))
		fmt.Fprintf(&b, "%q: `%s`,\n", strings.TrimPrefix(name, "inside/"), literal)
	}
	return b.String() + "}\n", nil
}

func bundle() ([]byte, error) {
	names, err := filepath.Glob("*.go")
	if err != nil {
		return nil, err
	}
	names = slices.DeleteFunc(names, func(name string) bool {
		return name == "main.go" || name == "embedded.go" || strings.HasSuffix(name, "_test.go")
	})
	var doc, bodies string
	var imports []string
	for _, name := range append([]string{"main.go"}, names...) {
		text, err := os.ReadFile(name)
		if err != nil {
			return nil, err
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, text, parser.ImportsOnly)
		if err != nil {
			return nil, err
		}
		offset := func(p token.Pos) int { return int(p - file.FileStart) }
		doc += string(text[:offset(file.Package)])
		body, from := "", offset(file.Name.End())
		for _, declaration := range file.Decls {
			for _, spec := range declaration.(*ast.GenDecl).Specs {
				path, _ := strconv.Unquote(spec.(*ast.ImportSpec).Path.Value)
				imports = append(imports, strconv.Quote(path))
			}
			body, from = body+string(text[from:offset(declaration.Pos())]), offset(declaration.End())
		}
		bodies += "\n// ---- " + name + "\n" + body + string(text[from:])
	}
	slices.Sort(imports)
	inside, err := insideFiles()
	if err != nil {
		return nil, err
	}
	return format.Source([]byte(head + doc + "package main\n\nimport (\n" + strings.Join(slices.Compact(imports), "\n") + "\n)\n" + bodies + "\n" + inside))
}

func main() {
	text, err := bundle()
	if err != nil {
		log.Fatal(err)
	}
	os.Stdout.Write(text)
}
