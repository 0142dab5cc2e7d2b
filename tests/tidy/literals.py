"""Panels say what they show, and a Column decides where. A panel with many numbers is laid out by hand again."""

import re
from pathlib import Path

from sources import Problem, code_only, files, read

WINDOW = "app/front_ends/window"
# Dialogs, pages, and the panes of lessons and of Draw logs. Pictures, as in the folders `drawings`, keep their coordinates.
PANEL = re.compile(r"/(dialogs|pages|lessons/panels|draw_logs)/\w+\.\w+$|_(dialogs?|page)\.cc$")
LIMIT = 8  # in 100 lines
STRING = re.compile(r'"(?:\\.|[^"\\\n])*"')
NUMBER = re.compile(r"(?<![\w.])\d[\w.']*")


def check(root: Path) -> list[Problem]:
    problems = []
    for path in files(root, ".cc", ".h", below=(WINDOW, "app/addons/own_raft/window", "app/addons/room/window")):
        text = read(root, path)
        if not PANEL.search(path) or path.endswith(("_keys.cc", "/actions.cc")):
            continue
        numbers, lines = len(NUMBER.findall(STRING.sub('""', code_only(text)))), text.count("\n")
        if 100 * numbers >= LIMIT * lines:
            problems.append(Problem(path, 1, f"{numbers} numbers in {lines} lines; a panel has fewer than {LIMIT} in 100. "
                                             "Let a Column place things (widgets/column.h), or move a picture to drawings/"))
    return problems
