"""Finds the programs that `scripts/test -R NAME` must build: chosen_tests.py BUILD_FOLDER [ARGUMENTS OF ctest].

ctest knows a program's tests only once it is built, and then only the old ones. So the sources are searched, too.
It prints a pattern of tests for ctest to leave out, and then one target a line.
"""

import argparse
import json
import re
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Sequence

TEST = re.compile(r"^(TEST|TEST_F|TEST_P|RC_GTEST_PROP)\(\s*(\w+),\s*(\w+)", re.MULTILINE)
INSTANCE = re.compile(r"^INSTANTIATE_TEST_SUITE_P\(\s*(\w+),\s*(\w+)", re.MULTILINE)
# ctest has such a failing test in the place of each program that is missing.
NOT_BUILT = "_NOT_BUILT$"


@dataclass
class Program:
    name: str
    tests: list[str]  # a test with parameters ends in "/", because only the program knows their names

    def has_parameters(self) -> bool:
        return any(test.endswith("/") for test in self.tests)


def tests_in(text: str) -> list[str]:
    names = []
    for macro, suite, name in TEST.findall(text):
        if macro == "TEST_P":
            names += [f"{prefix}/{suite}.{name}/" for prefix, of in INSTANCE.findall(text) if of == suite]
        else:
            names.append(f"{suite}.{name.removeprefix('DISABLED_')}")
    return names


def programs_in(build: Path) -> list[Program]:
    rows = [line.split(";") for line in (build / "test_programs.txt").read_text(encoding="utf-8").splitlines()]
    return [Program(name, tests_in("\n".join(Path(source).read_text(encoding="utf-8") for source in sources)))
            for name, *sources in rows]


def matches(pattern: str, test: str) -> bool:
    """For a test with parameters, the part of the pattern after its last "/" may be a parameter's name."""
    tried = [pattern, pattern.rpartition("/")[0] + "/"] if test.endswith("/") and pattern.find("/") > 0 else [pattern]
    for one in tried:
        try:
            if re.search(one, test):
                return True
        except re.error:
            continue  # ctest will say what is wrong with the pattern
    return False


def files_of(test: dict[str, Any]) -> list[str]:
    required = [file for one in test.get("properties", []) if one["name"] == "REQUIRED_FILES" for file in one["value"]]
    return [*test.get("command", []), *required]


def known_targets(build: Path, arguments: Sequence[str]) -> tuple[set[str], bool]:
    """What the tests need that ctest itself chooses, and whether it chooses any."""
    listed = subprocess.run(["ctest", "--test-dir", str(build), *arguments, "--show-only=json-v1"], capture_output=True, text=True, check=False)
    if listed.returncode != 0 or "{" not in listed.stdout:
        return set(), False
    tests = json.JSONDecoder().raw_decode(listed.stdout, listed.stdout.index("{"))[0]["tests"]
    ninja = subprocess.run(["ninja", "-C", str(build), "-t", "targets", "all"], capture_output=True, text=True, check=True)
    made = {str(build / line.partition(": ")[0]): line.partition(": ")[0] for line in ninja.stdout.splitlines() if "_LINKER" in line}
    targets = {made[file] for test in tests for file in files_of(test) if file in made}
    # ctest lists no command whose program is missing. Only raftarium is started directly.
    if any("command" not in test for test in tests):
        targets.add("raftarium")
    return targets, bool(tests)


def choose(build: Path, arguments: Sequence[str]) -> tuple[str, list[str]]:
    """Returns the pattern to leave out, and the targets."""
    parser = argparse.ArgumentParser(add_help=False, allow_abbrev=False)
    parser.add_argument("-R", "--tests-regex", dest="name")
    parser.add_argument("-L", "--label-regex", dest="labels", action="append", default=[])
    parser.add_argument("-E", "--exclude-regex", dest="left_out")
    parser.add_argument("-LE", "--label-exclude")  # or else it would be read as -L E
    wanted, others = parser.parse_known_args(arguments)
    left_out = f"{wanted.left_out}|{NOT_BUILT}" if wanted.left_out else NOT_BUILT
    if (wanted.name is None and not wanted.labels) or "-U" in others or "--union" in others:
        return left_out, ["all"]
    targets, any_known = known_targets(build, [*arguments, "-E", left_out])
    labelled = [program for program in programs_in(build) if all(matches(label, program.name) for label in wanted.labels)]
    targets |= {program.name for program in labelled if any(matches(wanted.name or "", test) for test in program.tests)}
    unknown = [program.name for program in labelled
               if program.has_parameters() and program.name not in targets and not (build / program.name).exists()]
    if not targets and not any_known:
        return left_out, unknown
    if unknown:
        print(f"These programs are not built, so the names of their tests' parameters were not searched: {' '.join(unknown)}", file=sys.stderr)
    return left_out, sorted(targets)


if __name__ == "__main__":
    pattern, chosen = choose(Path(sys.argv[1]), sys.argv[2:])
    print(pattern, *chosen, sep="\n")
