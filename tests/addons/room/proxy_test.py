"""Runs the proxy blocks of docs/room.md with nginx and Caddy on loopback: proxy_test.py PROGRAM. Ends with 77 without them."""

import contextlib
import http.client
import json
import os
import re
import shutil
import socket
import ssl
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from urllib.parse import urljoin, urlsplit

from rooms import PATIENCE, ROOT, Room, until

PROGRAM = sys.argv.pop(1)
TOOLS = {name: shutil.which(name, path=os.environ["PATH"] + ":/usr/sbin") for name in ("nginx", "caddy", "openssl")}
MANUAL = (ROOT / "docs/room.md").read_text(encoding="utf-8")
SLIDE = {
    "lecture": "one", "language": "en", "title": "T", "acts_done": 0, "home": True, "game": None,
    "picture": {"light": "<svg/>", "dark": "", "sentence": "", "width": 1, "height": 1, "places": []},
    "question": {"id": 1, "text": "Q", "answers": ["a", "b"], "second": False, "stand": "open", "right": [], "reason": "", "by_run": False}}


def blocks(kind):
    """The block for a host name of its own, and the one for a path."""
    own_name, path = re.findall(f"```{kind}\n(.*?)```", MANUAL, re.S)
    return own_name, path


def free_ports():
    with socket.create_server(("127.0.0.1", 0)) as one, socket.create_server(("127.0.0.1", 0)) as other:
        return one.getsockname()[1], other.getsockname()[1]


def listens(port):
    with socket.socket() as line:
        return line.connect_ex(("127.0.0.1", port)) == 0


def nginx(block, folder, port):
    block = block.replace("listen 443", f"listen 127.0.0.1:{port}").replace("/etc/ssl", folder)
    paths = "".join(f"{kind}_temp_path {folder}/{kind};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    Path(folder, "nginx.conf").write_text(f"daemon off; master_process off; pid {folder}/pid; events {{}} http {{ access_log off; {paths} {block} }}")
    return [TOOLS["nginx"], "-e", f"{folder}/errors", "-c", f"{folder}/nginx.conf"]


def caddy(block, folder, port):
    """Caddy gets our certificate, so that it asks nobody for one."""
    block = block.replace(" {\n", f":{port} {{\nbind 127.0.0.1\ntls {folder}/room.crt {folder}/room.key\n", 1)
    Path(folder, "Caddyfile").write_text("{\nadmin off\nauto_https off\nocsp_stapling off\n}\n" + block)
    return [TOOLS["caddy"], "run", "--config", f"{folder}/Caddyfile"]


class Browser:
    """Sends what a browser sends. Every name leads to the proxy on loopback."""

    def __init__(self, port, certificate):
        self.port, self.trust = port, ssl.create_default_context(cafile=certificate)

    def ask(self, url, secret="", body=None):
        """Follows redirections. Returns the status, the text and the last address."""
        parts = urlsplit(url)
        headers = {"Host": parts.netloc, "Authorization": "Bearer " + secret, "Sec-Fetch-Site": "same-origin"}
        if body is not None:
            headers["Origin"] = f"https://{parts.netloc}"
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.port, timeout=PATIENCE)) as connection:
            connection.connect()
            connection.sock = self.trust.wrap_socket(connection.sock, server_hostname=parts.hostname)
            connection.request("GET" if body is None else "POST", parts.path or "/", body and json.dumps(body), headers)
            response = connection.getresponse()
            text = response.read().decode()
        if response.getheader("Location"):
            return self.ask(urljoin(url, response.getheader("Location")))
        return response.status, text, url


class Proxies(unittest.TestCase):
    @contextlib.contextmanager
    def behind(self, proxy, block, address, *words):
        port, room_port = free_ports()
        with tempfile.TemporaryDirectory() as folder:
            subprocess.run([TOOLS["openssl"], "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes",
                            "-subj", "/CN=room", "-addext", "subjectAltName=DNS:example.org,DNS:raft.example.org",
                            "-keyout", f"{folder}/room.key", "-out", f"{folder}/room.crt"], check=True, capture_output=True)
            room = Room(PROGRAM, *words, "--address", address.format(port=port), port=room_port)
            self.addCleanup(room.close)
            command = proxy(block.replace(":7080", f":{room_port}"), folder, port)
            with subprocess.Popen(command, env={"HOME": folder}, stderr=subprocess.DEVNULL) as process:
                try:
                    until(lambda: listens(port) or process.poll() is not None)
                    self.assertIsNone(process.poll(), block)
                    yield room, Browser(port, f"{folder}/room.crt")
                finally:
                    process.terminate()

    def hold_a_lecture(self, room, browser, address):
        def ask(url, secret="", body=None):
            status, text, _ = browser.ask(url, secret, body)
            self.assertEqual(status, 200, (url, text[:300]))
            return text

        def say(**word):
            return json.loads(ask(address + "lecture", room.key, {"raftarium_room": 1, "close": False, **word}))

        for typed in (address, address[:-1], address + "desk", address + "wall"):
            status, page, url = browser.ask(typed)
            self.assertEqual(status, 200, typed)
            self.assertIn("askRoom", ask(urljoin(url, re.search('<script src="(.*?)"', page)[1])))
        say(slide=SLIDE)
        token = json.loads(ask(address + "join", "", {"code": room.code}))["token"]
        ask(address + "vote", token, {"question": 1, "second": False, "answer": 1})
        page = "x" * (3 << 20)
        self.assertEqual(say(souvenir={"id": 1, "run": "", "program": "", "page": page, "minutes": 1})["first"], [0, 1])
        self.assertTrue(ask(address + json.loads(ask(address + "state", token))["home"]) == page)

    def test_each_block_of_the_manual_carries_a_lecture(self):
        for proxy, kind in ((nginx, "nginx"), (caddy, "caddyfile")):
            for block, address in zip(blocks(kind), ("https://raft.example.org:{port}/", "https://example.org:{port}/raft/")):
                with self.subTest(block), self.behind(proxy, block, address) as (room, browser):
                    self.hold_a_lecture(room, browser, room.address)

    def test_a_proxy_may_leave_the_path_in_front(self):
        for proxy, block in ((nginx, blocks("nginx")[1].replace(":7080/", ":7080")),
                             (caddy, blocks("caddyfile")[0].replace("raft.example", "example"))):
            with self.subTest(block), self.behind(proxy, block, "https://example.org:{port}/raft/") as (room, browser):
                self.hold_a_lecture(room, browser, room.address)

    def test_the_address_may_name_the_usual_port(self):
        with self.behind(nginx, blocks("nginx")[0], "https://raft.example.org:443/") as (room, browser):
            self.hold_a_lecture(room, browser, "https://raft.example.org/")

    def test_a_wrong_address_is_explained(self):
        with self.behind(nginx, blocks("nginx")[0], "https://example.org/") as (_, browser):
            status, text, _ = browser.ask("https://raft.example.org/")
            self.assertEqual(status, 403)
            self.assertIn("--address", text)

    def test_the_wall_keeps_the_final_slash(self):
        with self.behind(nginx, blocks("nginx")[1], "https://example.org/raft", "lecture") as (room, _):
            self.assertIn("example.org/raft/", until(room.wall).split())


if __name__ == "__main__":
    if not all(TOOLS.values()):
        print("skipped: it needs " + ", ".join(name for name, path in TOOLS.items() if not path))
        sys.exit(77)
    unittest.main()
