#!/usr/bin/env python3
"""Runs the named checks of the tree, or all: tidy.py [CHECK...]. CHECKS lists them."""

import sys
from pathlib import Path

import cited
import contents
import determinism
import layers
import length
import links
import listed
import literals
import literature
import manual
import mistakes
import names
import pasted
import places
import portable
import steps
import walk
import words

CHECKS = {module.__name__: module.check for module in (layers, listed, determinism, portable, places, length, literals, words,
                                                      steps, cited, links, literature, manual, pasted, contents, names, mistakes, walk)}
ROOT = Path(__file__).resolve().parent.parent.parent


def main(chosen):
    unknown = [name for name in chosen if name not in CHECKS]
    if unknown:
        print(f"tidy: no check is called {unknown[0]}; there are: {' '.join(CHECKS)}", file=sys.stderr)
        return 1
    problems = [problem for name in chosen or CHECKS for problem in CHECKS[name](ROOT)]
    for problem in problems:
        print(problem)
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
