"""Measures a room with 300 phones on loopback: python3 tests/bench/room.py build/release/raftarium [--phones N]

Each phone does what its page does: it loads the page, joins, fetches the picture, and keeps a request for news open.
"""

import argparse
import asyncio
import json
import random
import sys
import time
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "addons/room"))
from rooms import Room, until  # noqa: E402

VOTING_SECONDS = 2


class Line:
    """One connection that is kept alive."""

    def __init__(self, port: int) -> None:
        self.port = port
        self.ends: tuple[asyncio.StreamReader, asyncio.StreamWriter] | None = None

    async def ask(self, path: str, secret: str = "", body: Any = None) -> bytes:
        self.ends = self.ends or await asyncio.open_connection("127.0.0.1", self.port)
        reader, writer = self.ends
        text = "" if body is None else json.dumps(body)
        writer.write(f"{'GET' if body is None else 'POST'} {path} HTTP/1.1\r\nHost: 127.0.0.1\r\nAuthorization: Bearer {secret}\r\n"
                     f"Accept-Encoding: deflate\r\nContent-Length: {len(text)}\r\n\r\n{text}".encode())
        head = (await reader.readuntil(b"\r\n\r\n")).decode().lower()
        assert head.split()[1] == "200", head
        return await reader.readexactly(int(head.split("content-length:")[1].split()[0]))


class Phone:
    def __init__(self, port: int) -> None:
        self.news, self.line = Line(port), Line(port)
        self.state: Any = None
        self.asked = asyncio.Event()

    async def join(self, code: str) -> None:
        for path in ("/", "/phone.css", "/phone.js"):
            await self.line.ask(path)
        self.state = json.loads(await self.line.ask("/join", "", {"code": code}))
        await self.line.ask("/picture", self.state["token"])

    async def follow(self) -> None:
        while True:
            picture = self.state["picture"]
            self.state = json.loads(await self.news.ask(f"/state?seen={self.state['version']}", self.state["token"]))
            if self.state["picture"] != picture:
                await self.news.ask("/picture", self.state["token"])
            if self.state["slide"]["question"]:
                self.asked.set()

    async def vote(self, delay: float) -> float:
        """Returns the seconds from the tap until the room has confirmed it."""
        tapped = time.monotonic() + delay
        await asyncio.sleep(delay)
        vote = {"question": self.state["slide"]["question"]["id"], "second": False, "answer": 1}
        assert json.loads(await self.line.ask("/vote", self.state["token"], vote))["first"] == 1
        return time.monotonic() - tapped


async def measure(room: Room, count: int) -> None:
    phones = [Phone(room.port) for _ in range(count)]
    began = time.monotonic()
    await asyncio.gather(*(phone.join(room.code) for phone in phones))
    print(f"{count} phones joined in {time.monotonic() - began:.2f} s")
    following = [asyncio.create_task(phone.follow()) for phone in phones]
    for order in ("scene 1", "press 1"):
        room.order(order)
    await asyncio.gather(*(phone.asked.wait() for phone in phones))
    dice = random.Random(1)
    waits = sorted(await asyncio.gather(*(phone.vote(dice.uniform(0, VOTING_SECONDS)) for phone in phones)))
    print(f"a vote is confirmed after {1000 * waits[count // 2]:.1f} ms (median), {1000 * waits[count * 99 // 100]:.1f} ms (99th percentile)")
    until(lambda: f"{count} of {count} have voted" in room.wall())
    for task in following:
        task.cancel()
    peak = next(line for line in Path(f"/proc/{room.process.pid}/status").read_text().splitlines() if line.startswith("VmHWM"))
    print(f"the room held {int(peak.split()[1]) / 1024:.0f} MB at most")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path)
    parser.add_argument("--phones", type=int, default=300)
    arguments = parser.parse_args()
    room = Room(arguments.program, str(Path(__file__).parent.parent / "room/short.playlist"))
    try:
        asyncio.run(measure(room, arguments.phones))
    finally:
        room.close()


if __name__ == "__main__":
    main()
