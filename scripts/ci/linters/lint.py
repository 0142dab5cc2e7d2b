"""What scripts/lint does once the generated headers are there."""

import sys
import time
from pathlib import Path
from typing import Callable, Iterable, Sequence

import cxx
import scripts
from finding import CannotLint, Finding
from new_lines import NoBase, new_lines

ROOT = Path(__file__).resolve().parents[3]
Linter = Callable[[Path, Sequence[str]], list[Finding]]


def language(root: Path, path: str) -> str:
    """C++, Python, JavaScript, or nothing that is linted here."""
    suffix = Path(path).suffix
    if suffix:
        return {".cc": "C++", ".h": "C++", ".py": "Python", ".js": "JavaScript"}.get(suffix, "")
    with open(root / path, "rb") as file:
        first = file.readline()
    return "Python" if first.startswith(b"#!") and b"python" in first else ""


def lint(root: Path, linters: dict[str, Linter], lines: dict[str, set[int]]) -> list[Finding]:
    """What the linters find in these lines, the languages one after the other."""
    result: list[Finding] = []
    for name, linter in linters.items():
        files = sorted(path for path in lines if language(root, path) == name)
        if not files:
            continue
        start = time.monotonic()
        found = {finding for finding in linter(root, files) if finding.line in lines.get(finding.path, ())}
        result += sorted(found)
        count = sum(len(lines[file]) for file in files)
        print(f"{name}: {len(found)} findings in {count} new lines of {len(files)} files, "
              f"{time.monotonic() - start:.0f} s", file=sys.stderr, flush=True)
    return result


def chosen(root: Path, lines: dict[str, set[int]], files: Iterable[str]) -> dict[str, set[int]]:
    """The new lines of the named files, which may have none."""
    names = {Path(file).resolve().relative_to(root).as_posix() for file in files}
    return {path: numbers for path, numbers in lines.items() if path in names}


def main(arguments: Sequence[str]) -> int:
    compile_commands, *files = arguments
    linters: dict[str, Linter] = {
        "C++": lambda root, sources: cxx.lint(root, sources, Path(compile_commands)),
        "Python": scripts.lint_python,
        "JavaScript": scripts.lint_javascript,
    }
    try:
        lines = new_lines(ROOT)
        found = lint(ROOT, linters, chosen(ROOT, lines, files) if files else lines)
    except NoBase as error:
        print(f"lint: the commit that new lines are counted from cannot be read; in a shallow clone, "
              f"`git fetch --unshallow` brings it. {error}", file=sys.stderr)
        return 2
    except CannotLint as error:
        print(f"lint: {error}", file=sys.stderr)
        return 2
    for finding in found:
        print(finding)
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
