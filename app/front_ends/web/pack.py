"""Makes the pages of the browser edition from what emscripten has built.

raftarium.html holds everything and starts from anywhere, a disk or a mail too. site/ has the same in parts, for hosts that
compress what they send and for browsers that keep it. lab.go is assets/lab/lab.go with raftarium.html inside, for its option -page.
"""

import argparse
import base64
import gzip
import hashlib
import struct
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
PAGE = ROOT / "app/front_ends/web/page"
FONTS = Path("/usr/share/fonts")
FACES = [
    "opentype/inter/Inter-Regular.otf",
    "opentype/inter/Inter-Medium.otf",
    "opentype/inter/Inter-SemiBold.otf",
    "truetype/jetbrains-mono/JetBrainsMono-Regular.ttf",
    "truetype/jetbrains-mono/JetBrainsMono-Bold.ttf",
]
CHINESE = "truetype/wqy/wqy-microhei.ttc"
# Debian's packages with parts that are in the page.
INSIDE = ["emscripten", "libimgui-dev", "libmd4c-dev", "libprotobuf-dev", "libre2-dev", "libsqlite3-dev", "libstb-dev",
          "libxxhash-dev", "nlohmann-json3-dev", "unicode-data", "zlib1g-dev", "fonts-inter", "fonts-jetbrains-mono",
          "fonts-wqy-microhei"]
SCRIPTS = ["program", "frames", "keeping", "page", "input", "embedding", "start"]
# What app/front_ends/window/widgets/fonts.cc asks the faces for.
LATIN = "U+0020-00FF,U+2010-2026,U+2192,U+2212,U+25A1"


def cut(face: Path, to: Path, *what: str) -> bytes:
    """The font with only the characters that are drawn."""
    subprocess.run(
        ["pyftsubset", str(face), f"--output-file={to}", "--layout-features=", "--no-hinting", "--desubroutinize",
         "--drop-tables+=GSUB,GPOS,GDEF,DSIG,name", *what],
        check=True)
    return to.read_bytes()


def fonts() -> dict[str, bytes]:
    spoken = (ROOT / "app/support/words/zh.txt").read_text(encoding="utf-8")
    for folder in ("lessons/zh", "puzzles/zh"):
        spoken += "".join(path.read_text(encoding="utf-8") for path in sorted((ROOT / folder).glob("*.md")))
    chinese = "".join(sorted({character for character in spoken if ord(character) >= 0x2E80}))
    with tempfile.TemporaryDirectory() as folder:
        to = Path(folder) / "font"
        made = {f"{FONTS / face}": cut(FONTS / face, to, f"--unicodes={LATIN}") for face in FACES}
        made[f"{FONTS / CHINESE}"] = cut(FONTS / CHINESE, to, "--font-number=0", f"--text={chinese}")
    return made


def lessons_and_puzzles() -> dict[str, bytes]:
    return {f"/usr/share/raftarium/{path.relative_to(ROOT)}": path.read_bytes()
            for folder in ("lessons", "puzzles")
            for path in sorted((ROOT / folder).rglob("*")) if path.is_file()}


def packed_files() -> bytes:
    """Each file: length of its name, name, length, bytes; lengths in four bytes, the lowest first."""
    out = b""
    for name, content in {**fonts(), **lessons_and_puzzles()}.items():
        path = name.encode()
        out += struct.pack("<I", len(path)) + path + struct.pack("<I", len(content)) + content
    return out


def licences() -> str:
    text = "Raftarium\n\n" + (ROOT / "LICENSE").read_text(encoding="utf-8")
    text += "\nParts of these packages of Debian are in this page; their licences follow.\n"
    for package in INSIDE:
        text += f"\n=== {package}\n\n" + Path(f"/usr/share/doc/{package}/copyright").read_text(encoding="utf-8")
    return text.replace("</", "< /")


def hash_of(text: str) -> str:
    return "'sha256-" + base64.b64encode(hashlib.sha256(text.encode()).digest()).decode() + "'"


def smallest(content: bytes) -> bytes:
    return gzip.compress(content, 9, mtime=0)


def page(engine: str, parts: dict[str, bytes], connect: str) -> str:
    texts = {name: (PAGE / f"page.{name}").read_text(encoding="utf-8") for name in ("html", "css")}
    texts["js"] = "".join((PAGE / f"{name}.js").read_text(encoding="utf-8") for name in SCRIPTS)
    filled = {
        "script-hashes": f"{hash_of(engine)} {hash_of(texts['js'])}",
        "style-hash": hash_of(texts["css"]).strip("'"),
        "connect": connect,
        "icon": base64.b64encode((ROOT / "assets/desktop/raftarium.svg").read_bytes()).decode(),
        "licences": licences(),
        "style": texts["css"],
        "engine": engine,
        "page": texts["js"],
        "parts": "\n".join(f'<script type="application/gzip" id="{name}">{base64.b64encode(smallest(content)).decode()}</script>'
                           for name, content in parts.items()),
    }
    out, rest = "", texts["html"]
    while "{{" in rest:  # one pass: what is put in is not looked at again
        before, _, rest = rest.partition("{{")
        name, _, rest = rest.partition("}}")
        out += before + filled[name]
    return out + rest


def lab_with(html: str) -> str:
    before, place, after = (ROOT / "assets/lab/lab.go").read_text(encoding="utf-8").partition('const packedPage = "')
    if not place:
        sys.exit("assets/lab/lab.go has no place for the page")
    return before + place + base64.b64encode(smallest(html.encode())).decode() + after


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("built", type=Path, help="the folder with raftarium_web.js and .wasm; the pages go there")
    folder = parser.parse_args().built
    engine = (folder / "raftarium_web.js").read_text(encoding="utf-8")
    if "</script" in engine:
        sys.exit("raftarium_web.js would end the page's script")
    parts = {"raftarium.wasm": (folder / "raftarium_web.wasm").read_bytes(), "files.bin": packed_files()}
    whole = page(engine, parts, "'none'")
    (folder / "raftarium.html").write_text(whole, encoding="utf-8")
    (folder / "lab.go").write_text(lab_with(whole), encoding="utf-8")
    site = folder / "site"
    site.mkdir(exist_ok=True)
    (site / "index.html").write_text(page(engine, {}, "'self'"), encoding="utf-8")
    for name, content in parts.items():
        (site / name).write_bytes(content)
    return 0


if __name__ == "__main__":
    sys.exit(main())
