"""Runs the parts of CI or of the night, and prints a table of their results.

A part that fails does not stop the others, except those that need what it builds. Tests that ctest ran
count one by one, and every other part counts as one. The last line is 'N passed, N failed'.

A command that lacks what it needs exits with 77. That counts as skipped only if an Excuse confirms that
this machine cannot run it. Any other skip is a failure.
"""

import os
import re
import subprocess
import sys
import tempfile
import time
import xml.etree.ElementTree
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path
from typing import Protocol, Sequence

ROOT = Path(__file__).resolve().parents[2]
SKIPPED = 77
# How ctest, ninja, Go and Python's unittest begin to report a failure.
FAILURE = re.compile(r"\*\*\*(Failed|Exception|Timeout)|^(FAILED|FAIL|ERROR|--- FAIL): ")
CAUSE_LINES = 30


@dataclass(frozen=True)
class Excuse:
    """A reason to skip the parts or tests whose names match. It holds if `unless`, a line of the shell, fails."""

    names: str
    reason: str
    unless: str = "false"

    def covers(self, name: str) -> bool:
        return bool(re.search(self.names, name)) and subprocess.run(
            ["bash", "-c", self.unless], cwd=ROOT, capture_output=True, check=False).returncode != 0


NO_MICROMAMBA = Excuse("", "this machine has no micromamba", "command -v micromamba")
NO_OWN_NETWORK = Excuse(r"^room\.addresses|^commands", "this machine allows no network of its own", "unshare --map-root-user --net true")
TEST_EXCUSES = (
    Excuse(r"^smoke\.(wayland|covered)", "this system has no GLFW 3.4 or no Weston",
           "pkg-config --atleast-version=3.4 glfw3 && command -v weston"),
    Excuse(r"^cli\.files|\.kill", "this machine allows no mounts", "unshare --map-root-user --mount true"),
    NO_OWN_NETWORK,
    Excuse(r"^cli\.texts", "Raftarium is installed here with its page", "test ! -e /usr/local/share/raftarium/raftarium.html"),
    Excuse(r"^NewFileTest\.", "root may write everywhere", "test $EUID != 0"),
    Excuse(r"AJournalStaysOneThatCanBeRead", "it needs a gigabyte, so scripts/night runs it"),
    Excuse(r"^SmallCase.*(RareMistakesAndAHangAreCaught|ThoroughMeetsEveryStateWithEveryMessage)",
           "it takes minutes, so scripts/night runs it"),
)


@dataclass
class Part:
    """A command, its share of the time (seconds on two cores, nothing cached), and what it needs."""

    name: str
    budget: int
    command: list[str]
    needs: list[str] = field(default_factory=list)
    junit: Path | None = None  # where the command leaves ctest's results; without, the part is one test
    environment: dict[str, str] = field(default_factory=dict)
    beside: bool = False  # it starts early at the lowest priority, and its output is shown when its turn comes
    excuses: Sequence[Excuse] = ()
    on_request: bool = False  # it runs only if the command line names it


@dataclass
class Outcome:
    passed: int = 0
    failed: int = 0
    skipped: list[str] = field(default_factory=list)  # each with its reason
    seconds: float = 0
    cpu_seconds: float = 0
    cause: list[str] = field(default_factory=list)

    def add_skip(self, name: str, excuses: Sequence[Excuse]) -> None:
        reason = next((excuse.reason for excuse in excuses if excuse.covers(name)), None)
        if reason:
            self.skipped.append(f"{name}: {reason}")
        else:
            self.failed += 1
            print(f"{name} was skipped, but this machine should be able to run it. That counts as a failure.", flush=True)


class Watcher(Protocol):
    """Learns how each part goes."""

    def began(self, part: Part) -> None: ...
    def ended(self, part: Part, outcome: Outcome) -> None: ...
    def blocked(self, part: Part, broken: Sequence[str]) -> None: ...


def shell(line: str) -> list[str]:
    return ["bash", "-c", f"set -euo pipefail; source scripts/common/lib.sh; {line}"]


