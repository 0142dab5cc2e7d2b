"""Keeps the result of each part of the night with its commit, so that a night can go on after it was stopped."""

import fcntl
import hashlib
import json
import os
import re
import subprocess
import sys
from dataclasses import asdict, dataclass, field, replace
from pathlib import Path
from typing import Sequence

from parts import ROOT, Outcome, Part

# CI checks these with each commit. Lessons and puzzles are a part of the program.
DOCUMENT = re.compile(rb"docs/.*|[A-Z]+\.md|(?!lessons|assets/puzzles).*/README\.md")
# The results that one copies to another machine. Git ignores the file.
SAVED = "build/night.json"


@dataclass(frozen=True)
class Version:
    """What is in the checkout."""

    commit: str = ""  # empty outside of git
    changes: str = ""  # not empty if more than documents differ from the commit
    code: str = ""  # a hash of all files but the documents; empty if it is not known

    def __str__(self) -> str:
        return (self.commit[:8] or "unknown") + ("+changes" if self.changes else "")

    def has_code_of(self, other: "Version") -> bool:
        return bool(self.code) and self.code == other.code


def git(root: Path, *arguments: str) -> bytes:
    try:
        return subprocess.run(["git", "--no-optional-locks", *arguments], cwd=root, capture_output=True, check=True).stdout
    except (OSError, subprocess.CalledProcessError):
        return b""


def version_of(root: Path) -> Version:
    def code_files(*arguments: str) -> set[bytes]:
        names = set(git(root, *arguments, "-z").split(b"\0")) - {b""}
        return {name for name in names if not DOCUMENT.fullmatch(name)}

    commit = git(root, "rev-parse", "HEAD").decode().strip()
    if not commit:
        return Version()
    untracked = code_files("ls-files", "--others", "--exclude-standard")
    code = hashlib.sha256()
    for name in sorted(code_files("ls-files") | untracked):
        file = root / os.fsdecode(name)
        if file.is_file():
            code.update(name + bytes([os.access(file, os.X_OK)]) + hashlib.sha256(file.read_bytes()).digest())
    return Version(commit, "not committed" if untracked or code_files("diff", "HEAD", "--name-only") else "", code.hexdigest())


def first_checkout(root: Path) -> Path:
    """The checkout to which `git worktree add` has added this one, or else this one."""
    shared = root / os.fsdecode(git(root, "rev-parse", "--git-common-dir").strip())
    return shared.parent if shared.name == ".git" else root


@dataclass
class Result:
    version: Version
    outcome: Outcome = field(default_factory=Outcome)
    not_run: str = ""  # why the part has no outcome
    finished: bool = True
    kept_for: Version = Version()  # a later version, whose changes cannot affect the part
    kept_because: str = ""

    def counts_for(self, now: Version) -> bool:
        return self.version.has_code_of(now) or self.kept_for.has_code_of(now)

    def age(self, now: Version) -> str:
        if self.version.has_code_of(now):
            return "" if self.version.commit == now.commit else "only documents differ"
        return f"kept at {self.kept_for}: {self.kept_because}" if self.counts_for(now) else "not this version"

    def state(self) -> str:
        if self.not_run:
            return "not run"
        if self.outcome.failed:
            return "failed"
        return "passed" if self.outcome.passed else "skipped"

    def remark(self) -> str:
        reasons = "; ".join(dict.fromkeys(skip.partition(": ")[2] for skip in self.outcome.skipped))
        if self.state() == "passed" and reasons:
            return f"{len(self.outcome.skipped)} skipped: {reasons}"
        return self.not_run or reasons


def read_results(file: Path) -> dict[str, Result]:
    try:
        return {name: Result(Version(**one["version"]), Outcome(**one["outcome"]), one["not_run"], one["finished"],
                             Version(**one.get("kept_for", {})), one.get("kept_because", ""))
                for name, one in json.loads(file.read_text(encoding="utf-8")).items()}
    except FileNotFoundError:
        return {}
    except (OSError, ValueError, KeyError, TypeError, AttributeError) as error:
        print(f"Cannot read {file} ({error}), so its results do not count.", file=sys.stderr)
        return {}


