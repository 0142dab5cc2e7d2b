"""Makes the pages of the browser edition from what emscripten has built.

raftarium.html holds everything and starts from anywhere, a disk or a mail too. site/ has the same in parts, for hosts that
compress what they send and for browsers that keep it, and a page for each lesson and puzzle.
lab.go is assets/lab/lab.go with raftarium.html inside, for its option -page.
"""

import argparse
import base64
import gzip
import hashlib
import html
import json
import re
import shutil
import struct
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

from unused_texts import ENTRIES, without_unused_texts

ROOT = Path(__file__).resolve().parents[3]
sys.path.insert(0, str(ROOT / "scripts/tools"))
import licences  # noqa: E402

PAGE = ROOT / "app/front_ends/web/page"
FONTS = Path("/usr/share/fonts")
# Each font, with the family and the weights under which pages use it.
FACES = {
    "opentype/inter/Inter-Regular.otf": "Inter:400",
    "opentype/inter/Inter-Medium.otf": "Inter:500",
    "opentype/inter/Inter-SemiBold.otf": "Inter:600 900",
    "truetype/jetbrains-mono/JetBrainsMono-Regular.ttf": "JetBrains Mono:400 500",
    "truetype/jetbrains-mono/JetBrainsMono-Bold.ttf": "JetBrains Mono:600 900",
}
CHINESE = "truetype/wqy/wqy-microhei.ttc"
SIGNS = "truetype/ancient-scripts/Symbola_hint.ttf"
# All of its signs would add a megabyte to the page. These are arrows, mathematics, and the emoji that slides often have.
COMMON_SIGNS = ("U+200D,U+FE0F,U+2190-22FF,U+2308-230B,U+231A-231B,U+23F0-23F3,U+25B6,U+25CB,U+25CF,U+2605-2606,U+2610-2612,U+26A0-26A1,"
                "U+26D4,U+2705,U+2713-2718,U+274C-2757,U+2764,U+2795-2797,U+27A1,U+2B05-2B07,U+2B50,U+2B55,U+1F389,U+1F449,U+1F44D-1F44E,"
                "U+1F451,U+1F480,U+1F4A1,U+1F4A5,U+1F4BE,U+1F512,U+1F525,U+1F5F3,U+1F600,U+1F642,U+1F680,U+1F6AB,U+1F914")
SCRIPTS = ["program", "arriving", "terminal", "frames", "keeping", "slide", "page", "room", "input", "embedding", "loading",
           "patching", "live", "reading", "list", "start"]
STYLES = ["page", "article", "start", "list"]
NO_SCRIPT = {"en": "The live cluster needs JavaScript. On a phone, open this page from a website, not from a mail.",
             "zh": "实时集群需要 JavaScript。在手机上，请从网站打开本页，而不是从邮件打开。"}
# What app/front_ends/window/widgets/fonts.cc asks the faces for.
LATIN = "U+0020-00FF,U+2010-2026,U+2039-203A,U+2192,U+2212,U+2318,U+25A1"


def cut(face: Path, to: Path, *what: str) -> bytes:
    """The font with only the characters that are drawn."""
    subprocess.run(
        ["pyftsubset", str(face), f"--output-file={to}", "--layout-features=", "--no-hinting", "--desubroutinize",
         "--drop-tables+=GSUB,GPOS,GDEF,DSIG,FFTM,name", *what],
        check=True)
    return to.read_bytes()


def fonts() -> dict[str, bytes]:
    spoken = "".join(entry.chinese for entry in ENTRIES)
    spoken += "".join(path.read_text(encoding="utf-8") for path in (ROOT / "docs").glob("*.md"))
    for pattern in ("lessons/zh/*.md", "lessons/zh/*.playlist", "assets/puzzles/zh/*.md"):
        spoken += "".join(path.read_text(encoding="utf-8") for path in sorted(ROOT.glob(pattern)))
    chinese = "".join(sorted({character for character in spoken if ord(character) >= 0x2E80}))
    with tempfile.TemporaryDirectory() as folder:
        to = Path(folder) / "font"
        made = {f"{FONTS / face}": cut(FONTS / face, to, f"--unicodes={LATIN}") for face in FACES}
        made[f"{FONTS / CHINESE}"] = cut(FONTS / CHINESE, to, "--font-number=0", f"--text={chinese}")
        made[f"{FONTS / SIGNS}"] = cut(FONTS / SIGNS, to, f"--unicodes={COMMON_SIGNS}")
    return made


def page_fonts() -> dict[str, bytes]:
    with tempfile.TemporaryDirectory() as folder:
        return {name: cut(FONTS / face, Path(folder) / "font", f"--unicodes={LATIN}", "--flavor=woff", "--drop-tables-=name")
                for face, name in FACES.items()}


