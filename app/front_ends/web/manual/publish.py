"""Makes the site's manual with MkDocs: publish.py OUT, where OUT is the folder `manual` of the site.

docs/README.md gives the order. A file outside docs/ comes along if a page links to it.
The menu, logo, fonts and colours are those of the lessons, so pack.py must have written the site.
"""

import itertools
import json
import posixpath
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent))
from pack import ROOT, page_fonts, text_of  # noqa: E402

CONTENTS = "docs/README.md"
CODE_OR_LINK = re.compile(r"`[^`]*`|\]\((?![a-z]+:|#)([^)\s]+)\)")
FENCE = re.compile(r" *(```+)")
ITEM = re.compile(r"(-|\d+\.) ")
# MkDocs would look for a link's target in the manual, unless the link has a scheme.
ON_SITE = "site:"


def place_of(path: str) -> str:
    """Where a file of the tree is in the manual."""
    return path.removeprefix("docs/") if path.startswith("docs/") else f"source/{path}"


def page_of_site(address: str) -> str | None:
    """The site has its own pages for lessons, puzzles and downloads."""
    if address == "README.md#download-it":
        return "downloads/index.html"
    lesson = re.fullmatch(r"(?:assets/)?(lessons|puzzles)/(zh/)?(.*)\.md", address)
    return f"{lesson[2] or ''}{lesson[1]}/{lesson[3].replace('README', 'index')}.html" if lesson else None


def with_links_of_site(line: str, page: str, linked: list[str]) -> str:
    """Adds the files to which the line links to `linked`."""
    def moved(match: re.Match[str]) -> str:
        if not match[1]:
            return match[0]
        address = posixpath.normpath(posixpath.join(posixpath.dirname(page), match[1]))
        if elsewhere := page_of_site(address):
            return f"]({ON_SITE}{'../' * (place_of(page).count('/') + 1)}{elsewhere})"
        linked.append(address.partition("#")[0])
        return f"]({posixpath.relpath(place_of(address), posixpath.dirname(place_of(page)) or '.')})"

    return CODE_OR_LINK.sub(moved, line)


def for_mkdocs(page: str, linked: list[str]) -> str:
    """Its Markdown differs from GitHub's: what belongs to an item of a list must be indented by four."""
    lines, fence, indent = [], "", 0
    for line in (ROOT / page).read_text(encoding="utf-8").splitlines():
        mark = FENCE.match(line)
        if not fence and line and not line.startswith(" "):
            item = ITEM.match(line)
            indent = len(item[0]) if item else 0
        elif indent and line:
            line = "    " + line[indent:]
        if mark and fence in ("", mark[1]):
            fence = "" if fence else mark[1]
        lines.append(line if fence else with_links_of_site(line, page, linked))
    return "\n".join(lines) + "\n"


def copy_pages(folder: Path) -> None:
    waiting = [f"docs/{page.name}" for page in (ROOT / "docs").glob("*.md")]
    while waiting:
        path = waiting.pop()
        to = folder / place_of(path)
        if not to.exists():
            to.parent.mkdir(parents=True, exist_ok=True)
            to.write_bytes(for_mkdocs(path, waiting).encode() if path.endswith(".md") else (ROOT / path).read_bytes())


def navigation() -> list[object]:
    groups = for_mkdocs(CONTENTS, []).split("\n## ")[1:]
    return [{"All pages": "README.md"},
            *({group.partition("\n")[0]: [{title: page} for title, page in re.findall(r"^- \[(.*?)\]\((.*?)\)", group, re.M)]}
              for group in groups)]


def part_of(text: str, pattern: str) -> str:
    found = re.search(pattern, text, re.S)
    if not found:
        sys.exit(f"The manual takes its look from the lessons' pages, but nothing there matches {pattern}")
    return found[1]


def add_look_of_lessons(theme: Path, site: Path) -> None:
    """Writes the files that main.html and mkdocs.yml name."""
    menu = part_of((site / "lessons/index.html").read_text(encoding="utf-8"), r'<header class="bar">(<nav>.*?</nav>)')
    current = ' aria-current="page"'
    menu = menu.replace(current, "").replace('manual/index.html"', f'manual/index.html"{current}')
    logo = part_of(text_of("icons.svg"), r'(<symbol id="i-logo".*?</symbol>)')
    (theme / "menu.html").write_text(f"<svg hidden>{logo}</svg>" + menu.replace('href="../', 'href="{{ base_url }}/../'), encoding="utf-8")
    style = part_of(text_of("page.css"), r"\A(.*)/\* The manual takes the rules above")
    for number, (name, font) in enumerate(page_fonts().items()):
        family, weight = name.split(":")
        (theme / f"font-{number}.woff").write_bytes(font)
        style += f'@font-face {{ font-family: "{family}"; font-weight: {weight}; font-display: swap; src: url(font-{number}.woff); }}\n'
    (theme / "site.css").write_text(style, encoding="utf-8")


def with_heads_in_cells(table: re.Match[str]) -> str:
    """A phone shows the cells of a row below each other, so each needs its column's head."""
    heads = itertools.cycle(re.sub(r"<.*?>", "", head).replace('"', "&quot;") for head in re.findall(r"<th>(.*?)</th>", table[0]))
    return re.sub("<td>", lambda _: f'<td data-head="{next(heads)}">', table[0])


def finish(out: Path) -> None:
    for page in out.rglob("*.html"):
        text = re.sub(r"(?s)<table>.*?</table>", with_heads_in_cells, page.read_text(encoding="utf-8"))
        page.write_text(text.replace(f'href="{ON_SITE}', 'href="'), encoding="utf-8")
    for worker in out.glob("assets/javascripts/workers/search*.js"):
        worker.write_bytes(b"\n".join(file.read_bytes() for file in (HERE / "signs.js", worker, HERE / "word_forms.js", HERE / "ranking.js")))
    for unused in (*out.rglob("*.map"), *out.glob("sitemap.*"), out / "404.html"):
        unused.unlink()
    shutil.rmtree(out / "assets/javascripts/lunr")  # the search in other languages
    shutil.copy("/usr/share/doc/mkdocs-material/copyright", out / "licences.txt")


def main(out: Path) -> int:
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        copy_pages(folder / "docs")
        shutil.copytree(HERE / "theme", folder / "theme")
        shutil.copy(ROOT / "assets/desktop/raftarium.svg", folder / "theme")
        add_look_of_lessons(folder / "theme", out.parent)
        settings = (HERE / "mkdocs.yml").read_text(encoding="utf-8") + f"nav: {json.dumps(navigation())}\n"
        (folder / "mkdocs.yml").write_text(settings, encoding="utf-8")
        done = subprocess.run(["mkdocs", "build", "--strict", "--site-dir", out], cwd=folder, capture_output=True, text=True, check=False)
    if done.returncode != 0:
        print(f"MkDocs could not make the manual:\n{done.stderr}", file=sys.stderr)
        return 1
    finish(out)
    return 0


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1]).resolve()) if len(sys.argv) == 2 else __doc__)
