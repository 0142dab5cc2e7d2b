#!/usr/bin/env python3
"""Everything that a change must pass, part by part; started by `scripts/test --ci`.

A part that fails does not stop the others, except those that need what it builds. At the end stands
a table of what each part took against its budget, and as last line 'N passed, N failed': tests that
ctest ran count one by one, every other part counts as one.

Many parts leave a core idle. So two parts that only compute run beside the others, at the lowest
priority. The table shows how long CI still had to wait for them.
"""

import os
import subprocess
import sys
import tempfile
import time
import xml.etree.ElementTree
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
LIMIT_MINUTES = 60


@dataclass
class Part:
    """A command, its share of the time (seconds on two cores, nothing cached), and what it needs."""

    name: str
    budget: int
    command: list[str]
    needs: list[str] = field(default_factory=list)
    junit: Path | None = None  # where the command leaves ctest's counts; without, the part is one test
    environment: dict[str, str] = field(default_factory=dict)
    beside: bool = False  # it starts early, and its output is shown when its turn comes


def build(preset: str, *targets: str) -> list[str]:
    """Goes on behind an error, so that one run shows all of them."""
    return ["bash", "-c", f'set -euo pipefail; source scripts/lib.sh; build {preset} {" ".join(targets)} -k 0']


def tests(preset: str, budget: int, *arguments: str, environment: dict[str, str] | None = None) -> Part:
    junit = ROOT / "build" / preset / "junit.xml"
    command = ["ctest", "--test-dir", f"build/{preset}", "-j", str(os.cpu_count()), "--output-on-failure",
               "--output-junit", str(junit), "--no-tests=error", *arguments]
    return Part(f"tests {preset}", budget, command, [f"build {preset}"], junit, environment or {})


def where_possible(command: str, needs: str) -> list[str]:
    """For a command that ends with 2 where what it needs cannot be had."""
    return ["bash", "-c", f"{command} || {{ s=$?; ((s == 2)) || exit $s; echo 'skipped: {needs} cannot be had here'; }}"]


# The smoke test drives the real window: once is enough, and Mesa's own leaks are none of ours.
# The tests of the tree read sources, which no compiler changes.
ONCE = ["--label-exclude", "smoke|tidy"]

# What plays many seeds, kills under load, draws every page or drives a browser is slow there, and the build dev
# has played it. The scenarios are played by the part `digests`, which fails where a sanitizer speaks.
SLOW_UNDER_SANITIZERS = [r"^scenario\.", "ClusterChecks", "Lab/", "RandomCluster", "KnownMistake", "Weather", "Shrink",
                         "Forecasts", "Language", "DrawnText", "Fits\\.", "cli.kill_", "cli.fuzz", "export.",
                         r"^cores\.", r"^puzzle\.", r"^lesson\.", "NoLessonOfTheProgram",
                         "cli.golden", "KeepAPageBusy", "FewerDigests", r"^Cover\.(Has|Threads)", r"^Shards\."]

PARTS = [
    Part("format", 30, ["scripts/format", "--check"]),
    Part("shell", 30, ["bash", "-c", "shellcheck -x -P SCRIPTDIR scripts/*.sh "
                        "$(grep -d skip -lE '^#!.*bash' scripts/* .ci/* tests/*/*.sh)"]),
    Part("workflows", 20, where_possible("tests/tidy/workflows.sh", "actionlint")),
    Part("build dev", 420, build("dev")),
    tests("dev", 300),
    Part("kills", 90, ["scripts/kills", "20"], ["build dev"]),
    Part("crash points", 60, ["scripts/crash-points", "4"], ["build dev"]),
    Part("kill files", 60, ["scripts/kill-files", "3"], ["build dev"]),
    Part("kill runs", 60, ["scripts/kill-runs", "20"], ["build dev"]),
    Part("kill window", 60, ["scripts/kill-window", "5"], ["build dev"]),
    Part("build release", 210, ["scripts/build"]),
    # It comes first, because it links its two programs side by side.
    Part("npm", 600, where_possible("scripts/npm-test", "the sources for the browser"), ["build dev"]),
    Part("browser", 540, where_possible("scripts/web-test", "the sources for the browser"), ["build dev"]),
    Part("package", 60, ["bash", "-c", "scripts/package && lintian --allow-root --fail-on error build/package/*.deb"],
         ["build release"]),
    # Five processes of Python as the nodes' cores, with every check on.
    Part("own core", 120, ["build/release/raftarium", "run", "tests/cores/ten_thousand_writes.scenario",
                           "--core", "python3 assets/cores/raft.py", "--json"], ["build release"]),
    Part("lab", 120, where_possible("scripts/lab build/release/raftarium", "Go from conda-forge"), ["build release"]),
    Part("campaign", 120, ["scripts/campaign"], ["build release"]),
    Part("schedules", 60, ["scripts/schedules", "--most", "1000000"], ["build release"]),
    # New are the lines since a commit, which a checkout without history does not have.
    Part("lint", 120, ["bash", "-c", "if git cat-file -e '35ada65^{commit}'; then scripts/lint; "
                                     "else echo 'not linted: this checkout lacks the history'; fi"], beside=True),
    # The tests under clang++ and the sanitizers in one build.
    Part("build asan", 540, build("asan", "all", "fuzzers"), beside=True),
    tests("asan", 480, *ONCE, "--exclude-regex", "|".join(SLOW_UNDER_SANITIZERS),
          environment={"UBSAN_OPTIONS": "print_stacktrace=1"}),
    Part("fuzz", 100, ["scripts/fuzz", "6", "scenario_text", "recording_bytes", "recording_edits", "trace", "history",
                       "database_bytes", "database_rows", "core_messages"], ["build asan"]),
    Part("digests", 120, ["scripts/digests", "--seeds", "1", "build/release/raftarium", "build/asan/raftarium"],
         ["build release", "build asan"]),
    Part("seeds", 150, ["scripts/seeds", "--compare", "2", "build/release/raftarium", "build/asan/raftarium"],
         ["build release", "build asan"]),
]


