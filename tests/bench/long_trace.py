#!/usr/bin/env python3
"""Measures `view --check` on a million lines of five nodes, from a file and from a pipe: long_trace.py PROGRAM..."""

import itertools
import os
import subprocess
import sys
import tempfile
from pathlib import Path

LINES = 1_000_000
SCENARIO = "clients 3\ntick 50000\n"


def write_trace(program: str, folder: Path) -> Path:
    (folder / "run.scenario").write_text(SCENARIO)
    subprocess.run([program, "run", folder / "run.scenario", "--trace", folder / "all.jsonl"], check=True, capture_output=True)
    with open(folder / "all.jsonl", "rb") as whole, open(folder / "trace.jsonl", "wb") as cut:
        cut.writelines(itertools.islice(whole, LINES))
    return folder / "trace.jsonl"


def measure(program: str, trace: Path, piped: bool) -> str:
    with subprocess.Popen(["cat", trace if piped else os.devnull], stdout=subprocess.PIPE) as source:
        words = [program, "view", "--check", "/dev/stdin" if piped else str(trace)]
        with subprocess.Popen(words, stdin=source.stdout, stdout=subprocess.PIPE) as check:
            _, status, used = os.wait4(check.pid, 0)
            said = check.communicate()[0].decode()
    if status != 0 or not said.startswith(f"{LINES} lines"):
        sys.exit(f"{program} failed: {said}")
    return f"{used.ru_utime + used.ru_stime:.1f} s of CPU time, {used.ru_maxrss // 1024} MiB"


def main(programs: list[str]) -> None:
    if not programs:
        sys.exit(__doc__)
    with tempfile.TemporaryDirectory() as folder:
        trace = write_trace(programs[-1], Path(folder))
        print(f"{trace.stat().st_size >> 20} MiB")
        for piped, program in itertools.product((False, True), programs):
            print(f"{program}, from a {'pipe' if piped else 'file'}: {measure(program, trace, piped)}", flush=True)


if __name__ == "__main__":
    main(sys.argv[1:])
