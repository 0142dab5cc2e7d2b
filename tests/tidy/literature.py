"""Every section or figure that a lesson cites has a summary in literature.md."""

import re
from pathlib import Path

from sources import Problem, files, read

PAGE = "tests/tidy/literature.md"
WORK = {"paper": "paper", "论文": "paper", "thesis": "thesis", "博士论文": "thesis"}
# A work, or a place in the one that was named last.
CITED = re.compile(r"(?P<work>博士论文|论文|\bpaper\b|\bthesis\b)|§\s?(?P<section>\d+(?:\.\d+)*)|(?:\bfigure\s|图\s?)(?P<figure>\d+)",
                   re.IGNORECASE)
HEAD = re.compile(r"^\| (paper|thesis) \| \|$")


def places(text: str, work: str) -> list[tuple[str, str]]:
    """The places that a line cites, each with its work; `work` until another is named."""
    found = []
    for match in CITED.finditer(text):
        if match["work"]:
            work = WORK[match["work"].lower()]
        elif match["section"]:
            found.append((work, "§" + match["section"]))
        else:
            found.append((work, "figure " + match["figure"]))
    return found


def listed(page: str) -> set[tuple[str, str]]:
    """The places of the tables of sources: those in the first column of a row that says something."""
    found: set[tuple[str, str]] = set()
    work = ""
    for line in page.splitlines():
        head = HEAD.match(line)
        if head:
            work = head[1]
        elif not line.startswith("|"):
            work = ""
        elif work and line.split("|")[2].strip():
            found.update(places(line.split("|")[1], work))
    return found


def check(root: Path) -> list[Problem]:
    known = listed(read(root, PAGE)) if (root / PAGE).exists() else set()
    return [Problem(path, number, f"{PAGE} does not say what stands in {place} of the {work}")
            for path in files(root, ".md", below=("lessons", "assets/puzzles"))
            for number, line in enumerate(read(root, path).splitlines(), 1)
            for work, place in places(line, "paper") if (work, place) not in known]
