package main

// The changes to a folder of TinyKV, as the compiler sees it. Students edit the course's files, so
// these changes find functions by their names, and replace no file.

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

const (
	tinyTests  = "kv/test_raftstore"
	tinyStore  = "kv/raftstore"
	badgerDir  = "lab_badger"
	realBadger = `"github.com/Connor1996/badger`
)

var (
	tinyDefault = regexp.MustCompile(`2[BC]$`)
	splitTest   = regexp.MustCompile(`Split`)
	moduleLine  = regexp.MustCompile(`(?m)^module\s+"?([^\s"]+)`)
)

func describeTinyKV(dir string) (*folder, error) {
	text, _ := os.ReadFile(filepath.Join(dir, "go.mod"))
	module := moduleLine.FindSubmatch(text)
	if module == nil {
		return nil, fmt.Errorf("%s is missing or names no module; restore the course's version", filepath.Join(dir, "go.mod"))
	}
	return &folder{src: dir, raft: "raft", prefix: string(module[1]), hasModule: true, tiny: true}, nil
}

func isTinyStudents(name string) bool {
	course := []string{"bootstrap.go", "node.go", "raft_worker.go", "raftstore.go", "router.go", "store_worker.go", "ticker.go"}
	dir, base := path.Dir(name), path.Base(name)
	return (dir == "raft" || dir == tinyStore && !slices.Contains(course, base)) && !strings.HasSuffix(base, "_test.go") && !strings.HasPrefix(base, "lab_")
}

// A hook changes the first line of a method, so all line numbers stay. In `by`, ${r} is the receiver,
// ${a} the first parameter, and ${head} the text before the method's name.
type hook struct{ dir, receiver, method, by string }

var tinyHooks = []hook{
	{tinyTests, "MockTransport", "Send", "${head}labSend${rest}"},
	{tinyTests, "NodeSimulator", "CallCommandOnStore", "${head}labCallCommandOnStore${rest}"},
	{tinyTests, "NodeSimulator", "RunStore", "$0 labStarts();"},
	{tinyTests, "NodeSimulator", "StopStore", "$0 defer labStopped(${a});"},
	{tinyTests, "NodeSimulator", "AddFilter", "$0 defer labFilters(${a});"},
	{tinyTests, "NodeSimulator", "ClearFilters", "$0 defer labFilters(nil);"},
	{tinyTests, "Cluster", "Shutdown", "$0 labShutsDown();"},
	{tinyStore, "peerMsgHandler", "HandleMsg", "$0 defer labTurnEnds(labHandles(${r}, &${a}), labTurnBegins(${r}, &${a}));"},
	{tinyStore, "peerMsgHandler", "HandleRaftReady", "$0 defer labTurnEnds(labHandles(${r}, nil), labTurnBegins(${r}, nil));"},
	{tinyStore + "/message", "Callback", "Done", "$0 labAnswers(${r}, ${a});"},
}

func (o *overlay) goFiles(dir string) (files []string) {
	entries, _ := os.ReadDir(o.lab.path(dir))
	for _, entry := range entries {
		if strings.HasSuffix(entry.Name(), ".go") {
			files = append(files, filepath.Join(o.lab.path(dir), entry.Name()))
		}
	}
	return files
}

func (o *overlay) addHook(h hook) error {
	header := regexp.MustCompile(`(?m)^(?P<head>func \((?P<r>\w+) \*` + h.receiver + `\) )` + h.method + `(?P<rest>\(\s*(?P<a>\w*)[^{]*\{)`)
	found := false
	for _, file := range o.goFiles(h.dir) {
		if text := o.read(file); header.MatchString(text) {
			o.texts[file], found = header.ReplaceAllString(text, h.by), true
		}
	}
	if !found {
		return fmt.Errorf("%s has no method %s of %s; restore the course's name", h.dir, h.method, h.receiver)
	}
	return nil
}

// replaceBadger changes the imports and leaves go.mod alone, so Go needs no other versions of any package.
func (o *overlay) replaceBadger() {
	standIn := `"` + o.lab.prefix + "/" + badgerDir
	for _, dir := range o.lab.packages() {
		for _, file := range o.goFiles(dir) {
			if text := o.read(file); strings.Contains(text, realBadger) {
				o.texts[file] = strings.ReplaceAll(text, realBadger, standIn)
			}
		}
	}
	for _, name := range []string{"db", "tree", "watch"} {
		o.put(badgerDir+"/"+name+".go", "badger/"+name+".go")
	}
	o.put(badgerDir+"/table/table.go", "table/table.go")
	o.put(badgerDir+"/y/y.go", "y/y.go")
}

func (o *overlay) hookTinyKV() error {
	for _, h := range tinyHooks {
		if err := o.addHook(h); err != nil {
			return err
		}
	}
	o.replaceBadger()
	o.watchStorage()
	o.put(tapeDir+"/costs.go", "tape/costs.go")
	o.put(tinyTests+"/lab_harness.go", "tinykv/harness.go")
	o.put(tinyStore+"/lab_store.go", "tinykv/store.go")
	o.put(tinyStore+"/message/lab_callback.go", "tinykv/callback.go")
	o.put(tapeDir+"/trail.go", "tape/trail.go")
	o.put(o.lab.raft+"/lab_made.go", "tinykv/made.go")
	o.put(tinyStore+"/lab_turns.go", "tinykv/turns.go")
	o.put(tinyStore+"/lab_values.go", "tinykv/values.go")
	for _, dir := range []string{"raft", tinyStore, tinyStore + "/message", tinyTests, tinyEngines} {
		o.avoidNamesIn(dir)
	}
	return nil
}
