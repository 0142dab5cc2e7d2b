package main

// Our files join the student's packages, which may declare names such as max or slices. This file renames ours.

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"path/filepath"
	"strings"
)

const ownBuiltins = `//go:build lab && go1.21

package %s

import labcmp "cmp"

func lab_min[T labcmp.Ordered](least T, others ...T) T {
	for _, one := range others {
		if one < least {
			least = one
		}
	}
	return least
}

func lab_max[T labcmp.Ordered](most T, others ...T) T {
	for _, one := range others {
		if one > most {
			most = one
		}
	}
	return most
}
`

// avoidNamesIn is called when the overlay has all of our files for this package.
func (o *overlay) avoidNamesIn(dir string) {
	taken := map[string]bool{}
	for _, name := range o.goFiles(dir) {
		if file, err := parser.ParseFile(token.NewFileSet(), name, nil, 0); err == nil {
			for declared := range file.Scope.Objects {
				taken[declared] = true
			}
		}
	}
	packageName := ""
	for name, text := range o.texts {
		if filepath.Dir(name) != o.lab.path(dir) || exists(name) {
			continue
		}
		if file, err := parser.ParseFile(token.NewFileSet(), name, text, 0); err == nil {
			o.texts[name], packageName = withOwnNames(text, file, taken), file.Name.Name
		}
	}
	if packageName != "" && (taken["min"] || taken["max"]) {
		o.texts[o.lab.path(dir+"/lab_builtins.go")] = fmt.Sprintf(ownBuiltins, packageName)
	}
}

// withOwnNames puts lab_ before min, max and the names of imports, if they are taken.
func withOwnNames(text string, file *ast.File, taken map[string]bool) string {
	renamed, added := map[string]bool{"min": taken["min"], "max": taken["max"]}, map[token.Pos]string{}
	for _, spec := range file.Imports {
		name := path.Base(strings.Trim(spec.Path.Value, `"`))
		prefix := "lab_" + name + " "
		if spec.Name != nil {
			name, prefix = spec.Name.Name, "lab_"
		}
		if renamed[name] = taken[name]; taken[name] {
			added[spec.Pos()] = prefix
		}
	}
	for _, use := range file.Unresolved {
		if renamed[use.Name] {
			added[use.Pos()] = "lab_"
		}
	}
	return withAdditions(text, file, added)
}
