#!/usr/bin/env python3
"""The parts that take too long for CI; started by `scripts/night`. parts.py runs them."""

import sys
from dataclasses import replace
from typing import Sequence

import parts
from ci import sanitized_tests
from night_results import SAVED, Results
from parts import NO_MICROMAMBA, NO_OWN_NETWORK, Excuse, Part, build, shell, tests

RELEASE = ["build release"]
THOROUGH_TESTS = r"^(cores\.(mistakes|etcd)|smoke\.keyboards|StoryMode\.Clicks.*|Manual/Tutorial\..*)$"
NO_ROOT = Excuse("", "only root can install a system into a folder", "test $EUID = 0 && unshare --mount --pid --fork true")


def random_tests(name: str, preset: str, seeds: int) -> Part:
    program = f"build/{preset}/ui_together_test"
    return Part(name, 1800, shell(f"build {preset} ui_together_test; {program} --gtest_filter='*RandomActions*:Ways.*'"),
                environment={"RAFTARIUM_SEEDS": str(seeds)})


def seeded(name: str, budget: int, program: str, seeds: int, chosen: str = "*") -> Part:
    return Part(name, budget, shell(f"build dev {program}; build/dev/{program} --gtest_filter='{chosen}'"),
                environment={"RAFTARIUM_SEEDS": str(seeds)})


PARTS = [
    Part("build release", 420, ["scripts/build"]),
    # Without a unity build, each source must compile alone.
    Part("daily", 3000, build("daily")),
    Part("build clang", 2400, build("clang")),
    tests("clang", 600),
    Part("digests", 300, shell("build clang raftarium; scripts/checks/digests build/release/raftarium build/clang/raftarium"), RELEASE),
    Part("build asan", 540, build("asan")),
    sanitized_tests("tests asan", 900),
    Part("journal", 300, shell("build dev session_tests; build/dev/session_tests --gtest_also_run_disabled_tests "
                               "--gtest_filter='*.DISABLED_*'")),
    Part("small cases", 900, shell("build dev small_cases_tests; build/dev/small_cases_tests --gtest_also_run_disabled_tests "
                                   "--gtest_filter='*.DISABLED_*'")),
    Part("build dev", 900, build("dev")),
    # The slow cases of these tests run only here.
    replace(tests("dev", 900, "--tests-regex", THOROUGH_TESTS, environment={"RAFTARIUM_THOROUGH": "1"}), name="thorough"),
    random_tests("random", "dev", 100),
    random_tests("random asan", "asan", 15),
    seeded("why", 600, "why_tests", 100, "WhyInCampaigns.*"),
    seeded("decisions", 1500, "decisions_tests", 1000),
    seeded("paper", 900, "paper_tests", 1000),
    seeded("why claims", 900, "why_claims_tests", 2000, "-*OwnCores*:*Untidy*"),
    seeded("failure claims", 600, "failure_claims_tests", 500, "*Untidy*"),
    seeded("why own cores", 1200, "why_claims_tests", 2000, "*OwnCores*"),
    seeded("differences", 600, "differences_tests", 40, "CorrectCode.*"),
    seeded("step", 1500, "step_tests", 200, "StepInCampaigns.*"),
    seeded("tick claims", 600, "tick_claims_tests", 500),
    seeded("close-up claims", 600, "close_up_claims_tests", 500),
    seeded("live claims", 900, "live_claims_tests", 300, "*Untidy*"),
    Part("every press", 600, shell("build dev live_claims_tests; build/dev/live_claims_tests --gtest_filter='*EveryPress*'"),
         environment={"RAFTARIUM_THOROUGH": "1"}),
    seeded("runner", 900, "runner_tests", 1000),
    seeded("untidy edits", 900, "script_edits_tests", 500, "Untidy*"),
    seeded("drawn", 600, "drawn_tests", 210),
    seeded("class picture", 300, "class_picture_tests", 400),
    seeded("class claims", 600, "class_claims_tests", 2000, "-*Untidy*"),
    seeded("story", 1500, "story_tests", 200),
    seeded("story claims", 1500, "story_claims_tests", 2000, "-*Untidy*:PointClaims.*"),
    seeded("slips", 1200, "story_claims_tests", 500, "PointClaims.*"),
    *(seeded(f"untidy {what}", 1500, f"{what}_claims_tests", 1000, "*Untidy*")
      for what in ("why", "story", "class", "label", "headline", "sequence")),
    *(Part(f"swarm {what}", 1500, shell(f"build dev {what}_claims_tests; build/dev/{what}_claims_tests --gtest_filter='*Untidy*'"),
           environment={"RAFTARIUM_SEEDS": "1000", "RAFTARIUM_SWARM": "1"})
      for what in ("story", "headline", "sequence", "live", "tick", "why", "failure")),
    Part("false sentences", 1200, ["scripts/checks/mutants.py", "--claims"], ["build dev"]),
    Part("core mutants", 2400, ["scripts/checks/core_mutants/measure.py", "build/release/raftarium"], RELEASE),
    Part("core styles", 4200, ["tests/addons/own_raft/cores/styles_test.py", "build/release/raftarium"], RELEASE,
         environment={"RAFTARIUM_THOROUGH": "1"}),
    Part("newest", 1200, ["scripts/platforms/newest"], excuses=[NO_MICROMAMBA]),
    Part("bookworm", 2400, ["scripts/platforms/systems", "bookworm"], excuses=[NO_ROOT]),
    Part("trixie", 2400, ["scripts/platforms/systems", "trixie"], excuses=[NO_ROOT]),
    Part("macos", 1200, ["scripts/ci/other-system", "macos", "--all"], excuses=[NO_MICROMAMBA]),
    *(Part(f"download {where}", 2400, ["scripts/platforms/downloads", where], environment={"RAFTARIUM_KILLS": kills},
           excuses=[NO_ROOT]) for where, kills in (("windows", "100"), ("linux", "3"), ("bookworm", "3"), ("trixie", "3"))),
    Part("impress", 600, ["scripts/checks/decks", "--night", "build/release/raftarium"], RELEASE, excuses=[NO_MICROMAMBA]),
    Part("browser", 1800, ["scripts/checks/web-test", "--night"]),
    Part("npm", 1800, ["scripts/checks/npm-test", "--night"], excuses=[NO_MICROMAMBA]),
    *(Part(name, 1500, ["scripts/checks/lab", "--night", "build/release/raftarium"], [*RELEASE, "build dev"], environment={"LAB_GO": go},
           excuses=[NO_MICROMAMBA]) for name, go in (("lab", "1.26"), ("lab oldest go", "1.22"))),
    *(Part(f"{what} {age}", 600, ["scripts/checks/tool-versions", what, age, "build/release/raftarium"], RELEASE, excuses=[NO_MICROMAMBA])
      for what in ("films", "debuggers") for age in ("oldest", "newest")),
    Part("commands", 1200, ["scripts/checks/commands"], RELEASE, excuses=[NO_MICROMAMBA, NO_OWN_NETWORK]),
    Part("campaign", 3600, ["scripts/checks/campaign", "20000"], RELEASE),
    Part("swarm", 3600, ["scripts/checks/campaign", "50000", "--profile", "swarm"], RELEASE),
    Part("apply campaign", 600, ["build/release/raftarium", "fuzz", "--profile", "apply", "--seeds", "1..2000", "--keep-going"], RELEASE),
]