def build(preset: str, *targets: str) -> list[str]:
    """Continues after an error, so that one run shows all of them."""
    return shell(f'build {preset} {" ".join(targets)} -k 0')


def tests(preset: str, budget: int, *arguments: str, environment: dict[str, str] | None = None,
          excuses: Sequence[Excuse] = ()) -> Part:
    junit = ROOT / "build" / preset / "junit.xml"
    # Of a long output keep the end, where Python's unittest counts its skipped tests.
    command = ["ctest", "--test-dir", f"build/{preset}", "-j", str(os.cpu_count()), "--output-on-failure",
               "--output-junit", str(junit), "--test-output-truncation", "head", "--no-tests=error",
               "--timeout", "900", *arguments]
    return Part(f"tests {preset}", budget, command, [f"build {preset}"], junit, environment or {},
                excuses=(*TEST_EXCUSES, *excuses))


def count_tests(junit: Path, excuses: Sequence[Excuse]) -> Outcome:
    """A test that has skipped any of its cases has not passed."""
    outcome = Outcome()
    for test in xml.etree.ElementTree.parse(junit).getroot().iter("testcase"):
        skip = test.find("skipped")
        # ctest also calls a test skipped if its program is missing.
        on_purpose = test.get("status") == "disabled" or (skip is not None and skip.get("message", "").startswith("SKIP_"))
        ran = test.get("status") == "run"
        if on_purpose or (ran and re.search(r"^OK \(.*skipped=", test.findtext("system-out", ""), re.MULTILINE)):
            outcome.add_skip(test.get("name", ""), excuses)
        elif ran:
            outcome.passed += 1
        else:
            outcome.failed += 1
    return outcome


def judge(part: Part, status: int) -> Outcome:
    if part.junit and part.junit.exists():
        outcome = count_tests(part.junit, part.excuses)
        if status != 0 and outcome.failed == 0:
            outcome.failed = 1  # ctest itself failed
        return outcome
    outcome = Outcome()
    if status == SKIPPED:
        outcome.add_skip(part.name, part.excuses)
    elif status == 0 and not part.junit:
        outcome.passed = 1
    else:
        outcome.failed = 1
    return outcome


@dataclass
class Exit:
    status: int
    cpu_seconds: float  # with those of the children that the command waited for
    output: str


def execute(part: Part) -> Exit:
    """Prints the output as it comes, unless the part runs beside others. A pipe would wait for processes that it leaves."""
    command = ["nice", "-n", "19", *part.command] if part.beside else part.command
    ended, status, output = 0, 0, ""
    with tempfile.NamedTemporaryFile("ab") as log, open(log.name, encoding="utf-8", errors="replace") as reader:
        with subprocess.Popen(command, cwd=ROOT, env={**os.environ, **part.environment},
                              stdin=subprocess.DEVNULL, stdout=log, stderr=log) as process:
            while not ended:
                time.sleep(0.1)
                ended, status, usage = os.wait4(process.pid, os.WNOHANG)
                news = reader.read()
                output += news
                if not part.beside:
                    print(news, end="", flush=True)
            process.returncode = os.waitstatus_to_exitcode(status)
    return Exit(process.returncode, usage.ru_utime + usage.ru_stime, output)


def cause_in(output: str) -> list[str]:
    """The lines from the first report of a failure on, or else the last lines."""
    # ctest pads each name with dots to the longest name, which would push its verdict out of the line.
    lines = [re.sub(r"\.{4,}", "...", line)[:200] for line in output.splitlines() if line.strip()]
    first = next((number for number, line in enumerate(lines) if FAILURE.search(line)), -CAUSE_LINES)
    return lines[first:][:CAUSE_LINES]


def run(part: Part, started: Future[Exit] | None) -> Outcome:
    print(f"\n=== {part.name}: budget {part.budget} s", flush=True)
    if part.junit:
        part.junit.unlink(missing_ok=True)
    start = time.monotonic()
    ended = started.result() if started else execute(part)
    if started:
        print(ended.output, end="", flush=True)
    outcome = judge(part, ended.status)
    outcome.cause = cause_in(ended.output) if outcome.failed else []
    outcome.seconds = time.monotonic() - start
    outcome.cpu_seconds = ended.cpu_seconds
    print(f"=== {part.name}: {outcome.failed} failed, {outcome.seconds:.0f} s, {outcome.cpu_seconds:.0f} s of CPU", flush=True)
    return outcome


