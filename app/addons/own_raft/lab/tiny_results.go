package main

// Lets the skeleton's functions report what they return, and the course's WriteBatch what goes into it.
// A function that the student has renamed, or given other types, is left alone.

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"strings"
)

const tinyEngines = "kv/util/engine_util"

// A resultHook puts a call at the start of a function. In the call, $0 is the receiver, and the parameters and results follow.
type resultHook struct {
	function string // with its receiver's type
	types    string // of the parameters and results, without their packages; empty if the call uses none
	call     string
}

func returnHooks(functions ...string) (hooks []resultHook) {
	for _, function := range functions {
		hooks = append(hooks, resultHook{function, "", fmt.Sprintf("defer labReturns(%q)", lastPart(function))})
	}
	return hooks
}

var readyHooks = []resultHook{
	{"*RawNode.Ready", "Ready", "defer labReady($0, &$1)"},
	{"*RawNode.Advance", "", "defer labAdvanced($0)"},
}

var resultHooks = map[string][]resultHook{
	"raft": slices.Concat(readyHooks, []resultHook{
		{"*RawNode.HasReady", "bool", "defer labHasReady(&$1)"},
		{"*RaftLog.LastIndex", "uint64", "defer labLastIndex($0, &$1)"},
		{"*RaftLog.Term", "uint64 uint64 error", "defer labTerm($0, $1, &$2, &$3)"},
		{"*RaftLog.nextEnts", "[]Entry", `defer labReturnsEntries("nextEnts", &$1)`},
		{"*RaftLog.unstableEntries", "[]Entry", `defer labReturnsEntries("unstableEntries", &$1)`},
	}, returnHooks("newRaft", "newLog", "*Raft.handleSnapshot", "*Raft.addNode", "*Raft.removeNode")),
	tinyStore: returnHooks("*PeerStorage.SaveReadyState", "*PeerStorage.Append", "*PeerStorage.ApplySnapshot", "*peerMsgHandler.ScheduleCompactLog"),
	tinyEngines: {
		{"*WriteBatch.SetMeta", "[]byte Message error", "labStages($1)"},
		{"*WriteBatch.DeleteMeta", "[]byte", "labStages($1)"},
		{"*WriteBatch.SetCF", "string []byte []byte", "labStagesData($1, $2)"},
		{"*WriteBatch.DeleteCF", "string []byte", "labStagesData($1, $2)"},
	},
}

func typeWithoutPackage(e ast.Expr) string {
	if slice, ok := e.(*ast.ArrayType); ok && slice.Len == nil {
		return "[]" + typeWithoutPackage(slice.Elt)
	}
	if pointer, ok := e.(*ast.StarExpr); ok {
		return "*" + typeWithoutPackage(pointer.X)
	}
	return lastName(e)
}

// into returns the text with the call in this function. All line numbers stay, and so does the text before the function.
func (h resultHook) into(text string, file *ast.File, f *ast.FuncDecl) (string, bool) {
	var names, kinds []string
	added := map[token.Pos]string{}
	for _, list := range []*ast.FieldList{f.Recv, f.Type.Params, f.Type.Results} {
		for i := 0; list != nil && i < len(list.List); i++ {
			field, name := list.List[i], "_"
			for _, one := range field.Names {
				names, kinds = append(names, one.Name), append(kinds, typeWithoutPackage(field.Type))
			}
			if len(field.Names) > 0 {
				continue
			}
			if list == f.Type.Results && h.types != "" {
				name = fmt.Sprint("labResult", i)
				if added[field.Pos()] = name + " "; !list.Opening.IsValid() {
					added[field.Pos()], added[field.End()] = "("+name+" ", ")"
				}
			}
			names, kinds = append(names, name), append(kinds, typeWithoutPackage(field.Type))
		}
	}
	call := h.call
	for i, name := range names {
		if name != "_" {
			call = strings.ReplaceAll(call, fmt.Sprint("$", i), name)
		}
	}
	if strings.Contains(call, "$") || h.types != "" && strings.Join(kinds[1:], " ") != h.types {
		return text, false
	}
	added[f.Body.Lbrace+1] = " " + call + ";"
	return withAdditions(text, file, added), true
}

// withAdditions inserts texts at positions of the parsed file.
func withAdditions(text string, file *ast.File, added map[token.Pos]string) string {
	var positions []token.Pos
	for at := range added {
		positions = append(positions, at)
	}
	slices.Sort(positions)
	slices.Reverse(positions)
	for _, at := range positions {
		text = text[:at-file.FileStart] + added[at] + text[at-file.FileStart:]
	}
	return text
}

// addResultHooks returns those that fit.
func (o *overlay) addResultHooks(name string, hooks []resultHook) (added []resultHook) {
	file, err := parser.ParseFile(token.NewFileSet(), name, o.read(name), parser.SkipObjectResolution)
	if err != nil || strings.HasSuffix(name, "_test.go") {
		return nil // the compiler reports the error
	}
	for i := len(file.Decls) - 1; i >= 0; i-- {
		f, isFunction := file.Decls[i].(*ast.FuncDecl)
		if !isFunction || f.Body == nil {
			continue
		}
		function := f.Name.Name
		if f.Recv.NumFields() == 1 {
			function = typeWithoutPackage(f.Recv.List[0].Type) + "." + function
		}
		if k := slices.IndexFunc(hooks, func(h resultHook) bool { return h.function == function }); k >= 0 {
			if text, fits := hooks[k].into(o.read(name), file, f); fits {
				o.texts[name], added = text, append(added, hooks[k])
			}
		}
	}
	return added
}

// watchStorage adds the comparisons of memory, Readys and disks.
func (o *overlay) watchStorage() {
	var added []resultHook
	for dir, hooks := range resultHooks {
		for _, file := range o.goFiles(dir) {
			added = append(added, o.addResultHooks(file, hooks)...)
		}
	}
	const results = "raft/lab_results.go"
	o.put(results, "tinykv/results.go")
	o.texts[o.lab.path(results)] += fmt.Sprintf("\nconst LabSeesReadys = %t\n", len(joined(added, readyHooks...)) == len(added))
	o.put(tinyEngines+"/lab_batch.go", "tinykv/batch.go")
	for _, name := range []string{"fields", "watcher", "flaws", "disk", "memory", "ready", "saved", "region", "data", "answers"} {
		o.put(tinyStore+"/lab_"+name+".go", "tinykv/"+name+".go")
	}
}
