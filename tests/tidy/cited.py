"""What a page names in the sources is there: tests as `Suite.Test`, members as `Class::member`."""

import re
from pathlib import Path

from sources import Problem, files, read

TEST = re.compile(r"`([A-Z]\w+\.[A-Z]\w+)`")
DEFINED = re.compile(r"\bTEST(?:_F|_P)?\(\s*(\w+)\s*,\s*(\w+)\s*\)")
MEMBER = re.compile(r"`(?:\w+::)?([A-Z]\w+)::(\w+)(?:\(\))?`")


def check(root: Path) -> list[Problem]:
    tests = {f"{suite}.{name}" for path in files(root, ".cc", below=("tests",))
             for suite, name in DEFINED.findall(read(root, path))}
    sources = [set(re.findall(r"\w+", read(root, path)))
               for path in files(root, ".h", ".cc", below=("raft", "kv", "storage", "app"))]
    problems = []
    for path in files(root, ".md", below=("docs", "tests")):
        for number, line in enumerate(read(root, path).splitlines(), 1):
            problems += [Problem(path, number, f"there is no test {name}") for name in TEST.findall(line) if name not in tests]
            # A file that names both: the class's own, or one with its functions.
            problems += [Problem(path, number, f"there is no {name}::{member}") for name, member in MEMBER.findall(line)
                         if not any({name, member} <= words for words in sources)]
    return problems
