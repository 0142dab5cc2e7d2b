"""The files zh.po: which sources each one translates, their entries, and the calls of gettext's tools."""

import ast
import re
import subprocess
from dataclasses import dataclass
from pathlib import Path

MAIN = "app/support/words/zh.po"
# An entry with this comment is a text that the program gets from a table or a file, so xgettext cannot see it.
UNMARKED = "looked up at run time"
XGETTEXT = ["xgettext", "--language=C++", "--from-code=UTF-8", "--force-po", "--output=-", "--keyword", "--keyword=tr", "--keyword=tr_later",
            "--keyword=phrase", *(f"--flag={name}:1:impossible-c-format" for name in ("tr", "tr_later", "phrase"))]
TEXTS = re.compile(r'^msgid ((?:".*"\n)+)msgstr ((?:".*"\n?)+)', re.M)


@dataclass
class Entry:
    english: str
    chinese: str
    comments: str
    line: int


def entries_in(text: str) -> list[Entry]:
    """Returns the entries of a .po file in their order. The first one is its header, which has no English."""
    entries, end, line = [], 0, 1
    for found in TEXTS.finditer(text):
        comments = text[end:found.start()]
        english, chinese = (ast.literal_eval(f"({strings})") for strings in found.groups())
        entries.append(Entry(english, chinese, comments, line + comments.count("\n")))
        end, line = found.end(), line + comments.count("\n") + found[0].count("\n")
    return entries


def catalogs(root: Path) -> list[str]:
    """Returns the paths of the program's file and then of the add-ons' files, as the build joins them."""
    return [MAIN, *sorted(path.relative_to(root).as_posix() for path in root.glob("app/addons/*/zh.po"))]


def run(root: Path, command: list[str], given: str = "") -> str:
    return subprocess.run(command, cwd=root, input=given, stdout=subprocess.PIPE, encoding="utf-8", check=True).stdout


def sources_in(root: Path, *folders: str) -> list[str]:
    paths = [path for folder in folders for ending in ("*.cc", "*.h") for path in (root / folder).rglob(ending)]
    return sorted(path.relative_to(root).as_posix() for path in paths)


def template_of(root: Path, catalog: str, work: Path) -> Path:
    """Writes the texts that this catalog must translate into the folder `work`. An add-on need not repeat those of the program."""
    def extract(name: str, sources: list[str], *more: str) -> str:
        (work / name).write_text(run(root, [*XGETTEXT, "--files-from=-", *more], "\n".join(sources)), encoding="utf-8")
        return str(work / name)

    if catalog == MAIN:
        # The reason why a node halts is kept in English, and is translated when it is shown.
        parts = [extract("app.pot", [path for path in sources_in(root, "app") if not path.startswith("app/addons/")]),
                 extract("libraries.pot", sources_in(root, "raft", "kv"), "--keyword=halt")]
    else:
        parts = [extract("addon.pot", sources_in(root, str(Path(catalog).parent)), f"--exclude-file={MAIN}")]
    unmarked = run(root, ["msggrep", "--force-po", "--extracted-comment", "-F", "-e", UNMARKED, catalog])
    untranslated = run(root, ["msgfilter", "--force-po", "--keep-header", "sed", "d"], unmarked) if "\n\n" in unmarked else ""
    (work / "unmarked.pot").write_text(untranslated, encoding="utf-8")
    template = work / "template.pot"
    template.write_text(run(root, ["msgcat", "--force-po", "--use-first", *parts, str(work / "unmarked.pot")]), encoding="utf-8")
    return template
