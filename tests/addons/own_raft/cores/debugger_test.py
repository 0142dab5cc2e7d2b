#!/usr/bin/env python3
"""From an event to the student's lines and to a real debugger: debugger_test.py PROGRAM CLASS.

Ends with 77, not checked, if a program that the class needs is missing.
"""

import json
import os
import pty
import select
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

from core_case import CORES
from host import Json

RAFTARIUM = os.path.abspath(sys.argv.pop(1))
GO_PACKAGES = Path("/usr/share/gocode")
# n1 leads term 1 and then term 2, and has restarted in between.
SCENARIO = """nodes 3
network perfect
campaign n1
until leader n1 and converged
crash n1
restart n1
campaign n1
until leader n1
bookmark "elected"
tick 2
cut n1 n2
bookmark "cut"
"""


class Case(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory(prefix="it's my $raft ")
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name).resolve()
        (self.folder / "a.scenario").write_text(SCENARIO)
        self.calls = self.folder / "my n1.calls"

    def raftarium(self, *words: object, code: int = 0) -> str:
        run = subprocess.run([RAFTARIUM, *map(str, words)], cwd=self.folder, capture_output=True, text=True, timeout=120)
        self.assertEqual(run.returncode, code, run.stderr)
        return run.stderr if code else run.stdout

    def python_core(self, name: str = "raft.py") -> str:
        return shlex.join(["python3", "-S", shutil.copy(CORES / name, str(self.folder / "my raft.py"))])

    def way(self, core: str, at: str = "bookmark:elected") -> Json:
        way: Json = json.loads(self.raftarium("core", "calls", "a.scenario", "--core", core, "--at", at, "--out", self.calls, "--json"))
        self.assertIn(str(self.calls), json.loads(way["vs_code"])["configurations"][0]["args"])
        return way

    def debug(self, command: str, prompt: str, *typed: str) -> list[str]:
        """Runs the command in a terminal, and types a line at each prompt. Returns what came before each prompt."""
        child, terminal = pty.fork()
        if child == 0:
            os.chdir(self.folder)
            os.execvpe("sh", ["sh", "-c", command], {**os.environ, "TERM": "dumb", "XDG_CONFIG_HOME": str(self.folder)})
        self.addCleanup(os.close, terminal)
        self.addCleanup(os.waitpid, child, 0)
        self.addCleanup(os.killpg, child, signal.SIGKILL)
        screens = []
        for line in (*typed, "quit"):
            screen, end = b"", time.monotonic() + 120
            while prompt.encode() not in screen:
                self.assertTrue(select.select([terminal], [], [], max(0, end - time.monotonic()))[0], screen)
                try:
                    screen += os.read(terminal, 65536)
                except OSError:
                    self.fail(f"the debugger has ended: {screen!r}")
            screens.append(screen.decode().replace("\r", ""))
            os.write(terminal, line.encode() + b"\n")
        return screens

    def check_it_only_plays(self, core: str) -> None:
        """Without a debugger, the file as an argument and on standard input both give every answer."""
        words, calls = shlex.split(core), self.calls.read_text()
        named = subprocess.run([*words, self.calls], stdin=subprocess.DEVNULL, capture_output=True, text=True, check=True).stdout
        self.assertEqual(subprocess.run(words, input=calls, capture_output=True, text=True, check=True).stdout, named)
        self.assertEqual(named.count("\n"), calls.count("\n"))