def lessons_and_puzzles() -> dict[str, bytes]:
    return {f"/usr/share/raftarium/{path.relative_to(folder.parent)}": path.read_bytes()
            for folder in (ROOT / "lessons", ROOT / "assets/puzzles")
            for path in sorted(folder.rglob("*")) if path.is_file()}


def packed(files: dict[str, bytes]) -> bytes:
    """Each file: length of its name, name, length, bytes; lengths in four bytes, the lowest first."""
    out = b""
    for name, content in files.items():
        path = name.encode()
        out += struct.pack("<I", len(path)) + path + struct.pack("<I", len(content)) + content
    return out


def hash_of(text: str) -> str:
    return "'sha256-" + base64.b64encode(hashlib.sha256(text.encode()).digest()).decode() + "'"


def smallest(content: bytes) -> bytes:
    return gzip.compress(content, 9, mtime=0)


@dataclass
class Page:
    """What app/front_ends/pages/page.h writes."""

    name: str
    file: str
    language: str
    title: str
    description: str
    body: str
    preview: str

    @property
    def preview_file(self) -> str:
        return f"previews/{self.name.replace('/', '-') if self.preview else 'start'}.png"


def written_pages(built: Path, files: dict[str, bytes]) -> list[Page]:
    with tempfile.NamedTemporaryFile("w", suffix=".json") as given:
        json.dump({name: base64.b64encode(content).decode() for name, content in files.items()}, given)
        given.flush()
        done = subprocess.run(["node", Path(__file__).with_name("write_pages.js"), built, given.name], stdout=subprocess.PIPE, check=False)
    if done.returncode != 0:
        sys.exit("the pages of the lessons could not be written")
    return [Page(**fields) for fields in json.loads(done.stdout)]


def text_of(name: str) -> str:
    return (PAGE / name).read_text(encoding="utf-8")


def without_comments(script: str) -> str:
    """Drops the comments that fill whole lines. No line within a template string may look like one."""
    return re.sub(r"^ *(//.*|/\*\*([^*]|\*(?!/))*\*/)\n", "", script, flags=re.MULTILINE)


@dataclass
class Program:
    """What emscripten has built: WebAssembly, and the script that starts it."""

    file: str  # its name in the site
    wasm: bytes
    engine: str


def read_program(built: Path, target: str, file: str) -> Program:
    engine = (built / f"{target}.js").read_text(encoding="utf-8")
    if "</script" in engine:
        sys.exit(f"{target}.js would end the page's script")
    return Program(file, (built / f"{target}.wasm").read_bytes(), engine)


class Frame:
    """Puts a page into page.html. The start page runs the whole program, and the other pages the smaller one."""

    def __init__(self, whole: Program, live: Program, host: str) -> None:
        self.whole, self.live, self.host = whole, live, host
        self.live_in = {language: Program(file, without_unused_texts(live.wasm, language), live.engine)
                        for language, file in (("en", live.file), ("zh", "live-zh.wasm"))}
        self.script = "".join(without_comments(text_of(f"{name}.js")) for name in SCRIPTS)
        # The braces keep its names apart from those of the script that it loads.
        self.door = "{" + without_comments(text_of("arriving.js") + text_of("door.js")) + "}"
        self.style = "".join(text_of(f"{name}.css") for name in STYLES)

    def about(self, page: Page, root: str) -> str:
        """The title, and what chat programs show of a link. Most of them show the picture only if its address is complete."""
        title = page.title if page.name == "start" else f"{page.title} – Raftarium"
        told = {"og:title": title, "og:description": page.description, "og:image": (self.host or root) + page.preview_file}
        return (f'<title>{html.escape(title)}</title>\n<meta name="description" content="{html.escape(page.description)}">\n'
                + "".join(f'<meta property="{name}" content="{html.escape(text)}">\n' for name, text in told.items())
                + '<meta name="twitter:card" content="summary_large_image">')

    def filled(self, page: Page, more: dict[str, str]) -> str:
        root = "../" * page.file.count("/")
        program = self.whole if page.name == "start" else self.live_in[page.language]
        texts = {
            "language": page.language, "root": root, "host": html.escape(self.host),
            "program": program.file, "bytes": str(len(program.wasm)),
            "style": self.style, "style-hash": hash_of(self.style).strip("'"), "about": self.about(page, root),
            "icon": base64.b64encode((ROOT / "assets/desktop/raftarium.svg").read_bytes()).decode(), "icons": text_of("icons.svg"),
            "body": page.body, "no-script": NO_SCRIPT[page.language], "connect": "'self'",
            "script-sources": "'self'", "scripts": f'<script src="{root}raftarium.js"></script>', **more,
        }
        out, rest = "", text_of("page.html")
        while "{{" in rest:  # one pass: what is put in is not looked at again
            before, _, rest = rest.partition("{{")
            name, _, rest = rest.partition("}}")
            out += before + texts[name]
        return out + rest

    def start(self, pages: list[Page], more: dict[str, str]) -> str:
        """The start page in both languages."""
        english, chinese = (page for page in pages if page.name == "start")
        return self.filled(english, {"body": f'{english.body}<template id="chinese">{chinese.body}</template>', **more})

    def one_file(self, pages: list[Page], parts: dict[str, bytes]) -> str:
        inside = [f'<script type="application/gzip" id="{name}">{base64.b64encode(smallest(content)).decode()}</script>'
                  for name, content in parts.items()]
        return self.start(pages, {
            "connect": "'none'",
            "script-sources": f"{hash_of(self.whole.engine)} {hash_of(self.script)}",
            "scripts": "\n".join([f'<script type="text/plain" id="licences">{licences.of_page()}</script>', *inside,
                                  f"<script>{self.whole.engine}</script>", f"<script>{self.script}</script>"]),
        })

    def program_script(self) -> str:
        return f"// The licences are in licences.txt.\n{self.whole.engine}\n{self.script}"

    def front_door(self, pages: list[Page]) -> str:
        """Most visitors only pass through, so it loads program.js later. An export from there puts that script inside, and needs its hash."""
        lessons = " ".join(page.name.removeprefix("lessons/") for page in pages if re.match(r"lessons/\d", page.name) and page.language == "en")
        return self.start(pages, {
            "script-sources": f"'self' {hash_of(self.door)} {hash_of(self.program_script())}",
            "scripts": f'<script data-lessons="{lessons}">{self.door}</script>',
        })


