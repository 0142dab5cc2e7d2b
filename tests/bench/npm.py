#!/usr/bin/env python3
"""The npm package beside the native program, in turns: npm.py PROGRAM [ROUNDS]. Run scripts/npm first."""

import os
import resource
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/web"))
from browsers import Chromium, User  # noqa: E402

PACKAGE = ["node", str(ROOT / "build/npm/package/lib/raftarium.js")]
CORE = f"{sys.executable} {ROOT}/assets/cores/raft.py"


def measure(words):
    """Wall and CPU seconds."""
    before, began = resource.getrusage(resource.RUSAGE_CHILDREN), time.monotonic()
    subprocess.run(words, stdout=subprocess.DEVNULL, check=True)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return time.monotonic() - began, after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def in_page(calls):
    """Microseconds for a call in Chromium: while the page may be suspended, and while it may not. `calls` is their number in 200 ticks."""
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        Path(folder, "a.scenario").write_text("tick 200\n")
        server = subprocess.Popen([*PACKAGE, f"{folder}/a.scenario", "--core", CORE], stdout=subprocess.PIPE, text=True,
                                  env={**os.environ, "BROWSER": "none", "XDG_STATE_HOME": folder})
        user = User(Chromium(folder))
        try:
            user.open(server.stdout.readline().split()[-1])
            return user.run("""(async () => {
              const times = [performance.now()];
              await openFromTerminal();
              times.push(performance.now());
              call('open_from_terminal', terminal.file, 'end', false, terminal.core, canvas.width, canvas.height);
              done([times[1] - times[0], performance.now() - times[1]].map((time) => 1000 * time / arguments[0]));
            })().catch((problem) => done(problem.stack))""", calls)
        finally:
            user.browser.quit()
            server.terminate()


def main():
    native, rounds = [os.path.abspath(sys.argv[1])], int(sys.argv[2]) if len(sys.argv) > 2 else 5
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        calls = {}
        for ticks in (200, 1200):
            Path(f"{ticks}.scenario").write_text(f"tick {ticks}\n")
            subprocess.run([*native, "run", f"{ticks}.scenario", "--core", f"sh -c 'tee -a {ticks}.calls | {CORE}'"], stdout=subprocess.DEVNULL,
                           check=True)
            calls[ticks] = len(Path(f"{ticks}.calls").read_text().splitlines())
        cases = {"start": ["--version"], "demonstration": ["run", str(ROOT / "assets/demo.scenario")],
                 "fuzz": ["fuzz", "--seeds", "1..100", "--jobs", "1"],
                 **{ticks: ["run", f"{ticks}.scenario", "--core", CORE] for ticks in calls}}
        seen = {(name, side): [] for name in cases for side in (0, 1)}
        for number in range(rounds):
            print(f"round {number + 1} of {rounds}", file=sys.stderr)
            for name, side in seen:
                seen[name, side].append(measure([*(native, PACKAGE)[side], *cases[name]]))
        os.chdir(ROOT)
    wall, cpu = ({key: statistics.median(one[kind] for one in times) for key, times in seen.items()} for kind in (0, 1))
    for name in ("start", "demonstration", "fuzz"):
        print(f"{name}: wall {wall[name, 0]:.3f} s and {wall[name, 1]:.3f} s; CPU {cpu[name, 0]:.3f} s and {cpu[name, 1]:.3f} s, "
              f"{cpu[name, 1] / cpu[name, 0]:.2f} times")
    each = [(wall[1200, side] - wall[200, side]) / (calls[1200] - calls[200]) * 1e6 for side in (0, 1)]
    print(f"a call to raft.py: wall {each[0]:.0f} µs and {each[1]:.0f} µs")
    suspended, blocked = in_page(calls[200])
    print(f"a call from the page: wall {suspended:.0f} µs by the WebSocket, {blocked:.0f} µs by a request that blocks")


if __name__ == "__main__":
    main()
