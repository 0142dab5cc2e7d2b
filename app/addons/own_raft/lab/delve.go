package main

// Plays one seed under Delve, in the terminal or for an editor.

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"time"
)

// delveArguments writes Delve's script, if it needs one. The run prints into its file 5.
func (p *player) delveArguments(listen string) ([]string, error) {
	// Delve refuses any Go but the three that it was tested with, although it works with more.
	args := []string{"exec", p.program, "--check-go-version=false", "-r", "stdin:" + os.DevNull, "-r", "stdout:/dev/fd/5", "-r", "stderr:/dev/fd/5"}
	if listen != "" {
		// Editors let the program run when they attach, so it must not have reached its stop by then.
		return append(args, "--headless", "--api-version=2", "--listen", listen), nil
	}
	script := filepath.Join(p.work, "delve-script")
	return append(args, "--allow-non-terminal-interactive", "--init", script), os.WriteFile(script, []byte("continue\n"), 0o600)
}

func explainDelve(listen string, out *console) {
	if listen == "" {
		out.line("Type n for the next line, s to step into a function, p NAME to print, c to go on, and q to quit. The clock waits for you.")
		return
	}
	out.line("Attach to the address below, and the run goes to that stop. The clock waits for you.")
	printDetail(out, "VS Code", `a configuration with "type": "go", "request": "attach", "mode": "remote", and this "host" and "port"`)
	printDetail(out, "GoLand", "a configuration Go Remote")
	printDetail(out, "a terminal", "dlv connect ADDRESS, and then c")
}

// playInDelve returns the run's prints and records when Delve has ended. Nobody watches the clock, since it stands still in each pause.
func (p *player) playInDelve(ctx context.Context, delve string, at stop, listen string, out *console) (r result, err error) {
	r.seed = p.seed
	args, err := p.delveArguments(listen)
	if err != nil {
		return r, err
	}
	dir, records, remove, err := p.newRunFiles()
	if err != nil {
		return r, err
	}
	defer remove()
	beats, noBeats := os.OpenFile(os.DevNull, os.O_WRONLY, 0)
	prints, printEnd, err := os.Pipe()
	if err = errors.Join(noBeats, err); err != nil {
		return r, err
	}
	defer beats.Close()
	defer prints.Close()
	cmd := exec.CommandContext(ctx, delve, append(append(args, "--"), p.testArguments()...)...)
	cmd.Dir, cmd.Env = dir, append(p.environment(p.seed, detailed, dir), "LAB_STOP="+at.String())
	cmd.Stdout, cmd.Stderr, cmd.ExtraFiles = os.Stdout, os.Stderr, []*os.File{beats, records, printEnd}
	cmd.Cancel, cmd.WaitDelay = func() error { return cmd.Process.Signal(os.Interrupt) }, 2*time.Second
	if explainDelve(listen, out); listen == "" {
		// In Delve, Ctrl+C only pauses the run.
		signal.Reset(os.Interrupt)
		signal.Notify(make(chan os.Signal, 1), os.Interrupt)
		cmd.Stdin = os.Stdin
	}
	err = cmd.Start()
	if printEnd.Close(); err != nil {
		return r, fmt.Errorf("%s cannot be started: %w", delve, err)
	}
	output, copied := tail{}, make(chan struct{})
	go func() {
		defer close(copied)
		_, _ = io.Copy(io.MultiWriter(&output, &printReader{each: func(line printed) { p.printLine(out, line) }}), prints)
	}()
	err = cmd.Wait()
	_ = prints.SetReadDeadline(time.Now().Add(time.Second)) // an editor may have left the run going
	if <-copied; err != nil {
		return r, errors.New("Delve has failed, for the reason above. If it is older than your Go, get the newest: " + getDelve)
	}
	r.prints = splitPrints(output.kept)
	r.records, err = readRecords(records.Name())
	return r, err
}

const getDelve = "go install github.com/go-delve/delve/cmd/dlv@latest"