def print_table(rows: Sequence[tuple[Part, Outcome]], limit: int) -> None:
    def row(name: str, outcome: Outcome, budget: int) -> None:
        late = "  over its budget" if outcome.seconds > budget else ""
        print(f"{name:<18}{outcome.passed:>8}{outcome.failed:>8}{len(outcome.skipped):>9}"
              f"{outcome.cpu_seconds:>8.0f}{outcome.seconds:>9.0f}{budget:>8}{late}")

    # Often only the end of a long log is kept.
    for part, outcome in rows:
        if outcome.cause:
            print(f"\n=== why {part.name} failed", *outcome.cause, sep="\n")
    print(f"\n{'part':<18}{'passed':>8}{'failed':>8}{'skipped':>9}{'CPU':>8}{'seconds':>9}{'budget':>8}")
    total = Outcome()
    for part, outcome in rows:
        row(part.name, outcome, part.budget)
        total = Outcome(total.passed + outcome.passed, total.failed + outcome.failed, total.skipped + outcome.skipped,
                        total.seconds + outcome.seconds, total.cpu_seconds + outcome.cpu_seconds)
    row("all", total, limit)
    for skip in total.skipped:
        print(f"skipped: {skip}")
    for part, outcome in rows:
        if outcome.failed:
            print(f"failed: {part.name}")
    print(f"{total.passed} passed, {total.failed} failed", flush=True)


def with_needs(parts: Sequence[Part], names: Sequence[str]) -> list[Part]:
    """The named parts and those that they need, in the order of `parts`. REQUIRES: a part needs only earlier ones."""
    wanted = set(names)
    for part in reversed(parts):
        if part.name in wanted:
            wanted.update(part.needs)
    return [part for part in parts if part.name in wanted]


def run_in_turn(parts: Sequence[Part], lane: ThreadPoolExecutor, watcher: Watcher | None) -> list[tuple[Part, Outcome]]:
    rows: list[tuple[Part, Outcome]] = []
    started = {part.name: lane.submit(execute, part) for part in parts if part.beside}
    for part in parts:
        broken = [earlier.name for earlier, outcome in rows if earlier.name in part.needs and outcome.failed]
        if broken:
            print(f"\n=== {part.name}: not run, since this failed: {', '.join(broken)}", flush=True)
            rows.append((part, Outcome(failed=1)))
            if watcher:
                watcher.blocked(part, broken)
            continue
        if watcher:
            watcher.began(part)
        rows.append((part, run(part, started.get(part.name))))
        if watcher:
            watcher.ended(*rows[-1])
    return rows


def run_all(parts: Sequence[Part], watcher: Watcher | None = None) -> list[tuple[Part, Outcome]]:
    lane = ThreadPoolExecutor(1)
    try:
        return run_in_turn(parts, lane, watcher)
    finally:
        lane.shutdown(cancel_futures=True)  # after Ctrl+C, no further part may start


def report(rows: Sequence[tuple[Part, Outcome]], limit: int | None = None) -> int:
    """Prints the table, and returns the exit code. Without a limit, the parts have the sum of their budgets."""
    print_table(rows, limit or sum(part.budget for part, _ in rows))
    return 1 if any(outcome.failed for _, outcome in rows) else 0


def main(parts: Sequence[Part], names: Sequence[str] = (), limit: int | None = None, watcher: Watcher | None = None) -> int:
    """Runs the named parts, or all but those on request. `limit` is the time for those, in seconds. Returns the exit code."""
    known = [part.name for part in parts]
    for name in names:
        if name not in known:
            print(f"There is no part '{name}'. The parts are: {', '.join(map(repr, known))}.", file=sys.stderr)
            return 1
    chosen = with_needs(parts, names or [part.name for part in parts if not part.on_request])
    return report(run_all(chosen, watcher), None if names else limit)
