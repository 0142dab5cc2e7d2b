"""A real `raftarium room` on loopback, and phones that talk to it over sockets."""

import http.client
import json
import os
import re
import signal
import subprocess
import time
from pathlib import Path
from typing import Any, Callable

ROOT = Path(__file__).resolve().parents[3]
PATIENCE = 60  # seconds to wait for a state: generous, since a loaded machine is slow


def until(holds: Callable[[], Any]) -> Any:
    end = time.monotonic() + PATIENCE
    while not (found := holds()):
        if time.monotonic() > end:
            raise AssertionError("it never came true")
        time.sleep(0.05)
    return found


class Room:
    def __init__(self, program: str | Path, *words: str, port: int = 0, key: str = "", host: str = "127.0.0.1") -> None:
        """With --address among the words, give the port."""
        self.process = subprocess.Popen([program, "room", *words, "--listen", f"{host}:{port}"], stdout=subprocess.PIPE, text=True,
                                        env={**os.environ, "RAFTARIUM_ROOM_KEY": key})
        assert self.process.stdout
        printed = self.process.stdout.readline() + self.process.stdout.readline()
        found = re.search(r"at (\S+/) with the code (\d{4})\..*desk#(\w+)", printed, re.S)
        assert found, printed
        self.address, self.code, self.key = found.groups()
        self.port = port or int(self.address.rstrip("/").rpartition(":")[2])

    def close(self) -> int:
        if self.process.poll() is None:
            self.process.send_signal(signal.SIGINT)
        self.process.communicate(timeout=PATIENCE)
        return self.process.returncode

    def send(self, path: str, secret: str = "", body: Any = None, **headers: str) -> http.client.HTTPConnection:
        """Sends a request, and does not wait for its answer."""
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=PATIENCE)
        text = body if body is None or isinstance(body, bytes) else json.dumps(body).encode()
        named = {name.replace("_", "-"): value for name, value in headers.items()}
        connection.request("GET" if body is None else "POST", path, text, {"Authorization": "Bearer " + secret, **named})
        return connection

    def ask(self, path: str, secret: str = "", body: Any = None, **headers: str) -> tuple[int, Any]:
        return answer_of(self.send(path, secret, body, **headers))

    def desk(self) -> Any:
        return self.ask("/desk-state", self.key)[1]

    def order(self, order: str) -> None:
        assert self.ask("/order", self.key, {"order": order})[0] == 200

    def turn(self) -> None:
        """Presses Page Down, and waits for the end of the animation, which another press would only cut short."""
        before = self.desk()["notes"]
        self.order("next")
        until(lambda: (notes := self.desk()["notes"]) != before and "Finish the animation" not in notes)

    def wall(self) -> str:
        """The wall's words."""
        return " ".join(" ".join(re.findall(r"<text[^>]*>([^<]*)", self.desk()["wall"])).split())


def answer_of(connection: http.client.HTTPConnection) -> tuple[int, Any]:
    try:
        response = connection.getresponse()
        text = response.read().decode()
        return response.status, json.loads(text) if response.getheader("Content-Type") == "application/json" else text
    finally:
        connection.close()


class Phone:
    def __init__(self, room: Room) -> None:
        self.room = room
        status, self.state = room.ask("/join", body={"code": room.code})
        assert status == 200, self.state
        self.token = self.state["token"]

    def wait(self, holds: Callable[[Any], Any]) -> Any:
        """Asks for news until the state is the wanted one."""
        end = time.monotonic() + PATIENCE
        seen = ""
        while time.monotonic() < end:
            status, state = self.room.ask(f"/state?seen={seen}", self.token)
            if status == 429:
                time.sleep(0.2)
                continue
            assert status == 200, state
            self.state, seen = state, state["version"]
            if holds(state):
                return state
        raise AssertionError(f"it never came true: {self.state}")

    def question(self, stand: str = "open", second: bool = False) -> Any:
        def stands(question: Any) -> bool:
            return bool(question and question["stand"] == stand and question["second"] == second)
        return self.wait(lambda state: stands(state["slide"]["question"]))["slide"]["question"]

    def vote(self, answer: int) -> int:
        question = self.state["slide"]["question"]
        return self.room.ask("/vote", self.token, {"question": question["id"], "second": question["second"], "answer": answer})[0]

    def offers(self) -> list[str]:
        return [offer["line"] for offer in (self.state["slide"]["game"] or {"offers": []})["offers"]]

    def act(self, line: str) -> int:
        return self.room.ask("/act", self.token, {"game": self.state["slide"]["game"]["id"], "line": line})[0]
