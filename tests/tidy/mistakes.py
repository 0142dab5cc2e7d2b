"""The libraries know no model numbers, and Step can fold each mistake in the code that it shows (raft/mistakes.h)."""

import re
from pathlib import Path

from sources import Problem, code_only, files, read

LIBRARIES = ("raft", "kv", "storage")
MODEL = re.compile(r"\b[Mm]odels? (?:version )?\d|\bk\w*(?:Model|Rules)(?:Version)?\b"
                   r"|(?<![\w/])(?:rules|model)_?\s*(?:[<>=!]=?|\(\))|\.(?:rules|model)\b")
SHOWN = "app/explaining/step/CMakeLists.txt"
# The mistake comes first, and nothing but `&&` may follow it. So the whole statement does nothing while the mistake is off.
FOLDABLE = re.compile(r"^( +)if \(wrong\((?:node, )?Mistake::k\w+\)(?P<rest>\)| &&)(?P<statement>.*\n(?:\1[ }].*\n)*)(?P<next>.*)", re.M)


def has_alternative(condition: str) -> bool:
    """True if the condition, which begins inside the brackets of an `if`, has `||` outside further brackets."""
    depth = 0
    for token in re.findall(r"[()]|\|\|", condition):
        depth += {"(": 1, ")": -1}.get(token, 0)
        if depth < 0 or (depth == 0 and token == "||"):
            return depth == 0
    return False


def unfoldable_lines(code: str) -> list[int]:
    numbers = []
    for use in re.finditer(r"Mistake::k", code):
        start = code.rfind("\n", 0, use.start()) + 1
        found = FOLDABLE.match(code, start)
        if (not found or use.start() > found.start("rest") or has_alternative(found["rest"] + found["statement"])
                or re.search(r"\belse\b", found["statement"] + found["next"])):
            numbers.append(code.count("\n", 0, start) + 1)
    return numbers


def check(root: Path) -> list[Problem]:
    problems = []
    shown = read(root, SHOWN).split() if (root / SHOWN).exists() else []
    for path in files(root, ".cc", ".h", below=LIBRARIES):
        text = read(root, path)
        problems += [Problem(path, number, "the libraries know no models. Make the old behaviour a mistake, and list it in app/simulation/models")
                     for number, line in enumerate(text.splitlines(), 1) if MODEL.search(line)]
        if path.endswith(".cc") and (path in shown or path + ")" in shown):
            problems += [Problem(path, number, "Step cannot fold this mistake. "
                                               "Begin a statement of its own with `if (wrong(`, without `||` or `else`")
                         for number in unfoldable_lines(code_only(text))]
    return problems
