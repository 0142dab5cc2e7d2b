"""Makes the npm package from both WebAssembly builds: package.py BUILT OUT, where OUT is the folder for raftarium-VERSION.tgz."""

import json
import re
import shutil
import subprocess
import sys
from pathlib import Path

HERE = Path(__file__).resolve().parent
sys.path[:0] = [str(HERE.parent / "web"), str(HERE.parents[2] / "scripts/tools")]
import licences  # noqa: E402
from pack import ROOT, fonts  # noqa: E402

ABOUT = "Five real Raft nodes to watch, step through and break, also with a Raft of your own"
README = f"""# Raftarium

{ABOUT}. `raftarium` opens the window in your browser, and `raftarium --help` lists the commands.

The manual is in this package. Begin with [docs/README.md](docs/README.md).
"""


def version() -> str:
    found = re.search(r"project\(raftarium VERSION (\S+)", (ROOT / "CMakeLists.txt").read_text(encoding="utf-8"))
    if not found:
        sys.exit("CMakeLists.txt names no version")
    return found[1]


def contents(built: Path) -> dict[str, bytes]:
    manifest = {"name": "raftarium", "version": version(), "description": ABOUT, "license": "MIT",
                "bin": {"raftarium": "lib/raftarium.js"}, "engines": {"node": ">=26"}}
    texts = {"package.json": json.dumps(manifest, indent=2) + "\n", "README.md": README, "LICENSE": licences.of_page()}
    copies = {"CHANGELOG.md": ROOT / "CHANGELOG.md", "share/raftarium/raftarium.html": built / "raftarium.html"}
    for source, patterns, to in (
            (built, "raftarium_node.js raftarium_node.wasm", "lib"),
            (HERE / "lib", "*.js", "lib"),
            (ROOT / "build/node_modules/ws", "LICENSE package.json index.js lib/*.js", "lib/node_modules/ws"),
            (ROOT, "lessons/**/*.*", "share/raftarium"),
            (ROOT / "assets", "puzzles/**/*.*", "share/raftarium"),
            (ROOT / "assets", "*.scenario examples/*.scenario *.jsonl cores/*.py cores/*.go lab/*", "share/raftarium/examples"),
            (ROOT / "docs", "*.md", "docs")):
        for pattern in patterns.split():
            found = sorted(source.glob(pattern))
            if not found:
                sys.exit(f"{source} has no {pattern}")
            copies |= {f"{to}/{path.relative_to(source)}": path for path in found}
    return {**{name: text.encode() for name, text in texts.items()}, **{name: path.read_bytes() for name, path in copies.items()},
            **{f"share/fonts/{Path(name).name}": font for name, font in fonts().items()}}


def main() -> int:
    built, out = (Path(word) for word in sys.argv[1:])
    shutil.rmtree(out, ignore_errors=True)
    for name, content in contents(built).items():
        (out / "package" / name).parent.mkdir(parents=True, exist_ok=True)
        (out / "package" / name).write_bytes(content)
    (out / "package/lib/raftarium.js").chmod(0o755)
    return subprocess.run(["npm", "pack", "--silent", "--pack-destination", out], cwd=out / "package", check=False).returncode


if __name__ == "__main__":
    sys.exit(main())
