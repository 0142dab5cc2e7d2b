#!/usr/bin/env python3
"""Everything that a change must pass, part by part; started by `scripts/test --ci`. parts.py runs them.

Many parts leave a core idle. So the parts that only compute run beside the others, at the lowest
priority. The table shows how long CI still had to wait for them.

The parts on request do not fit into CI's time on two cores. scripts/night runs them, and so do GitHub's parallel jobs.
"""

import sys
from dataclasses import replace

import parts
from parts import NO_MICROMAMBA, Excuse, Part, build, shell, tests

LIMIT_MINUTES = 40

HAS_HISTORY = "git cat-file -e $(python3 -B scripts/ci/linters/new_lines.py)"
NO_HISTORY = Excuse("", "this checkout lacks the history that says which lines are new", HAS_HISTORY)

# A change must not fail for a fault that it did not make. So CI's seeds are fixed, and scripts/night tries others.
FIXED_SEED = {"RC_PARAMS": "seed=1"}

# The smoke test drives the real window: once is enough, and Mesa's own leaks are none of ours.
# The tests of the tree read sources, which no compiler changes.
ONCE = ["--label-exclude", "smoke|tidy"]

# What plays many seeds, kills under load, draws every page or drives a browser is slow there, and the build dev
# has played it. The scenarios are played by the part `digests`, which fails where a sanitizer speaks.
SLOW_UNDER_SANITIZERS = [r"^scenario\.", "ClusterChecks", "Lab/", "RandomCluster", "KnownMistake", "Weather", "Shrink",
                         "Forecasts", "Language", "DrawnText", "Fits\\.", "cli.kill_", "cli.fuzz", "export.",
                         r"^cores\.", r"^puzzle\.", r"^lesson\.", "NoLessonOfTheProgram",
                         "cli.golden", "KeepAPageBusy", r"^Ways\.ALong", "FewerDigests", r"^Cover\.(Has|Threads)", r"^Shards\.",
                         "SameMarks.InEvery", "EveryLesson", "OffersOnlyMoves",
                         r"^BruteForce\.", r"^Witnesses\.(OfAll|Every)", r"Exercises\.(Guess|Each|NoTwo)",
                         r"^StoryMode\.Clicks"]

# The library, and the readers of files from strangers.
BASE_TESTS = "^((raft|kv|storage|page_cache|os|scenario|interact|lab|stored|progress|drawn|characters)_tests|raft_properties)$"


def sanitized_tests(name: str, budget: int, *arguments: str) -> Part:
    part = tests("asan", budget, *ONCE, "--exclude-regex", "|".join(SLOW_UNDER_SANITIZERS), *arguments,
                 environment={**FIXED_SEED, "UBSAN_OPTIONS": "print_stacktrace=1", "RAFTARIUM_SEEDS": "1"},
                 excuses=[Excuse(r"^limits\.", "the sanitizers need more memory than this test allows")])
    return replace(part, name=name)


# A budget is the wall time on two cores with a warm compiler cache, after a change of a few files. They add up to the limit at most.
PARTS = [
    Part("format", 20, ["scripts/format", "--check"]),
    Part("shell", 15, ["bash", "-c", "shellcheck -x -P SCRIPTDIR scripts/common/*.sh "
                                     "$(grep -rlE '^#!.*bash' scripts .ci $(git ls-files 'tests/*.sh'))"]),
    Part("workflows", 10, ["tests/tidy/workflows.sh"], excuses=[NO_MICROMAMBA]),
    Part("build dev", 120, build("dev")),
    tests("dev", 600, environment=FIXED_SEED),
    Part("kills", 30, ["scripts/checks/kills", "20", "1"], ["build dev"]),
    Part("crash points", 10, ["scripts/checks/crash-points", "4"], ["build dev"]),
    Part("kill files", 10, ["scripts/checks/kill-files", "3"], ["build dev"]),
    Part("kill runs", 20, ["scripts/checks/kill-runs", "20"], ["build dev"]),
    Part("kill window", 20, ["scripts/checks/kill-window", "5", "1"], ["build dev"]),
    Part("without add-ons", 150, ["scripts/checks/without-addons"], ["build dev"]),
    Part("build release", 30, ["scripts/build"]),
    # It comes first, because it links its two programs side by side.
    Part("npm", 600, ["scripts/checks/npm-test"], ["build dev"], on_request=True),
    Part("quick browser", 650, ["scripts/checks/web-test", "--quick"], ["build dev"]),
    Part("browser", 1200, ["scripts/checks/web-test"], ["build dev"], on_request=True),
    Part("package", 50, ["bash", "-c", "scripts/package && lintian --allow-root --fail-on error build/package/*.deb"],
         ["build release"]),
    # Five processes of Python as the nodes' cores, with every check on.
    Part("own core", 110, ["build/release/raftarium", "run", "tests/addons/own_raft/cores/ten_thousand_writes.scenario",
                           "--core", "python3 assets/cores/raft.py", "--json"], ["build release"]),
    Part("python 3.9", 25, ["tests/addons/own_raft/cores/oldest_python.sh", "build/release/raftarium"], ["build release"],
         excuses=[NO_MICROMAMBA]),
    Part("decks", 30, ["scripts/checks/decks", "build/release/raftarium"], ["build release"], excuses=[NO_MICROMAMBA]),
    Part("lab", 260, ["scripts/checks/lab", "build/release/raftarium"], ["build release"], excuses=[NO_MICROMAMBA]),
    Part("campaign", 50, ["scripts/checks/campaign", "--from", "1"], ["build release"]),
    Part("swarm", 30, ["build/release/raftarium", "fuzz", "--profile", "swarm", "--seeds", "1..300", "--keep-going"], ["build release"]),
    Part("schedules", 20, ["scripts/checks/schedules", "--most", "1000000"], ["build release"]),
    Part("lint", 10, shell(f"{HAS_HISTORY} || exit {parts.SKIPPED}; scripts/lint"), beside=True, excuses=[NO_HISTORY]),
    Part("alone", 10, ["scripts/ci/alone"], beside=True, excuses=[NO_HISTORY]),
    Part("windows", 10, ["scripts/ci/other-system", "windows"], beside=True, excuses=[NO_HISTORY, NO_MICROMAMBA]),
    # The tests under clang++ and the sanitizers in one build.
    Part("build asan", 75, build("asan", "all", "fuzzers"), beside=True),
    sanitized_tests("base asan", 75, "--label-regex", BASE_TESTS),
    replace(sanitized_tests("tests asan", 900), on_request=True),
    Part("fuzz", 65, ["scripts/checks/fuzz", "6", "scenario_text", "recording_bytes", "recording_edits", "trace", "history",
                       "database_bytes", "database_rows", "core_messages"], ["build asan"],
         environment={"RAFTARIUM_FUZZ_SEED": "1"}),
    Part("digests", 45, ["scripts/checks/digests", "--seeds", "1", "build/release/raftarium", "build/asan/raftarium"],
         ["build release", "build asan"]),
    Part("seeds", 50, ["scripts/checks/seeds", "--compare", "2", "build/release/raftarium", "build/asan/raftarium"],
         ["build release", "build asan"]),
]

if __name__ == "__main__":
    sys.exit(parts.main(PARTS, sys.argv[1:], LIMIT_MINUTES * 60))
