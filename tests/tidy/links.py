"""Where a page leads to is there: linked pages and their headings, files that a page names, pages that any file names."""

import re
from pathlib import Path

from sources import Problem, files, read

LINK = re.compile(r"\]\(([^)\s]+)\)")
FENCE = re.compile(r"^(```+|~~~+)")
# A file or folder of the tree, named in code; one with capitals stands for many, such as tests/fuzzers/corpus/TARGET.
NAMED = re.compile(r"`((?:app|assets|docs|kv|lessons|raft|scripts|storage|tests)/[a-z0-9_./-]*(?:README\.md)?)`")
PAGE = re.compile(r"\bdocs/[\w/-]+\.md\b")
HOLDERS = (".md", ".h", ".cc", ".py", ".txt", ".proto", ".jsonl", "")


def anchor(heading: str) -> str:
    """As the pages' readers on the web make it of a heading."""
    text = re.sub(r"\[([^\]]*)\]\([^)]*\)|[`*]", r"\1", heading.strip()).lower()
    return re.sub(r"[^\w\- ]", "", text).replace(" ", "-")


def prose(text: str) -> list[tuple[int, str]]:
    """The numbered lines outside fenced blocks."""
    found, fence = [], None
    for number, line in enumerate(text.splitlines(), 1):
        mark = FENCE.match(line)
        if mark and fence in (None, mark[1]):
            fence = None if fence else mark[1]
        elif not fence:
            found.append((number, line))
    return found


def anchors(text: str) -> set[str]:
    """Those of headings."""
    return {anchor(line.lstrip("#")) for _, line in prose(text) if re.match(r"#+ ", line)}


def broken(root: Path, page: str, link: str) -> str | None:
    """What is wrong with a link on a page, or None."""
    if re.match(r"[a-z]+:", link):
        return None
    target, _, part = link.partition("#")
    file = (root / page).parent / target if target else root / page
    if not file.exists():
        return f"there is no {target}"
    if part and part not in anchors(file.read_text(encoding="utf-8")):
        return f"{target or page} has no heading #{part}"
    return None


def check(root: Path) -> list[Problem]:
    problems = []
    for path in files(root, *HOLDERS):
        if path.startswith(("tests/tidy/", "tests/fuzzers/corpus/", "tests/lesson/")):
            continue
        text = read(root, path)
        if path.endswith(".md"):
            for number, line in prose(text):
                problems += [Problem(path, number, wrong) for link in LINK.findall(re.sub(r"`[^`]*`", "", line))
                             if (wrong := broken(root, path, link))]
                problems += [Problem(path, number, f"there is no {name}") for name in NAMED.findall(line)
                             if not (root / name).exists()]
        for number, line in enumerate(text.splitlines(), 1):
            problems += [Problem(path, number, f"there is no {page}") for page in PAGE.findall(line)
                         if not (root / page).exists() and f"`{page}`" not in line]
    return problems
