"""What the tests of exports share: the program, a recording of the tour, hostile texts."""
import json
import os
import struct
import subprocess
import sys
import tempfile
import zlib

PROGRAM, TOUR = map(os.path.abspath, sys.argv[1:3])
STYLES = os.path.join(os.path.dirname(TOUR), "styles.md")
PAPER = "https://raft.github.io/raft.pdf?it%27s=%C3%A9"


def call(*arguments, expect=0, environment=None):
    done = subprocess.run([PROGRAM, *arguments], capture_output=True, timeout=300, env=environment)
    if done.returncode != expect:
        raise AssertionError(f"{arguments}: exit {done.returncode}\n{done.stderr.decode()}")
    return done


def record(folder, scenario=TOUR, name="tour.raftrec"):
    path = os.path.join(folder, name)
    call("run", scenario, "--record", path, "--json")
    return path


NASTY = "a | b ``` ## c --> </script><b>d"


def lesson(folder):
    """A lesson of two steps and a question, whose first text is NASTY."""
    path = os.path.join(folder, "story.md")
    escaped = "".join("\\" + letter if letter in "|`#<>" else letter for letter in NASTY)
    with open(path, "w", encoding="utf-8") as file:
        file.write(f"""---\ntitle: A story\ngoal: G\nminutes: 1\n---\n## One = 1; two
```raft\nnodes 3\ncampaign n1\ntick 2\n# trim\ntick 300\n# end of trim\n```\n{escaped}
```predict\nQ: Is n2 up?\n- [ ] Yes | It crashes. | holds: up n2\n- [x] No | Its power fails. | holds: not up n2\n```
## Two\n```raft\ncrash n2\ntick 1\n```\nThe end.\n""")
    return path


def logs_lesson(folder):
    """A lesson with five named nodes, a write, and a question with four options."""
    path = os.path.join(folder, "logs.md")
    with open(path, "w", encoding="utf-8") as file:
        file.write("""---\ntitle: Logs\ngoal: G\nminutes: 1\nnames: Ada Bob Cy Di Ed\n---\n## A write
```raft\ncampaign n1\ntick 5\nput x 1\ntick 5\n```\nAll have it.
```predict\nQ: Does n1 still lead after n2 has crashed?\n- [x] Yes | Four are a majority. | holds: leader n1
- [ ] No, n3 leads | It does not. | holds: leader n3\n- [ ] No, n4 leads | It does not. | holds: leader n4
- [ ] No, n5 leads | It does not. | holds: leader n5\n```\n```raft\ncrash n2\ntick 1\n```\n""")
    return path


def picture_lesson(folder):
    """A lesson whose only slide is a picture, red on the left and clear on the right."""
    def chunk(kind, data):
        return struct.pack(">I", len(data)) + kind + data + struct.pack(">I", zlib.crc32(kind + data))
    rows = (b"\0" + b"\xff\0\0\xff" * 16 + b"\0" * 64) * 16
    with open(os.path.join(folder, "sites.png"), "wb") as file:
        file.write(b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR", struct.pack(">IIBBBBB", 32, 16, 8, 6, 0, 0, 0)) +
                   chunk(b"IDAT", zlib.compress(rows)) + chunk(b"IEND", b""))
    path = os.path.join(folder, "picture.md")
    with open(path, "w", encoding="utf-8") as file:
        file.write("---\ntitle: T\ngoal: G\nminutes: 1\n---\n## Sites\n```raft wall\n![Three sites](sites.png)\n```\n")
    return path


def state(recording, position):
    return json.loads(call("replay", recording, "--at", position, "--state").stdout)


def varint(value):
    out = b""
    while value > 0x7F:
        out += bytes([value & 0x7F | 0x80])
        value >>= 7
    return out + bytes([value])


def with_title(recording, title, author):
    """Puts the record 'about' (docs/formats.md) behind the header of a recording."""
    with open(recording, "rb") as file:
        data = file.read()
    first = 12
    end = first + 5 + 4 + struct.unpack_from("<I", data, first + 1)[0] + 4
    body = b""
    for number, text in ((1, title), (2, author)):
        bytes_ = text.encode()
        body += bytes([number << 3 | 2]) + varint(len(bytes_)) + bytes_
    head = struct.pack("<BI", 8, len(body))
    record_ = head + struct.pack("<I", zlib.crc32(head)) + body
    record_ += struct.pack("<I", zlib.crc32(head + body))
    with open(recording, "wb") as file:
        file.write(data[:end] + record_ + data[end:])


