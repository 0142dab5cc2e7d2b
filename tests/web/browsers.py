"""Chromium and Firefox without a screen, told what to do in the words of the W3C's WebDriver.

Debian has a driver for Chromium alone; Firefox takes the same commands itself, over a socket ("Marionette").
"""

import base64
import json
import os
import shutil
import socket
import subprocess
import time
import urllib.request
from pathlib import Path
from typing import Any, Protocol

CHROMIUM_WORDS = [
    "--headless=new", "--no-sandbox", "--disable-dev-shm-usage", "--disable-background-networking", "--disable-sync",
    "--no-first-run", "--window-size=1440,987", "--enable-unsafe-swiftshader", "--force-prefers-color-scheme=dark",
    # Mesa draws with half of SwiftShader's CPU time, but it needs a display.
    *(["--use-angle=gl", "--ignore-gpu-blocklist"] if os.environ.get("DISPLAY") else ["--use-angle=swiftshader"]),
    "--force-prefers-reduced-motion",  # the steps of a lesson are there at once
]
FIREFOX_SETTINGS = {
    "ui.prefersReducedMotion": 1,
    "app.normandy.enabled": False,
    "app.update.enabled": False,
    # On a busy machine, the driver's finger stays down too long. After 300 ms, Firefox would send no click.
    "apz.max_tap_time": 10_000,
    "browser.shell.checkDefaultBrowser": False,
    "datareporting.policy.dataSubmissionEnabled": False,
    "dom.events.testing.asyncClipboard": True,
    "marionette.port": 0,
    "network.captive-portal-service.enabled": False,
    "network.connectivity-service.enabled": False,
    "toolkit.legacyUserProfileCustomizations.stylesheets": True,
    "webgl.force-enabled": True,
}


def free_port() -> int:
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return int(probe.getsockname()[1])


class Browser(Protocol):
    """One window of a browser; `call` takes a command of WebDriver with its parameters."""

    name: str

    def call(self, command: str, parameters: dict[str, Any]) -> Any: ...
    def quit(self) -> None: ...


class Chromium:
    """By chromedriver, over HTTP."""

    name = "chromium"
    PATHS = {
        "navigate": "url", "script": "execute/sync", "script-async": "execute/async", "actions": "actions",
        "picture": "screenshot", "refresh": "refresh", "back": "back", "forward": "forward", "new": "window/new",
        "switch": "window", "size": "window/rect", "element": "element", "timeouts": "timeouts", "handle": "window",
        "cdp": "goog/cdp/execute",
    }

    def __init__(self, folder: str, words: tuple[str, ...] = ()) -> None:
        port = free_port()
        self.driver = subprocess.Popen(["chromedriver", f"--port={port}"], stdout=subprocess.DEVNULL,
                                       stderr=subprocess.DEVNULL)
        self.base = f"http://127.0.0.1:{port}/session"
        options = {
            "binary": shutil.which("chromium"),
            "args": [*CHROMIUM_WORDS, *words, f"--user-data-dir={folder}/chromium"],
            "prefs": {"download.default_directory": folder},
        }
        wanted = {"capabilities": {"alwaysMatch": {"goog:chromeOptions": options}}}
        for _ in range(100):
            try:
                self.base += "/" + self.ask("", wanted)["sessionId"]
                return
            except OSError:
                time.sleep(0.1)
        raise RuntimeError("chromedriver does not answer")

    def ask(self, path: str, body: dict[str, Any]) -> Any:
        request = urllib.request.Request(self.base + path, json.dumps(body).encode(),
                                         {"Content-Type": "application/json"})
        try:
            with urllib.request.urlopen(request, timeout=120) as response:
                return json.load(response)["value"]
        except urllib.error.HTTPError as error:
            raise RuntimeError(json.load(error)["value"]["message"]) from None

    def call(self, command: str, parameters: dict[str, Any]) -> Any:
        if command in ("picture", "handle"):
            with urllib.request.urlopen(self.base + "/" + self.PATHS[command], timeout=120) as response:
                return json.load(response)["value"]
        if command == "close":
            urllib.request.urlopen(urllib.request.Request(self.base + "/window", method="DELETE"), timeout=20).close()
            return None
        if command == "keys":
            return self.ask(f"/element/{parameters['id']}/value", {"text": parameters["text"]})
        return self.ask("/" + self.PATHS[command], parameters)

    def quit(self) -> None:
        try:
            urllib.request.urlopen(urllib.request.Request(self.base, method="DELETE"), timeout=20).close()
        except OSError:
            pass
        self.driver.terminate()
        self.driver.wait()