class Python(Case):
    def test_pdb_stops_at_the_vote_that_elects(self) -> None:
        core = self.python_core()
        way = self.way(core)
        for command, first in ((way["command"], ()), (shlex.join(["python3", "-m", "pdb", "my raft.py", self.calls.name]), ("continue",))):
            *_, stop, state = self.debug(command, "(Pdb) ", *first, "p self.term, self.role, message['msg_type']")
            self.assertRegex(stop, r"my raft\.py\(\d+\)step\(\)")
            self.assertIn("(2, 'candidate', 6)", state)
        self.check_it_only_plays(core)

    def test_the_skeleton_stops_in_its_start(self) -> None:
        (self.folder / "a.scenario").write_text("nodes 3\ncrash n2\nrestart n2\n")
        core = self.python_core("skeleton.py")
        stop, node = self.debug(self.way(core, "end")["command"], "(Pdb) ", "p 'node', start['id']")
        self.assertIn("__init__()", stop)
        self.assertIn("('node', 2)", node)
        self.check_it_only_plays(core)

    def test_the_calls_begin_with_the_latest_start(self) -> None:
        self.raftarium("run", "a.scenario", "--core", self.python_core(), "--record", "a.raftrec")
        (self.folder / "my raft.py").unlink()  # a recording starts no program
        self.assertIn("To stop there in pdb", self.raftarium("core", "calls", "a.raftrec", "--at", "bookmark:elected"))
        calls = [json.loads(line) for line in (self.folder / "n1.calls").read_text().splitlines()]
        self.assertEqual((calls[0]["call"], calls[0]["hard_state"]["term"]), ("start", 1))
        self.assertEqual([call["call"] for call in calls if "stop" in call], ["step"])
        self.assertIs(calls[-1]["stop"], True)

        for says, words in {"makes no call": ("--at", "bookmark:cut"), "n1 n2 n3; choose one with --node": ("--at", "event:0"),
                            "not that of n3": ("--at", "bookmark:elected", "--node", "n3"), "would overwrite": ("--out", "a.raftrec")}.items():
            self.assertIn(says, self.raftarium("core", "calls", "a.raftrec", *words, code=1))
        self.assertIn("n2.calls has 1 call ", self.raftarium("core", "calls", "a.raftrec", "--at", "event:0", "--node", "n2"))
        self.assertIn("built-in core", self.raftarium("core", "calls", "a.scenario", code=1))

    def test_explain_prints_the_lines_and_stores_none(self) -> None:
        core = self.python_core()
        self.raftarium("run", "a.scenario", "--core", core, "--record", "a.raftrec")
        recorded = (self.folder / "a.raftrec").read_bytes()
        explain = ("explain", "a.raftrec", "--at", "bookmark:elected", "--source", ".")
        self.assertIn("Add --core CMD", self.raftarium(*explain))
        self.assertRegex(self.raftarium(*explain, "--core", core), r"\n> +\d+ +self\.become_leader\(\)")
        source = json.loads(self.raftarium(*explain, "--core", core, "--json"))["source"]
        text = (self.folder / source["file"]).read_text().splitlines()
        ran = {function["name"]: [text[line - 1].strip() for line in function["ran"]] for function in source["functions"]}
        self.assertIn('self.role = "leader"', ran["become_leader"])
        self.assertNotIn('self.role = "follower"', ran["count_vote"])
        self.assertEqual(source["text"], "The lit lines ran in this event")
        (self.folder / source["file"]).write_text("\n".join(["# An edit that changes no answer.", *text]))
        self.assertIn("Edited since the run", self.raftarium(*explain, "--core", core))
        self.assertEqual((self.folder / "a.raftrec").read_bytes(), recorded)
        self.raftarium("export", "a.raftrec", "--json", "a.json")
        self.assertNotIn("become_leader", (self.folder / "a.json").read_text())
        self.assertIn("--source", self.raftarium("explain", "a.raftrec", "--source", "missing", code=1))

    def test_a_launcher_gets_no_debugger_and_its_command_plays(self) -> None:
        (self.folder / "a.scenario").write_text("nodes 1\ncampaign n1\n")
        (self.folder / "my core").write_text("#!/bin/sh\nwhile read -r call; do echo {}; done\n")
        (self.folder / "my core").chmod(0o755)
        (self.folder / "old.py").write_text("import sys\nfor call in sys.stdin: print({}, flush=True)\n")
        for core in ("sh 'my core'", "/bin/sh 'my core'", "'./my core'", "sh 'my core' a.py", "env A=b './my core'", "python3 -S old.py"):
            words = ("core", "calls", "a.scenario", "--core", core, "--out", self.calls)
            way = json.loads(self.raftarium(*words, "--json"))
            self.assertEqual((way["debugger"], way["vs_code"]), (None, None), core)
            self.assertIn(f"To play them, run:\n  {way['command']}\n", self.raftarium(*words))
            played = subprocess.check_output(["sh", "-c", way["command"]], cwd=self.folder, stdin=subprocess.DEVNULL, text=True)
            self.assertEqual(played, "{}\n{}\n")


