"""Provides what a mark `needs …` names: a program, or a stand-in for something that the reader brings."""

import shlex
import shutil
import subprocess
from pathlib import Path

from page import ROOT
from terminal import Terminal

LABS = ROOT / "lab/testdata"
# For each need, the folders to copy, and their names in the reader's folder.
STAND_INS = {
    "lab": {".": LABS / "minilab"},
    "tinykv": {".": LABS / "minikv"},
    "hand-ins": {"hand-ins/ana/src": LABS / "minilab"},
    "course": {"course/src": LABS / "minilab"},
}


def copy_source(folder: Path) -> None:
    for name in subprocess.check_output(["git", "ls-files", "-z"], cwd=ROOT, text=True).split("\0")[:-1]:
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(ROOT / name, folder / name, follow_symlinks=False)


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
            if name == "source":
                copy_source(folder)
            for place, source in STAND_INS.get(name, {}).items():
                shutil.copytree(source, folder / place, dirs_exist_ok=True)
        return True
