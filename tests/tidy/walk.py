"""The walk knows kinds of values, but no rule and no sentence. So it cannot grow a branch for one situation."""

import re
from pathlib import Path

from sources import Problem, code_only, files, read

WALK = tuple(f"app/explaining/why/{name}.cc" for name in ("walk", "missing", "ranking", "past"))
TABLES = "app/simulation/decisions"
ROW = re.compile(r"\{OF_\w+\((k\w+)\)")
STRING = re.compile(r'"((?:\\.|[^"\\\n])*)"')
# Without one of these, code cannot get at a rule or at its name.
RULE = re.compile(r"\b(?:World|Any)?Rule\b|\brule_name\b|\binfo\(\)\.name\b")
SENTENCE = re.compile(r"\b(?:phrase|tr|tr_later)\(|\bPhrase\b")


def check(root: Path) -> list[Problem]:
    names = {name for path in files(root, ".cc", below=(TABLES,)) for name in ROW.findall(read(root, path))}
    names |= {re.sub(r"(?<!^)(?=[A-Z])", "-", name[1:]).lower() for name in names}
    problems = []
    for path in WALK:
        if not (root / path).exists():
            problems.append(Problem(path, 1, "this file of the walk is gone; list the new one in tests/tidy/walk.py"))
            continue
        text = read(root, path)
        for number, (line, code) in enumerate(zip(text.splitlines(), code_only(text).splitlines()), 1):
            if RULE.search(code) or names.intersection(STRING.findall(line)):
                problems.append(Problem(path, number, f"the walk names no rule. Give the rule's row in {TABLES} a column instead"))
            if SENTENCE.search(code):
                problems.append(Problem(path, number, "the walk has no sentences. They belong in a rule's row, or in chain_words.cc"))
    return problems
