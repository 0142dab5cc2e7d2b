"""A class in Chromium: room_test.py PROGRAM PAGES PICTURES. Each phone has a host name of its own below localhost, and so its own storage.

At night, 30 phones follow "A first lecture" to its end. Otherwise they follow the lesson about the first election.
"""

import csv
import itertools
import os
import random
import re
import sys
import tempfile
import time
import unittest
from pathlib import Path

from browsers import Chromium, User
from hosting import PAGES, PICTURES, PROGRAM, SERVER

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "addons/room"))
from rooms import Phone, Room, until  # noqa: E402

WHOLE = bool(os.environ.get("WEB_TEST_NIGHT"))
STORED_LECTURE = str(Path(__file__).resolve().parents[1] / "ui/stored.playlist")
NUMBERS = itertools.count()
TEXT = "document.body.innerText"
PLACED_WORDS = re.compile(r"<text[^>]*>[^<]*")


class Tab:
    """A page in a window of its own."""

    def __init__(self, user, address, width, height, touch=True, theme="light"):
        self.user, self.touch = user, touch
        self.handle = user.browser.call("new", {"type": "window"})["handle"]
        self.front()
        self.cdp("Emulation.setDeviceMetricsOverride", width=width, height=height, deviceScaleFactor=1, mobile=touch)
        self.cdp("Emulation.setEmulatedMedia", features=[{"name": "prefers-color-scheme", "value": theme}])
        self.open(address)

    def cdp(self, command, **parameters):
        return self.user.browser.call("cdp", {"cmd": command, "params": parameters})

    def front(self):
        if getattr(self.user, "shown", None) != self.handle:
            self.user.browser.call("switch", {"handle": self.handle})
            self.user.shown = self.handle
        return self.user

    def open(self, address):
        self.front().browser.call("navigate", {"url": address})

    def get(self, expression):
        return self.front().get(expression)

    def reads(self, text):
        self.front().wait(f"{TEXT}.includes(arguments[0])", text, pause=0.02)

    def tap(self, selector):
        x, y = self.front().wait("""(found => { found?.scrollIntoView({block: 'nearest'}); const box = found?.getBoundingClientRect();
            return box?.width && [box.x + box.width / 2, box.y + box.height / 2]; })(document.querySelector(arguments[0]))""", selector, pause=0.02)
        if self.touch:
            self.cdp("Input.dispatchTouchEvent", type="touchStart", touchPoints=[{"x": x, "y": y}])
            self.cdp("Input.dispatchTouchEvent", type="touchEnd", touchPoints=[])
        else:
            for kind in ("mousePressed", "mouseReleased"):
                self.cdp("Input.dispatchMouseEvent", type=kind, x=x, y=y, button="left", clickCount=1)

    def choose(self, node):
        """A node's button may come later than its picture, so this taps until it is chosen."""
        selector = f"[data-node='{node}']"
        until(lambda: self.tap(selector) or self.get(f'document.querySelector("{selector}[aria-pressed=true]") !== null'))

    def vote(self, answer):
        self.tap(f"fieldset:enabled input[value='{answer}']")
        self.reads(f"{'ABCDEF'[answer]} is sent")

    def offline(self, off):
        self.front()
        self.cdp("Network.enable")
        self.cdp("Network.emulateNetworkConditions", offline=off, latency=0, downloadThroughput=-1, uploadThroughput=-1)

    def picture(self, name):
        self.front().picture(PICTURES / "room" / f"{name}.png")


