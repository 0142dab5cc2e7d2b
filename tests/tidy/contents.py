"""The manual keeps its order: its table of contents has every page, the README stays short, and each released address still leads somewhere."""

import re
from pathlib import Path

from links import LINK, anchors
from sources import Problem, files, read

CONTENTS = "docs/README.md"
ADDRESSES = "tests/tidy/addresses.txt"
MOST_README_LINES = 120
# The first line of a page that only leads on to others.
MOVED = "# Moved"


def released_addresses(root: Path) -> list[list[str]]:
    """Each page, followed by the names of its headings."""
    return [line.split() for line in read(root, ADDRESSES).splitlines() if not line.startswith("#")]


def lost_addresses(root: Path) -> list[Problem]:
    problems = []
    for page, *names in released_addresses(root):
        if not (root / page).exists():
            problems.append(Problem(page, 1, f"people have links to this page: keep one that begins with '{MOVED}'"))
            continue
        text = read(root, page)
        kept = anchors(text) | set(re.findall(r'<a id="([^"]+)">', text))
        problems += [Problem(page, 1, f'people have links to #{name}: put <a id="{name}"></a> on a line before its text, or a link to it')
                     for name in names if name not in kept and not text.startswith(MOVED)]
    return problems


def changelog_problems(root: Path) -> list[Problem]:
    versions = re.findall(r"^## ([\d.]+)\n\n(.*)", read(root, "CHANGELOG.md"), re.M)
    return [Problem("CHANGELOG.md", 1, f"{version} must begin with '### When you upgrade'") for version, first in versions
            if version not in ("0.1.0", "0.2.0") and first != "### When you upgrade"]


def version_problems(root: Path) -> list[Problem]:
    """The changelog's newest version and the README's downloads are those of the program."""
    version = re.findall(r"^project\(\w+ VERSION ([\d.]+)", read(root, "CMakeLists.txt"), re.M)[0]
    named = {"CHANGELOG.md": re.findall(r"^## ([\d.]+)$", read(root, "CHANGELOG.md"), re.M)[:1],
             "README.md": re.findall(r"raftarium[-_](\d+\.\d+\.\d+)", read(root, "README.md"))}
    return [Problem(path, 1, f"it names the version {other}, but CMakeLists.txt has {version}")
            for path, others in named.items() for other in sorted(set(others) - {version})]


def check(root: Path) -> list[Problem]:
    pages = {path: read(root, path) for path in files(root, ".md", below=("docs",))}
    listed = {CONTENTS, *(f"docs/{link}" for link in LINK.findall(pages[CONTENTS]))}
    problems = [Problem(path, 1, f"{CONTENTS} does not list this page") for path, text in pages.items()
                if path not in listed and not text.startswith(MOVED)]
    if (lines := read(root, "README.md").count("\n")) > MOST_README_LINES:
        problems.append(Problem("README.md", 1, f"{lines} lines, more than {MOST_README_LINES}"))
    return problems + lost_addresses(root) + changelog_problems(root) + version_problems(root)
