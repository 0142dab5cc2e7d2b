"""Provides what a mark `needs …` names: a program, or a stand-in for something that the reader brings."""

import shlex
import shutil
import subprocess
from pathlib import Path

from page import ROOT
from terminal import Terminal

LABS = ROOT / "app/addons/own_raft/lab/testdata"
TINYKV = ROOT / "tests/addons/own_raft/cores/tinykv"
# For each need, what to copy, and their names in the reader's folder.
STAND_INS = {
    "lab": {".": LABS / "minilab"},
    "tinykv": {".": LABS / "minikv"},
    "tinykv-raft": {"go.mod": TINYKV / "go.mod", "raft/raft.go": TINYKV / "raft.go", "proto/pkg/eraftpb/eraftpb.go": TINYKV / "eraftpb.go"},
    "my_raft.py": {"my_raft.py": ROOT / "assets/cores/raft.py"},
    "handed-in": {"handed-in/ana.json": ROOT / "tests/commands/answers.json"},
    "hand-ins": {"hand-ins/ana/src": LABS / "minilab"},
    "course": {"course/src": LABS / "minilab"},
}


def copy(source: Path, target: Path) -> None:
    target.parent.mkdir(parents=True, exist_ok=True)
    if source.is_dir():
        shutil.copytree(source, target, dirs_exist_ok=True)
    else:
        shutil.copy(source, target, follow_symlinks=False)


def source_files() -> dict[str, Path]:
    return {name: ROOT / name for name in subprocess.check_output(["git", "ls-files", "-z"], cwd=ROOT, text=True).split("\0")[:-1]}


class Needs:
    def __init__(self, terminal: Terminal, prefix: Path) -> None:
        self.terminal, self.prefix = terminal, prefix
        self.provided: set[str] = set()

    def provide(self, need: str) -> bool:
        """Returns false if this machine lacks it. `lab with MISTAKE` switches on one of the stand-in's mistakes."""
        name, _, mistake = need.partition(" with ")
        if name == "web":
            return (self.prefix / "share/raftarium/raftarium.html").exists()
        if name not in (*STAND_INS, "source"):
            return bool(shutil.which(name))
        self.terminal.run(f"export MISTAKE={shlex.quote(mistake)}")
        if name not in self.provided:
            self.provided.add(name)
            folder = self.terminal.current_folder()
            for place, source in (source_files() if name == "source" else STAND_INS[name]).items():
                copy(source, folder / place)
        return True
