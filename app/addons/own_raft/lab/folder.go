package main

import (
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// A folder is the student's copy of the labs.
type folder struct {
	src       string // holds labrpc
	raft      string // "raft", or "raft1" since 2025
	prefix    string // an import of labrpc is prefix + "/labrpc"
	hasModule bool   // the labs of 2020 have no go.mod
	processes bool   // since 2026 each server is a process
	tiny      bool   // it is TinyKV's lab; then src holds go.mod, and prefix is its module
	sites     []site // the overlay fills these in
}

func exists(parts ...string) bool {
	_, err := os.Stat(filepath.Join(parts...))
	return err == nil
}

// folderAt looks in one folder, and in src below it. It returns nil if the labs are not there.
func folderAt(dir string) (*folder, error) {
	for _, src := range []string{dir, filepath.Join(dir, "src")} {
		for _, raft := range []string{"raft1", "raft"} {
			if exists(src, "labrpc") && exists(src, raft) {
				return describeFolder(src, raft)
			}
		}
	}
	if exists(dir, tinyTests) && exists(dir, "raft") {
		return describeTinyKV(dir)
	}
	return nil, nil
}

// findFolder looks in the current folder, and in the folders above.
func findFolder() (*folder, error) {
	here, err := os.Getwd()
	if err == nil {
		here, err = filepath.EvalSymlinks(here)
	}
	if err != nil {
		return nil, err
	}
	for dir := here; ; dir = filepath.Dir(dir) {
		if lab, err := folderAt(dir); lab != nil || err != nil {
			return lab, err
		}
		if dir == filepath.Dir(dir) {
			return nil, errors.New("start this in the folder of your labs, which holds labrpc and raft or raft1, or TinyKV's raft and kv")
		}
	}
}

func describeFolder(src, raft string) (*folder, error) {
	lab := &folder{src: src, raft: raft, processes: exists(src, "tester1", "daemonclnt.go")}
	for dir := src; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		lab.hasModule = lab.hasModule || exists(dir, "go.mod")
	}
	_, files := lab.parse(raft)
	for _, file := range files {
		for _, spec := range file.Imports {
			path, _ := strconv.Unquote(spec.Path.Value)
			if prefix, found := strings.CutSuffix("/"+path, "/labrpc"); found {
				lab.prefix = strings.TrimPrefix(prefix, "/")
			}
		}
	}
	if lab.prefix == "" || lab.prefix == ".." {
		// Modules allow neither "../labrpc" nor "labrpc", so the overlay rewrites such imports.
		lab.prefix, lab.hasModule = suppliedModule, false
	}
	return lab, nil
}

const suppliedModule = "lab"

func (lab *folder) path(name string) string { return filepath.Join(lab.src, name) }

// short returns a file's path from src on, and whether the file is in the folder at all.
func (lab *folder) short(file string) (string, bool) {
	return strings.CutPrefix(file, lab.src+string(filepath.Separator))
}

// isStudents reports whether the student wrote this file, as far as its name tells.
func (lab *folder) isStudents(file string) bool {
	name, inside := lab.short(file)
	if lab.tiny {
		return inside && isTinyStudents(name)
	}
	top, _, _ := strings.Cut(name, "/")
	base := filepath.Base(name)
	course := slices.Contains([]string{"labrpc", "labgob", "tester1", "kvtest1", "porcupine", "models", "models1"}, top) ||
		slices.Contains([]string{"config.go", "persister.go", "test.go"}, base) ||
		slices.Contains([]string{"raft1/server.go", "raft1/proxy.go"}, name)
	return inside && !course && !strings.HasSuffix(base, "_test.go")
}

// parse reads the Go files of one package. It returns as much as it can of a file with errors,
// because the compiler reports those better.
func (lab *folder) parse(dir string) (*token.FileSet, []*ast.File) {
	set := token.NewFileSet()
	return set, lab.parseInto(set, dir)
}

func (lab *folder) parseInto(set *token.FileSet, dir string) (files []*ast.File) {
	entries, _ := os.ReadDir(lab.path(dir))
	for _, entry := range entries {
		if name := entry.Name(); strings.HasSuffix(name, ".go") && name[0] != '.' && name[0] != '_' {
			if file, _ := parser.ParseFile(set, filepath.Join(lab.src, dir, name), nil, 0); file != nil {
				files = append(files, file)
			}
		}
	}
	return files
}

// ownDirs returns the packages in which the student has written Raft.
func (lab *folder) ownDirs() []string {
	if lab.tiny {
		return []string{lab.raft, tinyStore}
	}
	return []string{lab.raft}
}

// packages returns all folders below src.
func (lab *folder) packages() (dirs []string) {
	_ = filepath.WalkDir(lab.src, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.IsDir() || path == lab.src {
			return nil
		}
		if name := entry.Name(); name[0] == '.' || name[0] == '_' || name == "vendor" || name == "testdata" {
			return filepath.SkipDir
		}
		dir, _ := lab.short(path)
		dirs = append(dirs, dir)
		return nil
	})
	return dirs
}

// A suite is a package and the tests in it that the user chose.
type suite struct {
	dir   string
	tests []string
}

var replicatedLab = regexp.MustCompile(`^(raft|kvraft|kvsrv|shardkv|shardmaster|shardctrler)1?(/|$)`)

// suites finds the tests that match. Without a pattern it takes the whole Raft lab.
func (lab *folder) suites(pattern *regexp.Regexp) (suites []suite, err error) {
	whole, hint := lab.raft, "the parts of the Raft lab are called 3A to 3D, or 2A to 2D before 2024"
	if lab.tiny {
		whole, hint = tinyTests, "lab.go plays the parts 2B, 2C and 3B"
		if pattern == nil {
			pattern = tinyDefault
		}
	}
	for _, dir := range lab.packages() {
		if dir != whole && (lab.tiny || pattern == nil || !replicatedLab.MatchString(dir)) {
			continue
		}
		s := suite{dir: dir}
		set, files := lab.parse(dir)
		for _, file := range files {
			for _, declaration := range file.Decls {
				f, ok := declaration.(*ast.FuncDecl)
				if !ok || f.Recv != nil || !strings.HasSuffix(set.Position(f.Pos()).Filename, "_test.go") {
					continue
				}
				if name := f.Name.Name; strings.HasPrefix(name, "Test") && name != "TestMain" && (pattern == nil || pattern.MatchString(name)) {
					s.tests = append(s.tests, name)
				}
			}
		}
		if len(s.tests) > 0 {
			suites = append(suites, s)
		}
	}
	if len(suites) == 0 && pattern == nil {
		return nil, fmt.Errorf("%s has no tests", lab.path(lab.raft))
	}
	if len(suites) == 0 {
		return nil, fmt.Errorf("no test in %s matches %q; %s", lab.src, pattern, hint)
	}
	return suites, nil
}