def write_preview(site: Path, page: Page) -> None:
    subprocess.run(["rsvg-convert", "--width=1200", "--background-color=#f7f8fa", "--output", site / page.preview_file],
                   input=page.preview.encode(), check=True)


def write_site(site: Path, frame: Frame, pages: list[Page], parts: dict[str, bytes], one_file: str) -> None:
    shutil.rmtree(site, ignore_errors=True)
    texts = {page.file: frame.filled(page, {}) for page in pages if page.name != "start"}
    texts["index.html"] = frame.front_door(pages)
    texts["program.js"] = frame.program_script()
    texts["licences.txt"] = licences.of_page()
    # A release puts its own downloads in the place of these two.
    texts["downloads/index.html"] = text_of("no_downloads.html")
    texts["downloads/raftarium.html"] = one_file
    texts["raftarium.js"] = f"// The licences are in licences.txt.\n{frame.live.engine}\n{frame.script}"
    programs = {program.file: program.wasm for program in frame.live_in.values()}
    for name, content in {**parts, **programs, **{name: text.encode() for name, text in texts.items()}}.items():
        (site / name).parent.mkdir(parents=True, exist_ok=True)
        (site / name).write_bytes(content)
    (site / "previews").mkdir()
    with ThreadPoolExecutor() as pool:
        list(pool.map(lambda page: write_preview(site, page), [page for page in pages if page.preview and page.language == "en"]))


def lab_with(page: str) -> str:
    before, place, after = (ROOT / "assets/lab/lab.go").read_text(encoding="utf-8").partition('const packedPage = "')
    if not place:
        sys.exit("assets/lab/lab.go has no place for the page")
    return before + place + base64.b64encode(smallest(page.encode())).decode() + after


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("built", type=Path, help="the folder with the programs that emscripten has built; the pages go there")
    parser.add_argument("--address", default="", help="where the site will be, such as https://example.org/raft/")
    arguments = parser.parse_args()
    folder, host = arguments.built, arguments.address and arguments.address.rstrip("/") + "/"
    if host and not host.startswith(("https://", "http://")):
        parser.error("--address must begin with https:// or http://")
    live = read_program(folder, "raftarium_live", "live.wasm")
    frame = Frame(read_program(folder, "raftarium_web", "raftarium.wasm"), live, host)
    files = {**fonts(), **lessons_and_puzzles()}
    parts = {frame.whole.file: frame.whole.wasm, "files.bin": packed(files), "fonts.bin": packed(page_fonts())}
    pages = written_pages(folder, files)
    whole = frame.one_file(pages, parts)
    (folder / "raftarium.html").write_text(whole, encoding="utf-8")
    (folder / "lab.go").write_text(lab_with(whole), encoding="utf-8")
    write_site(folder / "site", frame, pages, parts, whole)
    return 0


if __name__ == "__main__":
    sys.exit(main())