def write_results(file: Path, results: dict[str, Result]) -> None:
    """Each part has one line, so that a diff shows which results are new."""
    lines = [f"{json.dumps(name)}: {json.dumps(asdict(results[name]))}" for name in sorted(results)]
    new = file.with_suffix(".new")
    new.write_text("{\n" + ",\n".join(lines) + "\n}\n", encoding="utf-8")
    new.replace(file)


class Results:
    """Writes its file after each change, so a kill loses only the part that was running. All checkouts of a clone share the file."""

    def __init__(self, root: Path = ROOT) -> None:
        self.root, self.file = root, first_checkout(root) / "build/night/results.json"
        self.of = self.read()

    def read(self) -> dict[str, Result]:
        """This clone's result of a part comes first, unless only the saved one counts for this version."""
        now = version_of(self.root)
        saved, own = read_results(self.root / SAVED), read_results(self.file)
        counting = {name: one for name, one in [*saved.items(), *own.items()] if one.counts_for(now)}
        return saved | own | counting

    def save(self) -> int:
        """Writes the finished results to SAVED, without a failure's output, which has this machine's paths. Returns their number."""
        finished = {name: replace(one, outcome=replace(one.outcome, cause=[])) for name, one in self.of.items() if one.finished}
        (self.root / SAVED).parent.mkdir(exist_ok=True)
        write_results(self.root / SAVED, finished)
        return len(finished)

    def keep(self, part: Part, result: Result) -> None:
        self.file.parent.mkdir(parents=True, exist_ok=True)
        with self.file.with_suffix(".lock").open("w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            write_results(self.file, read_results(self.file) | {part.name: result})
        self.of = self.of | self.read() | {part.name: result}

    def carry_over(self, parts: Sequence[Part], reason: str) -> list[str]:
        """Lets the parts that have passed with other code count for this version. Returns their names."""
        now = version_of(self.root)
        earlier = {name: one for name, one in self.of.items() if one.state() == "passed" and one.version.code and not one.counts_for(now)}
        carried = [part for part in parts if part.name in earlier]
        for part in carried:
            reasons = "; ".join(filter(None, [earlier[part.name].kept_because, reason]))
            self.keep(part, replace(earlier[part.name], kept_for=now, kept_because=reasons))
        return [part.name for part in carried]

    def began(self, part: Part) -> None:
        self.keep(part, Result(version_of(self.root), not_run="it has begun, and was stopped or still runs", finished=False))

    def ended(self, part: Part, outcome: Outcome) -> None:
        before = self.of[part.name].version
        # If the code has changed meanwhile, the result belongs to neither version.
        version = before if before.code == version_of(self.root).code else Version(before.commit, "while it ran")
        self.keep(part, Result(version, outcome))

    def blocked(self, part: Part, broken: Sequence[str]) -> None:
        self.keep(part, Result(version_of(self.root), Outcome(failed=1), not_run=f"it needs {', '.join(broken)}, which failed"))

    def still_to_run(self, parts: Sequence[Part]) -> list[str]:
        """The parts that have no result for this version. Once all have one, those that have not passed."""
        now = version_of(self.root)
        done = {name for name, one in self.of.items() if one.finished and one.counts_for(now)}
        return ([part.name for part in parts if part.name not in done]
                or [part.name for part in parts if self.of[part.name].state() != "passed"])

    def print_status(self, parts: Sequence[Part]) -> None:
        now = version_of(self.root)
        width = max(len(part.name) for part in parts) + 2
        rows = [f"{'part':<{width}}{'result':<9}{'commit':<18}remark"]
        for part in parts:
            result = self.of.get(part.name)
            if result is None:
                rows.append(f"{part.name:<{width}}not run")
                continue
            remark = "; ".join(filter(None, [result.age(now), result.remark()]))
            rows.append(f"{part.name:<{width}}{result.state():<9}{str(result.version):<18}{remark}".rstrip())
        sys.stdout.write("\n".join(rows) + "\n")  # at once, so that `| head` cannot end it halfway
