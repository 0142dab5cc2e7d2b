"""One thing has one name (docs/glossary.md). Former names stay out of the screen's texts, the lessons and the manual.

Only words without another sense are listed: a session can be a client's, and a cable a projector's.
"""

import re
from pathlib import Path

import words
from sources import Problem, files, read

FORMER_NAMES = {
    r"demo mode|演示模式": "class picture",
    r"playlist|播放列表": "lecture",
    r"turning point|转折点": "moment",
    r"Session > |会话 > ": "Run > ",
    r"run file": "recording",
    r"command field": "console",
    r"Find a command|查找命令": "Find an action",
    r"(broken|cut) cable|网线": "link",
    r"\bislands?\b": "side of a partition",
    r"propert(y|ies) (holds?|(is|are|was) violated)": "check",
    r"Copy link|复制链接": "Copy web address",
    r"as a learner\*\*|^Try as a learner": "student",
}
# Commands, files and addresses keep their names.
NO_PROSE = re.compile(r"`[^`]*`|\]\([^)]*\)|\.playlist")


def texts(root: Path) -> list[tuple[str, int, str]]:
    """(path, line, text) of all that users read."""
    found = []
    if (root / words.catalogs.MAIN).exists():
        found += [(*place, f"{english} {chinese}") for english, (place, chinese) in words.table(root).items()]
    for path in files(root, ".md", ".playlist"):
        if path == "docs/reference.md":  # generated from the help, where "run FILE" is a command
            continue
        if path == "README.md" or path.startswith(("docs/", "lessons/", "assets/puzzles/")):
            found += [(path, line, text) for line, text in enumerate(read(root, path).splitlines(), 1)]
    return found


def check(root: Path) -> list[Problem]:
    any_former = re.compile("|".join(FORMER_NAMES), re.I)
    problems = []
    for path, line, text in texts(root):
        if match := any_former.search(NO_PROSE.sub("", text)):
            name = next(name for pattern, name in FORMER_NAMES.items() if re.fullmatch(pattern, match[0], re.I))
            problems.append(Problem(path, line, f'write "{name}", not "{match[0]}"'))
    return problems
