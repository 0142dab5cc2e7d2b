"""Finds a row of `core check` that fails for a mutant, with as little work as possible.

A row makes the same calls in every run. So it can only fail if the mutant answers one of the correct core's calls differently,
and that is cheap to try."""

import io
import json
import signal
import sys
import tempfile
import time
from collections import Counter, defaultdict
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from forked import FILE_NAME, ForkServer, Main, load, play
from mutations import Mutant

PATIENCE = 10  # the seconds for which Raftarium waits for an answer
FAILED, NO_ANSWER, OUT_OF_TIME = 4, 2, -signal.SIGKILL


class _Expected:
    """A core's standard output. It raises an error at the first text that differs."""

    def __init__(self, text: str) -> None:
        self.read = io.StringIO(text).read

    def write(self, text: str) -> None:
        if self.read(len(text)) != text:
            raise ValueError("another answer")

    def flush(self) -> None:
        pass


class Life:
    """One process of the correct core: its calls, its answers, and the lines that ran."""

    def __init__(self, main: Main, calls: list[str]) -> None:
        self.calls = calls
        self.lines: set[int] = set()
        answers = io.StringIO()
        sys.settrace(self._note)
        try:
            play(main, calls, answers)
        finally:
            sys.settrace(None)
        self.answers = answers.getvalue()

    def _note(self, frame: Any, *_: object) -> Any:
        if frame.f_code.co_filename != FILE_NAME:
            return None
        self.lines.add(frame.f_lineno)
        return self._note

    def differs(self, mutant: Mutant, main: Main) -> bool:
        if self.lines.isdisjoint(mutant.lines):
            return False
        try:
            play(main, self.calls, _Expected(self.answers))
        except Exception:
            return True
        return False


@dataclass
class Row:
    name: str
    lives: list[Life]

    @property
    def calls(self) -> int:
        return sum(len(life.calls) for life in self.lives)


class Trial:
    def __init__(self, server: ForkServer, source: str, options: list[str]) -> None:
        self.server = server
        self.options = options
        self.correct = load(source)
        self.catches: dict[str, Counter[str]] = defaultdict(Counter)  # by function, then by row

    def row_names(self) -> list[str]:
        return [line["name"] for line in map(json.loads, self._check_correct([]).splitlines()) if "name" in line]

    def record(self, name: str) -> Row:
        with tempfile.TemporaryDirectory() as folder:
            self._check_correct(["--only", name], Path(folder))
            texts = dict.fromkeys(path.read_text() for path in sorted(Path(folder).iterdir()))
        return Row(name, [Life(self.correct, text.splitlines(keepends=True)) for text in texts])

    def _check_correct(self, options: list[str], copies: Path | None = None) -> str:
        code, output = self.server.check(self.correct, self.options + options, 600, copies)
        if code != 0:
            sys.exit(f"The core fails without any change, so no mutant can count:\n{output}")
        return output

    def first_failure(self, mutant: Mutant, rows: list[Row]) -> str | None:
        """Begins with the rows that are short, or have caught other mutants of this function."""
        main = load(mutant.source)
        catches = self.catches[mutant.function]
        floods = 0
        for row in sorted(rows, key=lambda row: row.calls / (1 + 20 * catches[row.name])):
            if not any(life.differs(mutant, main) for life in row.lives):
                continue
            code = self._exit_code(main, row)
            if code in (FAILED, NO_ANSWER):
                catches[row.name] += 1
                return row.name
            if code == OUT_OF_TIME:
                floods += 1
                print(f"not checked: {row.name} ran out of time for {mutant.name}", flush=True)
            if floods == 2:
                break  # it sends ever more messages, and counts as passing
        return None

    def _exit_code(self, main: Main, row: Row) -> int:
        arguments = main, [*self.options, "--only", row.name], 2 + row.calls // 2000
        began = time.monotonic()
        code, output = self.server.check(*arguments)
        if code not in (0, FAILED, NO_ANSWER, OUT_OF_TIME):
            sys.exit(f"core check ended with {code} in {row.name}:\n{output}")
        # On a busy machine an answer may come too late, but not twice at the same call.
        if code > 0 and time.monotonic() - began >= PATIENCE and self.server.check(*arguments) != (code, output):
            return 0
        return code
