#!/usr/bin/env python3
"""Puts bugs into copies of the core's files, one at a time, and sees that a test fails: scripts/checks/mutants.py [NAME...].

The bugs stand in tests/raft/mutants.txt. Of each only the changed file is compiled, into build/mutants; all else comes from
build/daily, which must be up to date (cmake --build --preset daily --target raft_tests raft_properties). First the tests written
for the bug play, then, if they pass, all of the core's. Exit 1 if a bug survives.

With --claims first, the bugs are the false sentences of tests/claims/mutants.txt, and the claims must refute each in generated runs.
These use build/dev, in which the script builds the programs that it needs."""

import functools
import pathlib
import re
import subprocess
import sys
from typing import Iterator

ROOT = pathlib.Path(__file__).resolve().parents[2]
DEV = ROOT / "build/daily"  # it has an object for each source
SCRATCH = ROOT / "build/mutants"
LIST = ROOT / "tests/raft/mutants.txt"
CLAIMS_LIST = ROOT / "tests/claims/mutants.txt"
UNITY = ROOT / "build/dev"
FLAGS = ["-O0", "-std=c++23", "-fPIC", f"-I{ROOT}"]
SECONDS = 120  # a bug may make a test run for ever


def mutants(path: pathlib.Path = LIST) -> Iterator[tuple[str, ...]]:
    text = "\n".join(line for line in path.read_text().splitlines() if not line.startswith("# "))
    for block in re.split(r"^== ", text, flags=re.M)[1:]:
        match = re.fullmatch(r"(\S+): (.*)\n(\S+)\n- (.*?)\n\+ ?(.*)\n(\S+)\s*", block, flags=re.S)
        if match is None:
            sys.exit(f"{path}: this is no bug: {block.splitlines()[0]}")
        yield match.groups()


def objects(target):
    return sorted((DEV / target).rglob("*.o"))


def play(program, tests):
    """None if the tests pass, else what failed first."""
    try:
        done = subprocess.run([program, "--gtest_filter=" + tests, "--gtest_brief=1"], cwd=ROOT, timeout=SECONDS,
                              env={"RC_PARAMS": "seed=20 noshrink=1"}, capture_output=True, text=True, errors="replace")
    except subprocess.TimeoutExpired:
        return "a test that never ends"
    if done.returncode == 0:
        return None
    failed = re.search(r"\[  FAILED  \] ([\w.]+)", done.stdout)
    return failed[1] if failed else "an assertion"


def try_one(name: str, file: str, old: str, new: str, tests: str) -> str:
    source = (ROOT / file).read_text()
    if source.count(old) != 1:
        return f"does not fit: {file} has its line {source.count(old)} times"
    scratch = SCRATCH / name
    scratch.mkdir(parents=True, exist_ok=True)
    changed = scratch / pathlib.Path(file).name
    changed.write_text(source.replace(old, new))
    made = changed.with_suffix(".o")
    program = scratch / "tests"
    core = [o for o in objects("raft/CMakeFiles/raft.dir") if o.name != pathlib.Path(file).name + ".o"]
    rest = [o for t in ("raft_tests", "raft_properties") for o in objects(f"tests/raft/CMakeFiles/{t}.dir")
            if "cmake_pch" not in o.name]
    for command in (["g++", *FLAGS, "-c", "-o", made, changed],
                    ["g++", "-o", program, made, *core, *rest, *sorted((DEV / "raft").glob("libraft_wire*.a")),
                     "-lrapidcheck", "-lgtest_main", "-lgtest", "-lprotobuf"]):
        done = subprocess.run(command, capture_output=True, text=True)
        if done.returncode != 0:
            return "does not compile: " + done.stderr.splitlines()[0]
    if failed := play(program, tests):
        return "caught by " + failed
    if failed := play(program, "*"):
        return "caught by another test: " + failed
    return "SURVIVED"


def play_claims(program: pathlib.Path, tests: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run([program, "--gtest_filter=" + tests], cwd=ROOT, capture_output=True, text=True, errors="replace")


@functools.cache
def passes_unchanged(program: str, tests: str) -> bool:
    built = subprocess.run(["ninja", "-C", UNITY, program], capture_output=True)
    return built.returncode == 0 and play_claims(UNITY / program, tests).returncode == 0


def try_claims(name: str, file: str, old: str, new: str, chosen: str) -> str:
    """Repeats the build's own commands for one unity source and for the program, with other paths."""
    program, tests = chosen.split(":", 1)
    source = (ROOT / file).read_text()
    if source.count(old) != 1:
        return f"does not fit: {file} has its line {source.count(old)} times"
    if not passes_unchanged(program, tests):
        return f"does not count: {program} does not build or pass even without the bug"
    scratch = SCRATCH / name
    scratch.mkdir(parents=True, exist_ok=True)
    (scratch / "changed.cc").write_text(source.replace(old, new))
    there = f"../mutants/{name}"
    *compiles, link = subprocess.check_output(["ninja", "-t", "commands", program], cwd=UNITY, text=True).splitlines()
    for command in compiles:
        paths = re.search(r' -o (\S+) -c "?(.*\.cxx)"?$', command)
        if paths is None or str(ROOT / file) not in (unity := (UNITY / paths[2]).read_text()):
            continue
        (scratch / "unity.cc").write_text(unity.replace(str(ROOT / file), "changed.cc"))
        compile_copy = command.replace(paths[1], f"{there}/unity.o").replace(paths[2], f"{there}/unity.cc") + " -w"
        link_copy = next(part for part in link.split(" && ") if f" -o {program} " in part)
        # The copy also takes the place of an object in an archive.
        link_copy = link_copy.replace(paths[1], "").replace(f" -o {program} ", f" {there}/unity.o -o {there}/tests ")
        built = subprocess.run(f"{compile_copy} && {link_copy}", shell=True, cwd=UNITY, capture_output=True, text=True)
        if built.returncode != 0:
            return "does not compile: " + built.stderr
        done = play_claims(scratch / "tests", tests)
        refuted = re.findall(r"\bfalse: (.*)", done.stdout)
        if done.returncode == 0 or not refuted:
            return "SURVIVED"
        return f"caught by {len(refuted)} claims, most often {max(refuted, key=refuted.count)}"
    return f"does not fit: {program} is not built from {file}"


def main():
    of_claims = sys.argv[1:2] == ["--claims"]
    wanted = sys.argv[2 if of_claims else 1:]
    counts = {"caught": 0, "SURVIVED": 0, "does": 0}
    for name, what, file, old, new, tests in mutants(CLAIMS_LIST if of_claims else LIST):
        if wanted and name not in wanted:
            continue
        result = (try_claims if of_claims else try_one)(name, file, old, new, tests)
        counts[result.split()[0]] += 1
        print(f"{name}: {result}", flush=True)
    print(f"{counts['caught']} caught, {counts['SURVIVED']} survived, {counts['does']} not tried")
    return 0 if counts["caught"] and not counts["SURVIVED"] + counts["does"] else 1


if __name__ == "__main__":
    sys.exit(main())