class Firefox:
    """By its own socket. It needs an X display for WebGL, also without a window."""

    name = "firefox"
    NAMES = {
        "navigate": "WebDriver:Navigate", "script": "WebDriver:ExecuteScript",
        "script-async": "WebDriver:ExecuteAsyncScript", "actions": "WebDriver:PerformActions",
        "picture": "WebDriver:TakeScreenshot", "refresh": "WebDriver:Refresh", "back": "WebDriver:Back",
        "forward": "WebDriver:Forward", "new": "WebDriver:NewWindow", "switch": "WebDriver:SwitchToWindow",
        "size": "WebDriver:SetWindowRect", "element": "WebDriver:FindElement", "keys": "WebDriver:ElementSendKeys",
        "timeouts": "WebDriver:SetTimeouts", "handle": "WebDriver:GetWindowHandle", "close": "WebDriver:CloseWindow",
    }

    def __init__(self, folder: str, settings: dict[str, Any] | None = None) -> None:
        profile = Path(folder) / "firefox"
        (profile / "chrome").mkdir(parents=True, exist_ok=True)
        # Without its toolbars, the window can be as narrow as a phone.
        (profile / "chrome/userChrome.css").write_text(":root { min-width: 0 !important; } #nav-bar, #TabsToolbar { display: none !important; }",
                                                       encoding="utf-8")
        port = free_port()
        chosen = {**FIREFOX_SETTINGS, "marionette.port": port, "browser.download.dir": folder,
                  "browser.download.folderList": 2, **(settings or {})}
        (profile / "user.js").write_text(
            "".join(f"user_pref({json.dumps(name)}, {json.dumps(value)});\n" for name, value in chosen.items()),
            encoding="utf-8")
        self.process = subprocess.Popen(
            ["firefox-esr", "--headless", "--marionette", "--no-remote", "--width=1440", "--height=844", "--profile", str(profile)],
            stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, env={**os.environ, "HOME": folder})
        for _ in range(300):
            try:
                self.socket = socket.create_connection(("127.0.0.1", port), timeout=120)
                break
            except OSError:
                time.sleep(0.1)
        self.stream = self.socket.makefile("rwb")
        self.count = 0
        self.answer()
        self.send("WebDriver:NewSession", {})

    def answer(self) -> Any:
        length = b""
        while not length.endswith(b":"):
            length += self.stream.read(1)
        return json.loads(self.stream.read(int(length[:-1])))

    def send(self, name: str, parameters: dict[str, Any]) -> Any:
        self.count += 1
        message = json.dumps([0, self.count, name, parameters]).encode()
        self.stream.write(str(len(message)).encode() + b":" + message)
        self.stream.flush()
        _, _, error, value = self.answer()
        if error:
            raise RuntimeError(error["message"])
        return value["value"] if isinstance(value, dict) and set(value) == {"value"} else value

    def call(self, command: str, parameters: dict[str, Any]) -> Any:
        if command == "picture":
            parameters = {"full": False}
        return self.send(self.NAMES[command], parameters)

    def quit(self) -> None:
        self.stream.close()
        self.socket.close()
        self.process.terminate()
        self.process.wait()


KEYS = {"Enter": "\ue007", "Escape": "\ue00c", "Control": "\ue009", "Shift": "\ue008", "ArrowRight": "\ue014",
        "ArrowLeft": "\ue012", "PageDown": "\ue00f", "PageUp": "\ue00e", "Home": "\ue011", "End": "\ue010",
        "ArrowUp": "\ue013", "ArrowDown": "\ue015", "Backspace": "\ue003", "Tab": "\ue004", "F2": "\ue032", "F8": "\ue038"}


