"""Keeps the result of each part of the night with its commit, so that a night can go on after it was stopped."""

import hashlib
import json
import os
import subprocess
import sys
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Sequence

from parts import ROOT, Outcome, Part


@dataclass(frozen=True)
class Version:
    """What is in the checkout. `changes` is a hash of all that is not committed, and empty if there is nothing."""

    commit: str = ""  # empty outside of git
    changes: str = ""

    def __str__(self) -> str:
        return (self.commit[:8] or "unknown") + ("+changes" if self.changes else "")

    def is_same(self, other: "Version") -> bool:
        return bool(self.commit) and self == other


def version_of(root: Path) -> Version:
    def git(*arguments: str) -> bytes:
        try:
            return subprocess.run(["git", "--no-optional-locks", *arguments], cwd=root, capture_output=True, check=True).stdout
        except (OSError, subprocess.CalledProcessError):
            return b""

    changes = git("diff", "--binary", "HEAD")
    for name in git("ls-files", "-z", "--others", "--exclude-standard").split(b"\0"):
        file = root / os.fsdecode(name)
        changes += name + (file.read_bytes() if file.is_file() else b"")
    return Version(git("rev-parse", "HEAD").decode().strip(), hashlib.sha256(changes).hexdigest() if changes else "")


@dataclass
class Result:
    version: Version
    outcome: Outcome = field(default_factory=Outcome)
    not_run: str = ""  # why the part has no outcome
    finished: bool = True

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


class Results:
    """Writes its file after each change, so a kill loses only the part that was running."""

    def __init__(self, root: Path = ROOT) -> None:
        self.root, self.file = root, root / "build/night/results.json"
        self.of: dict[str, Result] = {}
        try:
            self.of = {name: Result(Version(**one["version"]), Outcome(**one["outcome"]), one["not_run"], one["finished"])
                       for name, one in json.loads(self.file.read_text(encoding="utf-8")).items()}
        except FileNotFoundError:
            pass
        except (OSError, ValueError, KeyError, TypeError, AttributeError) as error:
            print(f"Cannot read {self.file} ({error}), so no part counts as run.", file=sys.stderr)

    def keep(self, part: Part, result: Result) -> None:
        self.of[part.name] = result
        self.file.parent.mkdir(parents=True, exist_ok=True)
        new = self.file.with_suffix(f".{os.getpid()}.new")
        new.write_text(json.dumps({name: asdict(one) for name, one in self.of.items()}, indent=1), encoding="utf-8")
        new.replace(self.file)

    def began(self, part: Part) -> None:
        self.keep(part, Result(version_of(self.root), not_run="it has begun, and was stopped or still runs", finished=False))

    def ended(self, part: Part, outcome: Outcome) -> None:
        before = self.of[part.name].version
        # If the checkout has changed meanwhile, the result belongs to neither version.
        version = before if before == version_of(self.root) else Version(before.commit, "while it ran")
        self.keep(part, Result(version, outcome))

    def blocked(self, part: Part, broken: Sequence[str]) -> None:
        self.keep(part, Result(version_of(self.root), Outcome(failed=1), not_run=f"it needs {', '.join(broken)}, which failed"))

    def still_to_run(self, parts: Sequence[Part]) -> list[str]:
        """The parts that have no result for this version. Once all have one, those that have not passed."""
        now = version_of(self.root)
        done = {name for name, one in self.of.items() if one.finished and one.version.is_same(now)}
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
            other = "" if result.version.is_same(now) else "not this version"
            remark = "; ".join(filter(None, [other, result.remark()]))
            rows.append(f"{part.name:<{width}}{result.state():<9}{str(result.version):<18}{remark}".rstrip())
        sys.stdout.write("\n".join(rows) + "\n")  # at once, so that `| head` cannot end it halfway
