"""The manual keeps its order: its table of contents has every page, and the README stays short."""

import re
from pathlib import Path

from links import LINK
from sources import Problem, files, read

CONTENTS = "docs/README.md"
MOST_README_LINES = 120


def changelog_problems(root: Path) -> list[Problem]:
    versions = re.findall(r"^## ([\d.]+|Unreleased)\n\n(.*)", read(root, "CHANGELOG.md"), re.M)
    return [Problem("CHANGELOG.md", 1, f"{version} must begin with '### When you upgrade'") for version, first in versions
            if version != "0.1.0" and first != "### When you upgrade"]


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
    problems = [Problem(path, 1, f"{CONTENTS} does not list this page") for path in pages if path not in listed]
    if (lines := read(root, "README.md").count("\n")) > MOST_README_LINES:
        problems.append(Problem("README.md", 1, f"{lines} lines, more than {MOST_README_LINES}"))
    return problems + changelog_problems(root) + version_problems(root)
