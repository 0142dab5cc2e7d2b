"""clang-tidy on many files in little time.

Nine tenths of its work on a file are the headers. So it gets sources by the dozen, as one file that
includes them. Where two of them do not go together, since both call something by the same name, the
compiler names the second one, and that one has another turn with others of its kind.
"""

import json
import os
import shlex
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Sequence

from finding import CannotLint, Finding, run_linter

SOURCES_AT_ONCE = 40
COMPILER_ERROR = "[clang-diagnostic-error]"
# What app/front_ends/web includes, last of all: the headers of libraries are this machine's.
EMSCRIPTEN = Path("/usr/share/emscripten/cache/sysroot/include")
NEED_EMSCRIPTEN = ("app/addons/room/web/", "app/front_ends/web/", "app/front_ends/node/", "app/addons/own_raft/process/process_js.cc")
# Their headers are not on this system. scripts/ci/other-system compiles them with all warnings instead.
OTHER_SYSTEMS = ("app/support/os/windows/", "app/support/os/macos/", "storage/database_locks_windows")


def _includes_and_definitions(compile_commands: Path) -> list[str]:
    """Those of all sources of the build, together."""
    found: dict[str, str] = {}
    for entry in json.loads(compile_commands.read_text(encoding="utf-8")):
        words = shlex.split(entry["command"])
        for word, following in zip(words, words[1:] + [""]):
            if word == "-isystem":
                found[following] = f"-isystem{following}"
            elif word.startswith("-I"):
                found[word] = word
            elif word.startswith("-D"):
                found[word.split("=")[0]] = word
    return list(found.values())


def _run_together(root: Path, options: Sequence[str], files: Sequence[str], only_compile: bool = False) -> list[Finding]:
    with tempfile.TemporaryDirectory() as folder:
        together = Path(folder) / "together.cc"
        together.write_text("".join(f'#include "{root / file}"\n' for file in files), encoding="utf-8")
        compiler = ["-std=c++23", "-ferror-limit=0", *options]
        if only_compile:
            return run_linter(["clang++-22", "-fsyntax-only", "-fno-caret-diagnostics", *compiler, str(together)], root)
        return run_linter(["clang-tidy-22", "--quiet", f"--config-file={root}/.clang-tidy", "--header-filter=.*",
                           "--checks=-bugprone-suspicious-include", "--warnings-as-errors=-*", str(together), "--",
                           *compiler], root)


def _lint_group(root: Path, options: Sequence[str], files: Sequence[str]) -> tuple[list[Finding], list[str]]:
    """What is found, and the files that do not go with the others. Checks say little about code with errors."""
    errors = [finding for finding in _run_together(root, options, files, only_compile=True) if "error: " in finding.message]
    if errors and len(files) == 1:
        raise CannotLint(f"{files[0]} does not compile with clang++: {errors[0]}")
    blamed = {finding.path for finding in errors}
    again = [file for file in files if file in blamed]
    good = [file for file in files if file not in blamed]
    if errors and (not again or not good):
        # Nobody knows who is to blame: one by one.
        return [finding for file in files for finding in _lint_group(root, options, [file])[0]], []
    if errors:
        # The compiler reports only the first of several files that define a name again.
        found, more = _lint_group(root, options, good)
        return found, again + more
    found = _run_together(root, options, good)
    for finding in found:
        if finding.message.endswith(COMPILER_ERROR):
            raise CannotLint(str(finding))
    return found, again


def lint(root: Path, files: Sequence[str], compile_commands: Path) -> list[Finding]:
    """Lints sources and headers. They may bring findings about other files that they include."""
    options = [*_includes_and_definitions(compile_commands), "-idirafter", str(EMSCRIPTEN)]
    found: set[Finding] = set()
    files = [file for file in files if not file.startswith(OTHER_SYSTEMS)]
    waiting = sorted(file for file in files if EMSCRIPTEN.exists() or not file.startswith(NEED_EMSCRIPTEN))
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        while waiting:
            groups = [waiting[at:at + SOURCES_AT_ONCE] for at in range(0, len(waiting), SOURCES_AT_ONCE)]
            waiting = []
            for findings, again in pool.map(lambda group: _lint_group(root, options, group), groups):
                found.update(findings)
                waiting += again
    return sorted(found)
