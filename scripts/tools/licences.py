"""The licences of other people's work in our builds: where each is found, and which of them a build includes.

desktop-files, release-files and app/front_ends/web/pack.py use this. docs/dependencies.md says what each library is for.
"""

from collections.abc import Iterable
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
FONTS = ("fonts-inter", "fonts-jetbrains-mono", "fonts-symbola", "fonts-wqy-microhei")
# Where each pinned source has its licence.
IN_SOURCE = {
    "cairo": ("COPYING", "COPYING-MPL-1.1"), "freetype": ("LICENSE.TXT", "docs/FTL.TXT"), "glfw": ("LICENSE.md",),
    "imgui": ("LICENSE.txt",), "json": ("LICENSE.MIT",), "libmicrohttpd": ("COPYING",), "libpng": ("LICENSE",),
    "md4c": ("LICENSE.md",), "mimalloc": ("LICENSE",), "pixman": ("COPYING",), "protobuf": ("LICENSE",),
    "qr-code-generator": ("Readme.markdown",), "re2": ("LICENSE",), "sqlite3": ("LICENSE.md",), "stb": ("LICENSE",),
    "utfcpp": ("LICENSE",), "xxhash": ("LICENSE",), "zlib": ("LICENSE",),
    "mingw-w64": ("COPYING", "COPYING.MinGW-w64-runtime/COPYING.MinGW-w64-runtime.txt"),
    **{name: (f"usr/share/doc/{name}/copyright",) for name in (*FONTS, "unicode-data")},
}
# Debian's packages with parts that are compiled into the installed program.
PACKAGES_IN_PROGRAM = ("libimgui-dev", "libre2-dev", "libstb-dev", "libutfcpp-dev", "nlohmann-json3-dev", "python3-glad")
# Debian's packages with parts that are in the browser edition.
PACKAGES_IN_PAGE = ("emscripten", "libimgui-dev", "libprotobuf-dev", "libre2-dev", "libutfcpp-dev", "libxxhash-dev", "nlohmann-json3-dev",
                    "unicode-data", *FONTS)
# These libraries are newer than the installed packages, so their licences come from their sources.
SOURCES_IN_PAGE = ("md4c", "sqlite3", "stb", "zlib")


def of_package(name: str) -> Path:
    return Path("/usr/share/doc") / name / "copyright"


def joined(introduction: str, files: Iterable[tuple[str, Path]]) -> str:
    """Returns our own licence, the introduction, and each file under its name."""
    text = "Raftarium\n\n" + (ROOT / "LICENSE").read_text(encoding="utf-8") + f"\n{introduction}\n"
    return text + "".join(f"\n=== {name}\n\n" + file.read_text(encoding="utf-8") for name, file in files)


def of_program() -> str:
    return joined("Parts of these packages of Debian are compiled into it; their licences follow.\n"
                  "Everything else that it uses lies in packages of its own.",
                  [(name, of_package(name)) for name in PACKAGES_IN_PROGRAM if of_package(name).exists()])


def of_page() -> str:
    """The text stands in a script element, which "</" could end."""
    files = [(name, of_package(name)) for name in PACKAGES_IN_PAGE]
    files += [(name, ROOT / "build/web/sources" / name / file) for name in SOURCES_IN_PAGE for file in IN_SOURCE[name]]
    return joined("Parts of these packages of Debian are in this page; their licences follow.", files).replace("</", "< /")
