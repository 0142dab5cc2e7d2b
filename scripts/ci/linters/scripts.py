"""flake8 and mypy on Python, eslint and tsc on JavaScript."""

from pathlib import Path
from typing import Sequence

from finding import CannotLint, Finding, run_linter

HERE = Path(__file__).resolve().parent
NODE = "app/front_ends/node/"  # modules for Node.js
TSC = str(HERE.parents[2] / "build/node_modules/.bin/tsc")


def _read_whole(found: list[Finding], syntax_error: str) -> list[Finding]:
    """A file with a syntax error was not looked at, whatever line that error is in."""
    for finding in found:
        if finding.message.startswith(syntax_error):
            raise CannotLint(str(finding))
    return found


def lint_python(root: Path, files: Sequence[str]) -> list[Finding]:
    """Mistakes in all of them, and types in sources; tests need none."""
    found = _read_whole(run_linter(["flake8", f"--config={HERE}/python.ini", *files], root), "E999")
    sources = [file for file in files if not file.startswith("tests/")]
    if sources:
        found += run_linter(["mypy", f"--config-file={HERE}/python.ini", *sources], root)
    return found


def lint_javascript(root: Path, files: Sequence[str]) -> list[Finding]:
    """Mistakes in all of them; types where a folder's types.d.ts says what the checker cannot know."""
    # Debian's modules lie where only Debian's own node looks for them.
    eslint = ["env", "NODE_PATH=/usr/share/nodejs", "eslint", "--no-eslintrc", f"--config={HERE}/eslint.json",
              "--format=unix"]
    folders = {Path(file).parent for file in files if (root / file).parent.joinpath("types.d.ts").exists()}
    typed = [file for file in files if Path(file).parent in folders]
    modules = [file for file in files if file.startswith(NODE)]
    alone = [file for file in files if file not in typed + modules]
    found = run_linter([*eslint, *alone], root) if alone else []
    if modules:
        found += run_linter([*eslint, "--env=node", *modules], root)
        found += run_linter([TSC, "--project", NODE + "lib"], root)
    if typed:
        # These see each other's names, which the type checker follows.
        found += run_linter([*eslint, "--rule=no-undef: 0", "--rule=no-unused-vars: [2, {vars: local}]", *typed], root)
    for folder in sorted(folders):
        sources = sorted(str(path.relative_to(root)) for path in (root / folder).glob("*.js"))
        found += run_linter([TSC, "--noEmit", "--allowJs", "--checkJs", "--strict", "--target", "es2021",
                             "--lib", "dom,dom.iterable,es2021", *sources, f"{folder}/types.d.ts"], root)
    return _read_whole(found, "Parsing error")
