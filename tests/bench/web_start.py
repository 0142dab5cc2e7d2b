#!/usr/bin/env python3
"""How soon the browser edition shows its first picture, and what a frame costs: web_start.py [ROUNDS].

Beside it stands a page of the same toolchain with an empty window of ImGui. Both are opened from the disk in a Chromium
that runs already, for the first time each; build them with `scripts/web` and
`NODE_PATH=/usr/share/nodejs ninja -C build/web empty_web`.
"""

import base64
import gzip
import statistics
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/web"))
from browsers import Chromium, User  # noqa: E402  (the folder is known only now)

EMPTY = """<!doctype html><title>Empty</title><canvas id="window" width="1440" height="844"></canvas>
<script type="text/plain" id="wasm">%s</script><script>%s</script><script>
const bytes = Uint8Array.from(atob(document.getElementById('wasm').textContent), (c) => c.charCodeAt(0));
const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
makeProgram({instantiateWasm(imports, done) {
  WebAssembly.instantiateStreaming(new Response(stream, {headers: {'Content-Type': 'application/wasm'}}), imports)
    .then((made) => done(made.instance));
  return {};
}}).then((program) => {
  program.ccall('web_begin');
  program.ccall('web_frame', null, ['number', 'number'], [1440, 844]);
  requestAnimationFrame(() => requestAnimationFrame(() => performance.mark('picture')));
});
</script>"""
MARK = "performance.getEntriesByName('picture')[0]?.startTime"
# The program's own work: simulating a twentieth of a second and building the picture, without the graphics card.
FRAMES = """
for (const name of ['bufferData', 'drawElements']) WebGL2RenderingContext.prototype[name] = () => {};
const times = [];
for (let i = 0; i < 400; ++i) {
  const begin = performance.now();
  call('frame', 0.05, 1440, 844, 1);
  times.push(performance.now() - begin);
  await new Promise(requestAnimationFrame);
}
return times.slice(100);
"""


def main() -> None:
    rounds = int(sys.argv[1]) if len(sys.argv) > 1 else 7
    built = ROOT / "build/web"
    wasm = base64.b64encode(gzip.compress((built / "empty_web.wasm").read_bytes(), 9)).decode()
    times: dict[str, list[float]] = {"empty": [], "program": []}
    work: list[float] = []
    with tempfile.TemporaryDirectory() as folder:
        empty = Path(folder) / "empty.html"
        empty.write_text(EMPTY % (wasm, (built / "empty_web.js").read_text(encoding="utf-8")), encoding="utf-8")
        pages = {"empty": empty, "program": built / "raftarium.html"}
        for number in range(rounds * 2):
            name = list(pages)[number % 2]
            own = Path(folder) / str(number)
            own.mkdir()
            browser = Chromium(str(own))
            user = User(browser)
            try:
                browser.call("navigate", {"url": "about:blank"})
                user.get("document.createElement('canvas').getContext('webgl2') !== null")
                browser.call("navigate", {"url": pages[name].as_uri()})
                times[name].append(user.wait(MARK))
                if name == "program":
                    work += browser.call("script", {"script": f"return (async () => {{{FRAMES}}})()", "args": []})
            finally:
                browser.quit()
    for name, seconds in times.items():
        size = len(gzip.compress(pages[name].read_bytes() if pages[name].exists() else b"", 9))
        print(f"{name}: first picture after {statistics.median(seconds):.0f} ms" + (f", {size:,} bytes as gzip" if size > 100 else ""))
    print(f"program: {statistics.median(work):.2f} ms a frame")


if __name__ == "__main__":
    main()