class User:
    """Somebody before the page, with mouse and keyboard."""

    def __init__(self, browser: Browser) -> None:
        self.browser = browser
        browser.call("timeouts", {"script": 120000, "pageLoad": 120000})

    def open(self, address: str) -> None:
        self.browser.call("navigate", {"url": "about:blank"})
        self.browser.call("navigate", {"url": address})
        self.ready()

    def ready(self) -> None:
        self.run("raftarium.ready.then(() => done(true))")

    def run(self, script: str, *values: Any) -> Any:
        """What the script hands to done()."""
        return self.browser.call("script-async", {
            "script": "const done = arguments[arguments.length - 1];\n" + script, "args": list(values)})

    def get(self, expression: str, *values: Any) -> Any:
        return self.browser.call("script", {"script": "return " + expression, "args": list(values)})

    def state(self) -> Any:
        return self.get("raftarium.state()")

    def wait(self, expression: str, *values: Any, seconds: float = 60, pause: float = 0.1) -> Any:
        end = time.monotonic() + seconds
        while time.monotonic() < end:
            try:
                found = self.get(expression, *values)
            except RuntimeError as error:
                if "unloaded" not in str(error):  # a link was followed, so ask the next page
                    raise
                found = None
            if found:
                return found
            time.sleep(pause)
        raise AssertionError(f"never came true: {expression} {values}")

    def click(self, widget: str, at: float = 0.5, double: bool = False) -> None:
        """With the real mouse, where the window says that the widget is."""
        place = self.wait("raftarium.places()[arguments[0]]", widget)
        ratio = self.get("devicePixelRatio")
        x, y, w, h = (value / ratio for value in place)
        press = [{"type": "pointerDown", "button": 0}, {"type": "pause", "duration": 60}, {"type": "pointerUp", "button": 0}]
        self.act({"type": "pointer", "id": "mouse", "parameters": {"pointerType": "mouse"}, "actions": [
            {"type": "pointerMove", "duration": 20, "x": round(x + w * at), "y": round(y + h / 2)},
            {"type": "pause", "duration": 100}, *press, *(press if double else [])]})
        self.rest()

    def scroll(self, widget: str, above: int, by: int) -> None:
        """Turns the wheel so many pixels above the widget."""
        ratio = self.get("devicePixelRatio")
        x, y, _, _ = (round(value / ratio) for value in self.wait("raftarium.places()[arguments[0]]", widget))
        self.act({"type": "wheel", "id": "wheel", "actions": [
            {"type": "scroll", "x": x, "y": y - above, "deltaX": 0, "deltaY": by, "duration": 0}]})
        self.rest()

    def press(self, keys: str, until_drawn: bool = True) -> None:
        """"Control+s", "Enter", "a"."""
        names = ["+"] if keys == "+" else keys.split("+")
        codes = [KEYS.get(name, name) for name in names]
        # Without a pause, because a key that stays down for two slow frames repeats.
        self.act({"type": "key", "id": "keys", "actions": [
            *({"type": "keyDown", "value": code} for code in codes),
            *({"type": "keyUp", "value": code} for code in reversed(codes))]})
        if until_drawn:
            self.rest()

    def type(self, text: str) -> None:
        steps = [{"type": step, "value": character} for character in text for step in ("keyDown", "keyUp")]
        self.act({"type": "key", "id": "keys", "actions": steps})
        self.rest(more_frames=len(text))  # the window takes one key in a frame

    def touch(self, widget: str, milliseconds: int = 60) -> None:
        """With a finger."""
        ratio = self.get("devicePixelRatio")
        x, y, w, h = (value / ratio for value in self.wait("raftarium.places()[arguments[0]]", widget))
        if self.browser.name != "chromium":
            return self.press_at((x + w / 2, y + h / 2), "touch", milliseconds)
        # The driver's finger would stay down until the page has drawn. On a busy machine, that makes a tap a long press.
        self.browser.call("cdp", {"cmd": "Input.synthesizeTapGesture", "params": {
            "x": x + w / 2, "y": y + h / 2, "duration": milliseconds, "gestureSourceType": "touch"}})
        self.rest()

    def press_at(self, place: tuple[float, float], kind: str, milliseconds: int = 60) -> None:
        """`kind` is "mouse" or "touch"."""
        self.act({"type": "pointer", "id": kind, "parameters": {"pointerType": kind}, "actions": [
            {"type": "pointerMove", "duration": 0, "x": round(place[0]), "y": round(place[1])},
            {"type": "pointerDown", "button": 0}, {"type": "pause", "duration": milliseconds}, {"type": "pointerUp", "button": 0}]})
        self.rest()

    def swipe(self, begin: tuple[float, float], end: tuple[float, float]) -> None:
        """The finger rests before it lifts, so that nothing glides on."""
        moves = [{"type": "pointerMove", "duration": 0, "x": round(begin[0] + (end[0] - begin[0]) * i / 4),
                  "y": round(begin[1] + (end[1] - begin[1]) * i / 4)} for i in range(5)]
        self.act({"type": "pointer", "id": "touch", "parameters": {"pointerType": "touch"}, "actions": [
            moves[0], {"type": "pointerDown", "button": 0}, *moves[1:], {"type": "pause", "duration": 120}, {"type": "pointerUp", "button": 0}]})
        self.rest()

    def act(self, source: dict[str, Any]) -> None:
        self.browser.call("actions", {"actions": [source]})

    def rest(self, more_frames: int = 0) -> None:
        """Until what was done has been drawn."""
        # Firefox never answers a script that waits while a link is followed, so this asks again and again.
        try:
            self.get("(window.resting = 8 + arguments[0], "
                     "requestAnimationFrame(function on() { if (--window.resting > 0) requestAnimationFrame(on); }))", more_frames)
            self.wait("!(window.resting > 0)", pause=0.03)
        except RuntimeError as error:
            if "unloaded" not in str(error):  # a link was followed
                raise

    def picture(self, path: Path) -> None:
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(base64.b64decode(self.browser.call("picture", {})))

    def resize(self, width: int, height: int) -> None:
        """What the page has of the window."""
        frame_w, frame_h = self.get("[outerWidth - innerWidth, outerHeight - innerHeight]")
        self.browser.call("size", {"width": width + frame_w, "height": height + frame_h})
        self.wait("innerWidth === arguments[0]", width)

    def choose_file(self, path: str) -> None:
        """As somebody does in the browser's own dialog."""
        element = self.browser.call("element", {"using": "css selector", "value": "#file"})
        self.browser.call("keys", {"id": next(iter(element.values())), "text": path})
        self.rest()
