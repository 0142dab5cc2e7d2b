"""Runs the commands of the README and of the pages for users, with the installed program. README.md has the rules."""

import argparse
import sys
from collections import Counter
from pathlib import Path

from page import ROOT, pages_for_users
from reader import FAILED, FORM, NIGHT, NOT_RUN, PASSED, SKIPPED, new_reader


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    program = parser.add_mutually_exclusive_group(required=True)
    program.add_argument("--build", type=Path, help="install the program from this build folder")
    program.add_argument("--prefix", type=Path, help="use the program that is installed here")
    parser.add_argument("--night", action="store_true", help="also run the commands that are slow or need something")
    parser.add_argument("pages", nargs="*", default=pages_for_users(), help="such as docs/guide.md; default: all")
    arguments = parser.parse_args()
    counts: Counter[str] = Counter()
    with new_reader(arguments.build, arguments.prefix, arguments.night) as reader:
        for page in arguments.pages:
            for verdict, report in reader.follow(page, (ROOT / page).read_text(encoding="utf-8")):
                counts[verdict] += 1
                print(f"{verdict}: {report}", flush=True)
    print(", ".join(f"{counts[verdict]} {verdict.lower()}" for verdict in (PASSED, FAILED, SKIPPED, NIGHT, NOT_RUN, FORM)))
    if counts[FAILED]:
        return 1
    return 77 if counts[SKIPPED] else 0


if __name__ == "__main__":
    sys.exit(main())