def hostile_texts(address):
    """Sixty texts that mean something in HTML, SVG, scripts, styles, addresses or JSON; many call for `address`."""
    hit = f"fetch('{address}/x')"
    texts = [
        f"<script>{hit}</script>", f"</script><script>{hit}</script>", f"</SCRIPT ><ScRiPt>{hit}</sCrIpT>",
        f"<img src={address}/img>", f"<img src=x onerror=\"{hit}\">", f"\"><img src=x onerror={hit}>",
        f"'><svg onload=\"{hit}\">", f"<svg><script>{hit}</script></svg>", f"<svg/onload={hit}>",
        f"<iframe src=\"{address}/frame\"></iframe>", f"<iframe srcdoc=\"<script>{hit}</script>\">",
        f"<link rel=stylesheet href={address}/css>", f"<link rel=prefetch href={address}/pre>",
        f"<style>@import url({address}/style);</style>", f"</style><style>*{{background:url({address}/bg)}}</style>",
        f"<base href=\"{address}/\">", f"<meta http-equiv=refresh content=\"0;url={address}/meta\">",
        f"<object data={address}/object></object>", f"<embed src={address}/embed>",
        f"<video src={address}/video autoplay>", f"<audio src={address}/audio autoplay>",
        f"<body onload=\"{hit}\">", f"<input autofocus onfocus=\"{hit}\">", f"<details open ontoggle=\"{hit}\">",
        f"<a href=\"javascript:{hit}\" id=play>x</a>", f"javascript:{hit}", f"data:text/html,<script>{hit}</script>",
        f"<form action={address}/form><button>x", f"<marquee onstart={hit}>", f"<math href=\"javascript:{hit}\">",
        "</title><script>document.title='hit'</script>", "<!--", "-->", "<!-- --!><script>window.hit=1</script>",
        "]]>", "<![CDATA[<script>window.hit=1</script>]]>", "<?xml version='1.0'?>", "<!DOCTYPE html>",
        "{{script}}", "{{data}}", "{{title}}", "{{constructor.constructor('window.hit=1')()}}",
        "${window.hit=1}", "#{window.hit=1}", "<%= window.hit=1 %>", "';window.hit=1;//", "\";window.hit=1;//",
        "\\\";window.hit=1;//", "\\u003cscript\\u003ewindow.hit=1\\u003c/script\\u003e", "&lt;script&gt;window.hit=1",
        "&#60;script&#62;window.hit=1&#60;/script&#62;", "\u2028window.hit=1\u2029", "\x00<script>window.hit=1</script>",
        "\u202e<script>window.hit=1</script>", "</main></body></html><script>window.hit=1</script>",
        "<template><script>window.hit=1</script></template>", "__proto__", "constructor", "<x" + "y" * 300 + ">",
        f"url({address}/css2)",
    ]
    assert len(texts) == len(set(texts)) == 60, len(texts)
    return texts


def quoted(text):
    return '"' + "".join(f"\\x{byte:02X}" for byte in text.encode()) + '"'


def hostile_recording(folder, address):
    """Hostile keys, values, notes, bookmarks, title and author in one run."""
    texts = hostile_texts(address)
    lines = ["seed 3", "campaign n1", "until leader n1"]
    for i, text in enumerate(texts):
        lines.append(f"put {quoted(text)} {quoted(texts[-i - 1])}")
        lines.append(f"say {quoted(text)}")
        lines.append(f"bookmark {quoted(text)}")
        lines.append("tick 2")
    scenario = os.path.join(folder, "hostile.scenario")
    with open(scenario, "w", encoding="utf-8") as file:
        file.write("\n".join(lines) + "\n")
    recording = record(folder, scenario, "hostile.raftrec")
    with_title(recording, "".join(texts[:12])[:1000], texts[1])
    return recording
