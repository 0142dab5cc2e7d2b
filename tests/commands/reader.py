"""Follows a page as its reader would, and notes what became of each command."""

import contextlib
import os
import re
import signal
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path
from typing import Iterator

from needs import Needs
from options import Options
from page import ROOT, Command, File, WrongPage, is_printed, steps_of
from terminal import Terminal, has_own_network

sys.path.append(str(ROOT / "tests/ui_smoke"))
from window import Display  # noqa: E402

# These reach another host or change the system. Our scripts install the packages that they miss.
NEVER = re.compile(r"(?<![\w.-])(sudo|apt|apt-get|dnf|brew|winget|pip3?|npm|npx|ssh|scp|rsync|curl|wget|sbatch|docker|systemctl|"
                   r"git (clone|fetch|pull|push)|go (get|install)|scripts/\S+)(?!\S)|--room\W+http")
PASSED, FAILED, NIGHT, NOT_RUN, FORM = "passed", "FAILED", "left to the night", "not run", "only named"
SKIPPED = "skipped"  # the page wants it to run, but this machine cannot run it


@dataclass
class Reader:
    prefix: Path
    options: Options
    environment: dict[str, str]
    night: bool

    def follow(self, name: str, text: str) -> Iterator[tuple[str, str]]:
        """Yields each command's verdict and report."""
        try:
            steps = steps_of(text, self.options.names)
        except WrongPage as wrong:
            yield FAILED, f"{name}:{wrong}"
            return
        with tempfile.TemporaryDirectory(prefix="raftarium-page-", ignore_cleanup_errors=True) as scratch:
            terminal = Terminal(Path(scratch), self.prefix, self.environment)
            needs = Needs(terminal, self.prefix)
            for step in steps:
                if isinstance(step, File):
                    (terminal.current_folder() / step.name).write_text(step.text, encoding="utf-8")
                    continue
                verdict, remark = self.without_running(step) or self.run(step, terminal, needs)
                yield verdict, f"{name}:{step.line}: {without_comment(step.text)}" + (f"  [{remark}]" if remark else "")

    def without_running(self, command: Command) -> tuple[str, str] | None:
        """The verdict, or None if the command is to run."""
        if not command.whole:
            verdict = FORM, ""
        elif command.why_not_run:
            verdict = NOT_RUN, command.why_not_run
        elif NEVER.search(without_comment(command.text)):
            verdict = FAILED, "it may reach another host or change this system: mark it as not run"
        elif (command.slow or command.needs) and not self.night:
            verdict = NIGHT, ", ".join(command.needs) or "slow"
        elif re.search(r"--(listen|room)[ =](?!127\.0\.0\.1:)", command.text) and not has_own_network():
            verdict = SKIPPED, "this machine allows no network of its own, and a test listens only on loopback"
        else:
            return None
        problem = self.options.problem_of(command.text)
        return (FAILED, problem) if problem else verdict

    def run(self, command: Command, terminal: Terminal, needs: Needs) -> tuple[str, str]:
        if missing := [need for need in command.needs if not needs.provide(need)]:
            return FAILED, f"this machine lacks {', '.join(missing)}"
        before = children_cpu_seconds()
        outcome = terminal.run(command.text)
        if outcome.exit != command.exit:
            return FAILED, f"it exits with {outcome.exit}, not {command.exit}:\n{outcome.printed[-2000:]}"
        for shown in command.outputs:
            if not is_printed(shown, outcome.printed):
                return FAILED, f"the page shows:\n{shown}\nbut it prints:\n{outcome.printed[:6000]}"
        remarks = [f"{children_cpu_seconds() - before:.1f} s of CPU", outcome.opened, "output compared" if command.outputs else ""]
        return PASSED, ", ".join(filter(None, remarks))


def without_comment(command: str) -> str:
    return re.sub(r" +# [^'\"\n]*$|  +# .*", "", command)


def children_cpu_seconds() -> float:
    return os.times().children_user + os.times().children_system


@contextlib.contextmanager
def new_reader(build: Path | None, prefix: Path | None, night: bool = False) -> Iterator[Reader]:
    """Installs the program from `build`, unless it is already installed in `prefix`."""
    # A shell's background job ignores Ctrl+C, and the commands would inherit that.
    signal.signal(signal.SIGINT, signal.default_int_handler)
    with tempfile.TemporaryDirectory(prefix="raftarium-installed-") as scratch, Display(1280, 800) as display:
        if not prefix:
            prefix = Path(scratch) / "prefix"
            subprocess.run(["cmake", "--install", str(build), "--component", "Unspecified", "--prefix", prefix],
                           stdout=subprocess.DEVNULL, check=True)
        # Go would otherwise compile its library in each page's home again.
        go_cache = os.environ.get("GOCACHE", f"{scratch}/go")
        yield Reader(prefix.resolve(), Options(prefix), {"DISPLAY": display.name, "GOCACHE": go_cache}, night)
