package main

// Builds the student's Raft as a core: a program that Raftarium starts for each node.

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
)

const coreDir = "lab_core"

func parseCoreOptions(args []string, messages io.Writer) (program string, err error) {
	flags := newFlags("core", messages)
	flags.StringVar(&program, "o", "my-raft", "write the program to this `file`")
	flags.Bool("debug", false, "changes nothing: Delve can stop in every core")
	if err := flags.Parse(args); err != nil {
		return "", err
	}
	if flags.NArg() > 0 {
		return "", fmt.Errorf("%q is not an option; to name the program, write -o %s", flags.Arg(0), flags.Arg(0))
	}
	return program, nil
}

func (o *overlay) addCore() error {
	if o.lab.tiny {
		return errors.New("TinyKV's package raft becomes a core in another way; `raftarium example tinykv.go` writes the file that explains it")
	}
	// The Go playground puts a header before each write to standard output or standard error.
	if err := o.patchLibraryWith(patch{"runtime/time_fake.go", []string{"if !(fd == 1 || fd == 2) {"}, "if true {"}); err != nil {
		return err
	}
	o.put("labrpc/lab_relay.go", "labrpc/relay.go")
	for _, name := range []string{"protocol", "server", "places", "lines", "storage", "network", "ready"} {
		o.put(coreDir+"/"+name+".go", "core/"+name+".go")
	}
	o.texts[o.lab.path(coreDir+"/names.go")] = insideFile("../names.go")
	return o.save()
}

func (o *overlay) buildCore(ctx context.Context, program string) error {
	if err := o.addCore(); err != nil {
		return err
	}
	args := append(o.buildFlags(o.lab.raft), "-buildvcs=false", "-o", program, "./"+coreDir)
	if output, err := o.goCommand(ctx, "build", args...).CombinedOutput(); err != nil {
		return o.buildError(o.lab.raft, output)
	}
	return nil
}

func buildCore(ctx context.Context, args []string, out *console) error {
	program, err := parseCoreOptions(args, os.Stderr)
	if err != nil {
		return err
	}
	path, err := filepath.Abs(program)
	if err != nil {
		return err
	}
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		return fmt.Errorf("%s is a folder; name a file with -o", program)
	}
	o, err := prepare(forDelve)
	if err != nil {
		return err
	}
	defer os.RemoveAll(o.work)
	out.progress("building %s (the first build takes up to a minute)", o.lab.raft)
	if err := o.buildCore(ctx, path); err != nil {
		return err
	}
	if !strings.Contains(program, "/") {
		program = "./" + program
	}
	command := shellWord(shellWord(program)) // Raftarium splits the command into words once more
	out.line("Built %s. Raftarium calls server 0 \"n1\".", program)
	printDetail(out, "test it", "raftarium core check --lab "+command)
	printDetail(out, "break it by hand", "raftarium --core "+command)
	printDetail(out, "break it by seeds", "raftarium fuzz --seeds 1..20 --core "+command)
	return nil
}