def keep(night: Sequence[Part], arguments: Sequence[str], results: Results) -> int:
    known = [part.name for part in night]
    if not arguments or not arguments[0].strip() or arguments[0] in known or not set(arguments[1:]) <= set(known):
        print(f"usage: scripts/night --keep REASON [PART...]. The parts are: {', '.join(map(repr, known))}.", file=sys.stderr)
        return 1
    reason, *names = arguments
    kept = results.carry_over([part for part in night if not names or part.name in names], reason)
    print(f"These parts keep their results: {', '.join(kept)}." if kept else "No such part has passed with other code, so nothing was kept.")
    return 0


def main(night: Sequence[Part], arguments: Sequence[str], results: Results) -> int:
    if arguments and arguments[0] == "--status":
        results.print_status(night)
        return 0
    if arguments and arguments[0] == "--save":
        print(f"{SAVED} has the results of {results.save()} of {len(night)} parts. To go on in another clone, copy it to the same place there.")
        return 0
    if arguments and arguments[0] == "--keep":
        return keep(night, arguments[1:], results)
    if arguments:
        return parts.main(night, arguments, watcher=results)
    names = results.still_to_run(night)
    if len(names) < len(night):
        print(f"{len(night) - len(names)} of {len(night)} parts keep their results at this commit. Name a part to run it again.", flush=True)
    parts.run_all(parts.with_needs(night, names), results)
    return parts.report([(part, results.of[part.name].outcome) for part in night])


if __name__ == "__main__":
    sys.exit(main(PARTS, sys.argv[1:], Results()))