def counts(junit: Path) -> tuple[int, int]:
    """(passed, failed) of a JUnit file by ctest; a test that was skipped is neither."""
    suite = xml.etree.ElementTree.parse(junit).getroot()
    failed = int(suite.get("failures", 0)) + int(suite.get("errors", 0))
    skipped = int(suite.get("skipped", 0)) + int(suite.get("disabled", 0))
    return int(suite.get("tests", 0)) - failed - skipped, failed


def execute_beside(part: Part) -> tuple[int, bytes]:
    """(exit code, output)"""
    with tempfile.TemporaryFile() as output:
        status = subprocess.run(["nice", "-n", "19", *part.command], cwd=ROOT, env={**os.environ, **part.environment},
                                stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.STDOUT, check=False).returncode
        output.seek(0)
        return status, output.read()


def run(part: Part, started: Future[tuple[int, bytes]] | None) -> tuple[int, int, float]:
    """(passed, failed, seconds)"""
    print(f"\n=== {part.name}: budget {part.budget} s", flush=True)
    if part.junit:
        part.junit.unlink(missing_ok=True)
    start = time.monotonic()
    if started:
        status, output = started.result()
        print(output.decode(errors="replace"), end="", flush=True)
    else:
        status = subprocess.run(part.command, cwd=ROOT, env={**os.environ, **part.environment},
                                stdin=subprocess.DEVNULL, check=False).returncode
    seconds = time.monotonic() - start
    passed, failed = (1, 0) if status == 0 else (0, 1)
    if part.junit and part.junit.exists():
        passed, failed = counts(part.junit)
        if status != 0 and failed == 0:
            failed = 1  # ctest itself failed, or a test that it could not count
    return passed, failed, seconds


def run_all(lane: ThreadPoolExecutor) -> int:
    rows: list[tuple[Part, int, int, float]] = []
    passed_all, failed_all = 0, 0
    broken: set[str] = set()
    started = {part.name: lane.submit(execute_beside, part) for part in PARTS if part.beside}
    for part in PARTS:
        missing = [need for need in part.needs if need in broken]
        if missing:
            print(f"\n=== {part.name}: not run, since this failed: {', '.join(missing)}", flush=True)
            passed, failed, seconds = 0, 1, 0.0
        else:
            passed, failed, seconds = run(part, started.get(part.name))
        if failed:
            broken.add(part.name)
        passed_all += passed
        failed_all += failed
        rows.append((part, passed, failed, seconds))

    print(f"\n{'part':<16}{'passed':>8}{'failed':>8}{'seconds':>9}{'budget':>8}")
    for part, passed, failed, seconds in rows:
        late = "  over its budget" if seconds > part.budget else ""
        print(f"{part.name:<16}{passed:>8}{failed:>8}{seconds:>9.0f}{part.budget:>8}{late}")
    total = sum(row[3] for row in rows)
    print(f"{'all':<16}{passed_all:>8}{failed_all:>8}{total:>9.0f}{LIMIT_MINUTES * 60:>8}")
    for part, _, failed, _ in rows:
        if failed:
            print(f"failed: {part.name}")
    print(f"{passed_all} passed, {failed_all} failed", flush=True)
    return 1 if failed_all else 0


def main() -> int:
    lane = ThreadPoolExecutor(1)
    try:
        return run_all(lane)
    finally:
        lane.shutdown(cancel_futures=True)  # after Ctrl+C, no further part may start


if __name__ == "__main__":
    sys.exit(main())
