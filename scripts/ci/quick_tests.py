"""Runs the quick tests, and says how many others are left: quick_tests.py BUILD_FOLDER JOBS.

With `--targets` in the place of JOBS, it only prints what they need built. The function `quick` in tests/CMakeLists.txt marks them.
"""

import json
import subprocess
import sys
import xml.etree.ElementTree
from pathlib import Path

from chosen_tests import NOT_BUILT, choose, programs_in


def ctest_arguments(build: Path) -> list[str]:
    """A program's tests have its name as their label, and the other quick tests have the label `quick`."""
    programs = (build / "quick_programs.txt").read_text(encoding="utf-8").split()
    return ["-L", f"^({'|'.join(['quick', *programs])})$"]


def least_count_of_all(build: Path) -> int:
    """A program that is not built cannot list its tests. Its sources name them, but a test with parameters only once."""
    listed = subprocess.run(["ctest", "--test-dir", str(build), "-E", NOT_BUILT, "--show-only=json-v1"],
                            capture_output=True, text=True, check=True).stdout
    known = json.JSONDecoder().raw_decode(listed, listed.index("{"))[0]["tests"]
    return len(known) + sum(len(program.tests) for program in programs_in(build) if not (build / program.name).exists())


def last_lines(junit: Path, count_of_all: int) -> str:
    results = [test.get("status") for test in xml.etree.ElementTree.parse(junit).getroot().iter("testcase")]
    passed, failed = results.count("run"), results.count("fail")
    not_run = len(results) - passed - failed
    return (f"{passed} passed, {failed} failed" + (f", {not_run} skipped" if not_run else "") +
            f"\nAt least {count_of_all - len(results)} more tests are left to: scripts/test --all")


def run(build: Path, jobs: str) -> int:
    junit = build / "quick.xml"
    junit.unlink(missing_ok=True)
    status = subprocess.run(["ctest", "--test-dir", str(build), "-j", jobs, "--output-on-failure", "--no-tests=error", "--no-label-summary",
                             "--output-junit", str(junit), *ctest_arguments(build)], check=False).returncode
    if junit.exists():
        print(last_lines(junit, least_count_of_all(build)))
    return status


if __name__ == "__main__":
    folder = Path(sys.argv[1])
    if sys.argv[2] == "--targets":
        print(*choose(folder, ctest_arguments(folder))[1], sep="\n")
    else:
        sys.exit(run(folder, sys.argv[2]))