class Delve(Case):
    def test_it_stops_in_etcds_raft_at_the_vote_that_elects(self) -> None:
        program = self.folder / "my etcd"
        subprocess.run(["go", "build", "-o", program, CORES / "etcd.go"], check=True,
                       env={**os.environ, "GOPATH": str(GO_PACKAGES), "GO111MODULE": "off"})
        core = shlex.quote(str(program))
        stop, term, role = self.debug(self.way(core)["command"], "(dlv) ", "print r.Term", "print r.state")
        # A newer Delve prints the breakpoint's number.
        self.assertRegex(stop, r"> (\[Breakpoint \d+\] )?go\.etcd\.io/etcd/raft\.\(\*raft\)\.Step\(\)")
        self.assertIn("\n2\n", term)
        self.assertIn("StateCandidate", role)
        self.check_it_only_plays(core)
        listing = self.raftarium("explain", "a.scenario", "--core", core, "--at", "bookmark:elected", "--source", GO_PACKAGES)
        self.assertRegex(listing, r"\n> +\d+ .*became leader at term.*\[it printed here\]")

    def test_it_stops_in_a_solution_of_tinykv_and_a_panic_names_its_line(self) -> None:
        stand_in = Path(__file__).with_name("tinykv")
        for source, package in ((stand_in / "raft.go", "raft"), (stand_in / "eraftpb.go", "proto/pkg/eraftpb"), (CORES / "tinykv.go", "core")):
            (self.folder / package).mkdir(parents=True)
            shutil.copy(source, self.folder / package)
        (self.folder / "go.mod").write_text("module github.com/pingcap-incubator/tinykv\n\ngo 1.13\n")
        solution = self.folder / "raft/raft.go"
        text = solution.read_text().replace("func (*RawNode) Tick()                                 {}", "func (n *RawNode) Tick() { n.Raft.tick() }")
        ticks = '\nfunc (r *Raft) tick() {\n\tif r.Term++; r.Term > 3 {\n\t\tpanic("too late")\n\t}\n}\n'
        build = ["go", "build", "-gcflags=./...=-N -l", "-o", "core/core", "./core"]
        environment = {**os.environ, "GO111MODULE": "on", "CGO_ENABLED": "0"}
        solution.write_text(text + ticks)
        subprocess.run(build, cwd=self.folder, env=environment, check=True)
        (self.folder / "a.scenario").write_text("nodes 1\nuntil halted n1\n")
        subprocess.run([RAFTARIUM, "run", "a.scenario", "--core", "core/core", "--record", "a.raftrec"], cwd=self.folder, capture_output=True)

        way = json.loads(self.raftarium("core", "calls", "a.raftrec", "--json"))
        stop, _, term = self.debug(way["command"], "(dlv) ", "next", "print r.Term")
        self.assertIn("tinykv/raft.(*Raft).tick() ", stop.rpartition("\n> ")[2])
        self.assertIn("\n3\n", term)

        explain = ("explain", "a.raftrec", "--core", "core/core", "--source", ".")
        failed = r'\n> +\d+ +panic\("too late"\)  \[it failed here\]'
        self.assertRegex(self.raftarium(*explain), failed)
        solution.write_text(text + "\n// The recording names an older line.\n" + ticks)
        self.assertIn("Build it again", self.raftarium(*explain))
        subprocess.run(build, cwd=self.folder, env=environment, check=True)
        self.assertRegex(self.raftarium(*explain), failed)


class Gdb(Case):
    def test_the_lines_of_the_manual(self) -> None:
        manual = (CORES.parents[1] / "docs/own-core.md").read_text()
        stop_here, check = manual.partition("```c\n")[2].partition("```")[0].splitlines()
        (self.folder / "core.c").write_text(f"""#include <stdio.h>\n#include <string.h>\n{stop_here}\nint term;
            int main(void) {{ char line[9999]; while (fgets(line, sizeof line, stdin)) {{\n{check}
            term += strstr(line, "campaign") != 0; puts("{{}}"); fflush(stdout); }} }}""")
        subprocess.run(["gcc", "-g", "-o", "my core", "core.c"], cwd=self.folder, check=True)
        (self.folder / "a.scenario").write_text("nodes 1\ncampaign n1\ncampaign n1\ncampaign n1\n")
        stop, term = self.debug(self.way("'./my core'", "end")["command"], "(gdb) ", "print term")
        self.assertIn("stop_here ()", stop)
        self.assertIn("$1 = 2", term)


if __name__ == "__main__":
    needs = {"Delve": {"go": "golang-go", "dlv": "delve"}, "Gdb": {"gdb": "gdb", "gcc": "gcc"}}.get(sys.argv[-1], {})
    missing = [package for program, package in needs.items() if not shutil.which(program)]
    if sys.argv[-1] == "Delve" and not (GO_PACKAGES / "src/go.etcd.io/etcd/raft").is_dir():
        missing.append("golang-etcd-server-dev")
    if missing:
        print("not checked: install", " ".join(missing))
        sys.exit(77)
    unittest.main()