class InChromium(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory(ignore_cleanup_errors=True)
        self.addCleanup(folder.cleanup)
        self.user = User(Chromium(folder.name))
        self.addCleanup(self.user.browser.quit)

    def room(self, *words, **options):
        room = Room(PROGRAM, *words, **options)
        self.addCleanup(room.close)
        return room

    def phone(self, room, **options):
        host = f"phone-{next(NUMBERS)}.localhost"  # an origin of its own, and so a storage of its own
        phone = Tab(self.user, f"http://{host}:{room.port}/#{room.code}", 390, 664, **options)
        phone.reads(room.code)
        return phone

    def assert_accessible(self, tab):
        axe = PAGES / "axe/package/axe.min.js"
        if axe.exists():
            tab.get(f"(function () {{ {axe.read_text()} }}).call(window)")
            found = self.user.run("axe.run().then((all) => done(all.violations.filter((one) => /serious|critical/.test(one.impact))))")
            self.assertEqual([(one["id"], one["nodes"][0]["html"]) for one in found], [])

    def test_30_phones_follow_a_first_lecture(self):
        room = self.room("lecture" if WHOLE else STORED_LECTURE)
        notes = Tab(self.user, f"{room.address}desk#{room.key}", 1280, 800, touch=False)
        wall = Tab(self.user, f"{room.address}wall#{room.key}", 1280, 720, touch=False)
        self.assertNotIn(room.key, wall.get("location.href"))
        phones = [self.phone(room) for _ in range(30)]
        watcher, dice, cast, number, played = Phone(room), random.Random(1), [], 0, False

        def pictures(name):
            shown = re.sub(r"<[^>]*>|\s", "", room.desk()["wall"])
            wall.front().wait("document.querySelector('#wall').innerHTML.replace(/<[^>]*>|\\s/g, '') === arguments[0]",
                              shown.replace("&#39;", "'").replace("&quot;", '"'))
            for kind, tab in (("wall", wall), ("notes", notes), ("phone", phones[0])):
                tab.picture(f"{kind}-{number:02}{name}")

        def vote(answers):
            counts = [0] * answers
            for phone in phones:
                answer = dice.randrange(answers)
                counts[answer] += 1
                phone.vote(answer)
            until(lambda: "30 of 3" in room.wall())
            return counts

        def has_arrived(promised):
            """True once the wall has the picture that the desk has shown as the next one, but for the room's words in its corner."""
            return PLACED_WORDS.findall(room.desk()["wall"])[:-1] == promised

        def gremlins():
            lesson = room.wall()
            notes.tap("[data-order=gremlins]")
            watcher.wait(lambda _: watcher.offers())
            self.assertEqual(watcher.act("crash n2"), 200)
            until(lambda: "Nodes crashed: 1" in room.wall())
            phones[0].picture(f"phone-{number:02}-gremlins")
            wall.picture(f"wall-{number:02}-gremlins")
            notes.front().press("PageDown")
            until(lambda: room.wall() == lesson)

        until(lambda: "31 are here" in room.wall())
        while True:
            question = watcher.wait(lambda _: True)["slide"]["question"]
            if question and question["stand"] == "open":
                first, second = vote(len(question["answers"])), [""] * len(question["answers"])
                if not cast:
                    pictures("-first")
                    notes.tap("[data-order=again]")
                    phones[0].reads("Talk it over")
                    watcher.question(second=True)
                    second = vote(len(question["answers"]))
                cast += [(str(one), str(two)) for one, two in zip(first, second)]
            elif question and question["stand"] == "decided":
                phones[0].reads("of 30 were right")
            pictures("")
            if WHOLE and question and question["stand"] == "decided" and not played and len(cast) > 14:
                played = True
                gremlins()
            before = room.wall()
            if "This was the last step" in room.desk()["notes"] or (not WHOLE and number == 6):
                break
            promised = PLACED_WORDS.findall(room.desk()["notes"])
            asks = ">Ask the question<" in room.desk()["notes"]
            notes.front().press("PageDown")
            until(lambda: room.wall() != before and has_arrived(promised))
            # The picture may stand before the run has reached the question.
            until(lambda: "Finish the animation" not in room.desk()["notes"])
            until(lambda: not asks or "have voted" in room.wall())
            # The phones hear of a change up to a tenth of a second after the wall.
            until(lambda: ((watcher.wait(lambda _: True)["slide"]["question"] or {}).get("stand") == "open") == ("have voted" in room.wall()))
            number += 1
        rows = csv.DictReader(room.desk()["tallies"].lstrip("\ufeff").splitlines())
        self.assertEqual([(row["first_vote"], row["second_vote"]) for row in rows], cast)
        self.assertEqual(played, WHOLE)
        self.assertGreaterEqual(len(cast), 27 if WHOLE else 10, "the options of all questions")

    def test_a_phone_types_the_code_reloads_and_loses_its_connection(self):
        room = self.room(STORED_LECTURE)
        phone = Tab(self.user, room.address, 390, 664, theme="dark")
        for code, text in (("0000", "not the number"), (room.code, "You are in")):
            phone.tap("#digits")
            phone.get("document.querySelector('#digits').select()")
            self.user.type(code)
            phone.picture("door")
            phone.tap("form button")
            phone.reads(text)
        room.order("scene 1")
        # The step's beats come before its question.
        until(lambda: phone.get("document.querySelector('fieldset:enabled input') !== null") or (room.order("next"), time.sleep(2))[1])
        phone.vote(0)
        self.assertLessEqual(phone.get("document.documentElement.scrollHeight"), 664)
        self.assert_accessible(phone)
        self.user.browser.call("refresh", {})
        phone.reads("A is sent")
        phone.offline(True)
        phone.tap("input[value='2']")
        phone.reads("No connection. Your answer will be sent later.")
        phone.picture("offline")
        phone.offline(False)
        phone.reads("C is sent")
        self.user.press("b")
        phone.reads("B is sent")
        until(lambda: re.findall(r",(\d),,1\n", room.desk()["tallies"]) == ["0", "1", "0"])
        room.close()
        self.room("lecture", port=room.port)
        phone.reads("The room is closed.")

    def test_gremlins_steering_and_taking_the_run_home(self):
        room = self.room("lecture")
        notes = Tab(self.user, f"{room.address}desk#{room.key}", 1280, 800, touch=False)
        ann, bob = self.phone(room), self.phone(room)
        notes.tap("[data-order=gremlins]")
        for phone, line, text in ((ann, "crash n4", "You crashed n4."), (bob, "cut n1 n4", "You cut the link between n1 and n4.")):
            phone.choose(4)
            phone.reads("or cut the link from n4 to")
            phone.picture("gremlin-" + line[:3])
            self.assertLessEqual(phone.get("document.documentElement.scrollHeight"), 664)
            phone.tap(f"[data-line='{line}']")
            phone.reads(text)
        until(lambda: re.search("Links cut: 1 · Writes committed: [1-9]", room.wall()))
        notes.picture("gremlins")
        self.assert_accessible(notes)
        notes.tap("[data-order=hand-over]")
        bob.tap("[data-line='take over']")
        ann.reads("One of you steers")
        bob.choose(2)
        bob.picture("steering")
        self.assert_accessible(bob)
        bob.tap("[data-line='crash n2']")
        bob.reads("Restart n2")
        notes.tap("[data-order='home 60']")
        ann.reads("Take this run home")
        notes.picture("home")
        ann.tap("a.primary")
        self.user.wait("window.raftarium")
        self.user.ready()
        self.user.wait("raftarium.state().nodes[1].status === 'down'")
        ann.picture("at-home")

    def test_space_goes_on_at_the_desk_also_after_a_click(self):
        room = self.room("lecture")
        notes = Tab(self.user, f"{room.address}desk#{room.key}", 1280, 800, touch=False)
        notes.tap("[data-order='scene 1']")
        until(lambda: "A replicated state machine" in room.wall())
        self.user.press(" ", until_drawn=False)
        until(lambda: "Which failures Raft survives" in room.wall())

    def test_a_reload_keeps_the_lecturers_slide_and_the_votes(self):
        for name in (STORED_LECTURE, "1", "tests/addons/room/two-questions.md"):
            with self.subTest(name):
                self.lecture_with_reloads(name)

    def lecture_with_reloads(self, name):
        room, user, own = self.room(), self.user, not name.isdigit()
        lecturer = Tab(user, f"{room.address}program{'' if own else '?lesson=' + name}#room={room.key}", 1280, 720, touch=False)
        user.ready()
        if own:
            user.choose_file(str(Path(name).resolve()))
        ann, bob = Phone(room), Phone(room)

        def question():
            return ann.wait(lambda _: True)["slide"]["question"] or {"stand": ""}

        def turn_until(key, stand):
            until(lambda: question()["stand"] == stand or user.press(key) or time.sleep(2))

        def reload():
            def once_the_room_knows():
                user.get("performance.clearResourceTimings()")
                user.wait("performance.getEntriesByType('resource').filter((one) => one.name.endsWith('/lecture')).length > 3")
                return user.state()["digest"], question(), ann.state["slide"]["lecture"]
            before = once_the_room_knows()
            user.browser.call("refresh", {})
            user.ready()
            self.assertEqual(once_the_room_knows(), before)

        turn_until("PageDown", "open")
        self.assertEqual(ann.vote(0), 200)
        reload()
        lecturer.picture("reloaded")
        bob.question()
        self.assertEqual(bob.vote(1), 200)
        turn_until("PageDown", "decided")
        self.assertEqual(ann.state["class_votes"], 2)
        turn_until("PageUp", "closed")
        reload()  # the question would open again if the lecturer had lost its votes

    def test_the_window_in_a_browser_uses_the_room_that_served_it_and_no_other(self):
        room = self.room()
        lecturer = Tab(self.user, f"{room.address}desk#{room.key}", 1280, 720, touch=False)
        lecturer.tap("a.primary")
        self.user.wait("window.raftarium")
        self.user.ready()
        self.assertNotIn(room.key, lecturer.get("location.href"))
        phone = Phone(room)
        phone.wait(lambda state: state["slide"]["lecture"])
        self.user.rest()
        lecturer.picture("in-browser")
        self.user.wait("raftarium.places()['welcome.lecture:lecture']")
        for key in ("Escape", "Escape"):
            self.user.press(key)
        self.user.press("o")
        phone.wait(lambda state: state["slide"]["game"])
        self.assertEqual((phone.act("take over"), phone.act("crash n5")), (200, 200))
        self.user.wait("raftarium.state().nodes[4].status === 'down'")
        # A page from another host knows the key here, and still gets nowhere.
        lecturer.open(SERVER + "/previews/")
        self.assertEqual(self.user.run(
            "fetch(arguments[0], {method: 'POST', headers: {Authorization: 'Bearer ' + arguments[1]}, body: arguments[2]})"
            ".then(() => done('answered'), () => done('refused'))",
            room.address + "lecture", room.key, '{"raftarium_room":1,"close":true}'), "refused")
        phone.wait(lambda state: state["code"] == room.code)


if __name__ == "__main__":
    unittest.main()
