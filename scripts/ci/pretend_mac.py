"""Configures the build as scripts/run does on a Mac, in a folder that has only the libraries of such a Mac.

These are Apple's own, those that scripts/packages.txt takes from Homebrew, and those that set-up downloads. Debian's files and the
pinned sources stand in for them. So this finds a library that a Mac lacks or hides, but not a change in a newer version.
"""

import os
import re
import shlex
import shutil
import subprocess
from pathlib import Path

from parts import ROOT

BUILD = ROOT / "build/macos-run"
MAC = BUILD / "mac"
APPLES_HEADERS = MAC / "usr/include"
OF_APPLE = ("libsqlite3-dev", "zlib1g-dev", "libcurl4-openssl-dev")
# Apple's sqlite3.h does not declare this, in SDK 26.2.
APPLE_LACKS = "sqlite3_hard_heap_limit64"
# Homebrew keeps these out of its usual folders, because Apple has the same library.
KEG_ONLY = ("sqlite", "zlib", "curl")
ARCHITECTURE = "x86_64-linux-gnu"


def rows_of(name: str) -> list[list[str]]:
    return [line.split() for line in (ROOT / "scripts" / name).read_text(encoding="utf-8").splitlines() if line and line[0] != "#"]


def copy_package(package: str, prefix: Path) -> None:
    """Copies the headers of a Debian package and what helps CMake to find them. Its libraries become empty files."""
    listed = subprocess.run(["dpkg-query", "--listfiles", package], capture_output=True, text=True, check=True).stdout.splitlines()
    files = [Path(name) for name in listed if re.match("/usr/(include|lib|share/cmake)/", name) and os.path.isfile(name)]
    for file in {*files, *(file.resolve() for file in files)}:
        copy = prefix / file.relative_to("/usr")
        copy.parent.mkdir(parents=True, exist_ok=True)
        if file.suffix == ".pc":
            copy.write_text(file.read_text(encoding="utf-8").replace("=/usr", f"={prefix}"), encoding="utf-8")
        elif re.search(r"[.](a|so[.0-9]*)$", file.name):
            copy.touch()
        else:
            shutil.copy(file, copy)


def drop_other_requirements() -> None:
    """Debian's libraries require others, such as X11, which are not copied. pkg-config would stop at them."""
    files = {file.stem: file for file in MAC.rglob("*.pc")}
    for file in files.values():
        text = re.sub(r"(?m)^(Requires[.a-z]*:)(.*)", lambda line: " ".join([line[1], *filter(files.get, re.split("[ ,]", line[2]))]),
                      file.read_text(encoding="utf-8"))
        file.write_text(text, encoding="utf-8")


def lay_out() -> None:
    for package in OF_APPLE:
        copy_package(package, MAC / "usr")
    header = APPLES_HEADERS / "sqlite3.h"
    header.write_text(re.sub(f"(?m)^SQLITE_API .*{APPLE_LACKS}.*", "", header.read_text(encoding="utf-8")), encoding="utf-8")
    for group, package, _, formula, *_ in rows_of("packages.txt"):
        if group == "run" and package.endswith("-dev") and formula != "-":
            copy_package(package, MAC / "opt" / formula if formula in KEG_ONLY else MAC / "usr/local")
    drop_other_requirements()
    (MAC / "sources").mkdir()
    for name, *_ in rows_of("downloads.txt"):
        (MAC / "sources" / name).symlink_to(ROOT / "build/pinned" / name)
    (MAC / "bin").mkdir()
    (MAC / "bin/brew").write_text(f'#!/bin/sh\n[ "$1" = --prefix ] && echo "{MAC}/opt/$2"\n', encoding="utf-8")
    (MAC / "bin/brew").chmod(0o755)


def includes_apples_library(source: Path) -> bool:
    return any((APPLES_HEADERS / name).is_file() for name in re.findall(r"#include <(.*)>", source.read_text(encoding="utf-8")))


def configure() -> bool:
    """Returns true if CMake has found everything. It needs zig and the pinned sources."""
    shutil.rmtree(BUILD, ignore_errors=True)
    lay_out()
    options = {"CMAKE_CXX_FLAGS": f"-idirafter {shlex.quote(str(APPLES_HEADERS))}", "CMAKE_DISABLE_PRECOMPILE_HEADERS": "ON",
               "RAFTARIUM_SOURCES": MAC / "sources", "CMAKE_FIND_ROOT_PATH": MAC, "CMAKE_LIBRARY_ARCHITECTURE": ARCHITECTURE,
               **{f"CMAKE_FIND_ROOT_PATH_MODE_{kind}": "ONLY" for kind in ("INCLUDE", "LIBRARY", "PACKAGE")}}
    environment = {**os.environ, "PATH": f"{MAC}/bin:{os.environ['PATH']}", "RAFTARIUM_PACKAGES": "brew",
                   "PKG_CONFIG_LIBDIR": ":".join(f"{MAC}/{prefix}/lib/{ARCHITECTURE}/pkgconfig" for prefix in ("usr/local", "usr"))}
    command = ["cmake", "--preset", "release", "-B", str(BUILD), "--toolchain", str(ROOT / "cmake/release/macos_sources.cmake"),
               *(f"-D{name}={value}" for name, value in options.items())]
    return subprocess.run(command, cwd=ROOT, env=environment, stdout=subprocess.DEVNULL, check=False).returncode == 0
