"""A lecture in a room without a window, over real sockets: lecture_test.py PROGRAM."""

import csv
import itertools
import re
import shutil
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

from rooms import ROOT, Phone, Room, answer_of, until

PROGRAM = sys.argv.pop(1)
PLAYLIST = str(ROOT / "tests/addons/room/short.playlist")


class Lecture(unittest.TestCase):
    def setUp(self):
        self.room = Room(PROGRAM, PLAYLIST)
        self.addCleanup(lambda: self.assertEqual(self.room.close(), 0))

    def first_question(self, count):
        phones = [Phone(self.room) for _ in range(count)]
        for order in ("scene 1", "press 1"):
            self.room.order(order)
        for phone in phones:
            self.assertEqual(phone.question()["text"], "What happens first?")
        return phones

    def on_wall(self, words):
        until(lambda: words in self.room.wall())

    def tallies(self):
        rows = csv.DictReader(self.room.desk()["tallies"].lstrip("\ufeff").splitlines())
        return [(row["right"], row["first_vote"], row["second_vote"]) for row in rows]

    def test_the_second_vote_shows_once_the_run_has_decided(self):
        ann, bob, eve = phones = self.first_question(3)
        self.assertEqual((ann.question()["right"], ann.question()["reason"]), ([], ""))
        for phone, answer in ((ann, 2), (ann, 0), (bob, 0), (eve, 1)):
            self.assertEqual(phone.vote(answer), 200)
        self.on_wall("3 of 3 have voted")
        self.room.order("again")
        for phone in phones:
            phone.question(second=True)
        self.on_wall("0 of 3 have voted")
        self.assertEqual((ann.vote(1), eve.vote(1)), (200, 200))
        self.room.order("next")
        question = ann.question("decided", second=True)
        self.assertEqual(question["right"], [1])
        self.assertEqual([ann.state[name] for name in ("first", "second", "class_right", "class_votes")], [0, 1, 2, 2])
        self.assertEqual(bob.vote(1), 409)
        self.on_wall("n3 loses patience alone 100%")
        self.assertIn("Its waiting time is the shortest", self.room.wall())
        until(lambda: self.tallies() == [("no", "2", "0"), ("yes", "1", "2"), ("no", "0", "0")])
        self.room.turn()
        self.room.turn()
        self.on_wall("How many of these answers")
        self.on_wall("0 of 3 have voted")

    def test_space_turns_the_page_and_in_free_play_starts_time(self):
        for order in ("scene 1", "press 0", "space"):
            self.room.order(order)
        self.on_wall("What happens first?")
        for order in ("type crash n5", "enter", "space"):
            self.room.order(order)
        until(lambda: "candidate" in self.room.wall() or "leader of" in self.room.wall())
        self.assertIn("The script waits here", self.room.desk()["notes"])

    def test_the_desk_shows_what_the_press_after_the_code_shows(self):
        def placed_words(part):
            return re.findall(r"<text[^>]*>[^<]*", self.room.desk()[part])

        until(lambda: "Put the code away" in self.room.desk()["notes"])
        promised = placed_words("notes")
        self.assertTrue(promised)
        self.room.order("next")
        until(lambda: placed_words("wall")[:-1] == promised)  # the last words are the room's

    def test_the_desk_leaves_the_script_and_returns_and_covers_the_wall(self):
        for order in ("scene 1", "press 6"):
            self.room.order(order)
        self.on_wall("It has a majority.")
        script = self.room.desk()["wall"]
        self.assertIn("The end", self.room.desk()["notes"].partition("The next press shows")[2].partition("</svg>")[0])
        for order in ("do partition", "node 2", "do crash-node"):
            self.room.order(order)
        self.on_wall("n2 crashes")
        self.assertRegex(self.room.desk()["notes"], "Return to the script.*>Heal<")
        for order in ("freeze", "next"):
            self.room.order(order)
        until(lambda: "Next scene" in self.room.desk()["notes"])
        self.assertIn("n2 crashes", self.room.wall())
        self.room.order("freeze")
        until(lambda: self.room.desk()["wall"] == script)
        self.room.order("black")
        until(lambda: self.room.wall() == "")
        self.room.order("next")
        until(lambda: self.room.desk()["wall"] == script)
        self.room.order("end")
        until(lambda: self.room.wall().startswith("A test"))

    def test_behind_freeze_or_black_the_phones_get_nothing_new(self):
        def notes_have(words):
            until(lambda: words in self.room.desk()["notes"])

        def class_sees(phone):
            time.sleep(1)  # the phones would have their news after a tenth of that
            state = phone.wait(lambda _: True)
            return state["slide"], state["picture"], self.room.desk()["said"]

        ann = Phone(self.room)
        for cover in ("freeze", "black"):
            for order in ("scene 1", cover):
                self.room.order(order)
                before = class_sees(ann)
            for order, words in (("press 1", "Show the answer"), ("press 2", "Next step")):
                self.room.order(order)
                notes_have(words)
                self.assertEqual(class_sees(ann), before, cover)
            self.room.order("gremlins")
            notes_have("End Freeze or Black first")
            for order in ("press 0", cover):
                self.room.order(order)

    def test_a_vote_goes_on_while_the_lecturer_looks_at_its_answer(self):
        ann, bob = self.first_question(2)
        self.assertEqual(ann.vote(0), 200)
        self.room.order("freeze")
        until(lambda: 'data-order="freeze" aria-pressed="true"' in self.room.desk()["notes"])
        self.room.turn()
        self.assertEqual(bob.vote(1), 200)
        for order in ("back", "again"):
            self.room.order(order)
        self.assertEqual(ann.question(second=True)["right"], [])
        self.room.order("freeze")
        self.on_wall("Talk it over")
        self.assertEqual(ann.vote(1), 200)
        until(lambda: self.tallies() == [("no", "1", "0"), ("yes", "1", "1"), ("no", "0", "0")])

    def test_the_desk_has_the_buttons_of_the_picture_and_takes_typed_commands(self):
        for order in ("scene 1", "button healthy", "type crash leader", "button next"):
            self.room.order(order)
        self.on_wall("election")
        self.room.order("type tick 1000000")
        until(lambda: "The buttons let time pass" in self.room.desk()["notes"])
        for order in ("node 1", "button close-up"):
            self.room.order(order)
        until(lambda: ">Restart n1<" in self.room.desk()["notes"])
        self.on_wall("currentTerm")

    def test_the_desk_takes_the_orders_of_earlier_versions(self):
        for orders, words in ((["button healthy", "do compact"], "proposes to compact"), (["do write"], "write x=3"),
                              (["node 2", "do write-at-node"], "write x=4"), (["node 2", "do cut-off-node"], "cuts off n2"),
                              (["do partition", "do partition"], "cuts off n1"), (["do crash"], "n1 crashes"),
                              (["do crash"], "n1 restarts"), (["play"], "votes")):
            for order in orders:
                self.room.order(order)
            self.on_wall(words)

    def test_a_vote_outlives_a_lost_connection_and_a_reload(self):
        [ann] = self.first_question(1)
        self.assertEqual(ann.vote(2), 200)
        for _ in range(10):
            self.room.send(f"/state?seen={ann.state['version']}", ann.token).close()
        status, state = self.room.ask("/join", ann.token, {"code": self.room.code})
        self.assertEqual((status, state["token"], state["first"]), (200, ann.token, 2))
        self.assertEqual(ann.vote(1), 200)
        until(lambda: self.tallies() == [("no", "0", ""), ("yes", "1", ""), ("no", "0", "")])
        self.on_wall("1 of 1 have voted")

    def test_300_phones_wait_at_once_and_all_vote(self):
        phones = self.first_question(300)
        waiting = [self.room.send(f"/state?seen={phone.state['version']}", phone.token) for phone in phones]
        for number, phone in enumerate(phones):
            self.assertEqual(phone.vote(number % 3), 200)
        self.on_wall("300 of 300 have voted")
        self.room.order("next")
        self.assertEqual({answer_of(connection)[0] for connection in waiting}, {200})
        phones[0].question("decided")
        self.assertEqual((phones[0].state["class_right"], phones[0].state["class_votes"]), (100, 300))

    def test_gremlins_break_the_real_cluster_and_the_lesson_goes_on_afterwards(self):
        ann, bob = self.first_question(2)
        self.room.order("gremlins")
        until(lambda: "The class is voting" in self.room.desk()["notes"])
        for order in ("next", "gremlins"):
            self.room.order(order)
        for phone in (ann, bob):
            phone.wait(lambda _: phone.offers())
        self.assertEqual((ann.act("crash n3"), ann.act("crash n1"), bob.act("cut n1 n2")), (200, 409, 200))
        self.assertEqual(ann.wait(lambda state: state["did"])["did"], "You crashed n3.")
        self.on_wall("Nodes crashed: 1 · Links cut: 1")
        until(lambda: re.search("Writes committed: [1-9].* 0 committed writes lost", self.room.wall()))
        self.room.order("next")
        self.on_wall("Its waiting time is the shortest")
        self.room.turn()
        self.room.turn()
        self.assertIn("How many", ann.question()["text"])
        self.on_wall("How many of these answers")
        self.assertNotIn("broken", self.room.desk()["notes"])

    def test_one_phone_steers_until_the_lecturer_takes_it_back(self):
        ann, bob = Phone(self.room), Phone(self.room)
        self.room.order("hand-over")
        for phone in (ann, bob):
            phone.wait(lambda state: state["slide"]["game"])
        self.assertEqual((ann.act("take over"), bob.act("take over"), bob.act("crash n1")), (200, 409, 409))
        self.assertEqual(ann.act("crash n1"), 200)
        ann.wait(lambda _: "restart n1" in ann.offers())
        self.assertEqual(ann.act("campaign n2"), 200)
        until(lambda: "n2 leads term 1." in self.room.desk()["said"])
        self.room.order("hand-over")
        bob.wait(lambda state: not state["slide"]["game"])
        self.assertEqual(ann.act("restart n1"), 409)

    def test_a_run_is_taken_home_by_a_short_address(self):
        room = Room(PROGRAM, PLAYLIST, "--page", "https://example.org/raft/")
        self.addCleanup(room.close)
        ann = Phone(room)
        for order in ("scene 1", "next", "next", "home 60"):
            room.order(order)
        home = ann.wait(lambda state: state["home"])["home"]
        self.assertLess(len(home), 12)
        until(lambda: home in room.wall())
        link = re.search(r'url=(https://example.org/raft/#r=[^"]*)', room.ask("/" + home)[1])[1].replace("&amp;", "&")
        replayed = subprocess.run([PROGRAM, "replay", link, "--state"], capture_output=True, text=True, check=True)
        self.assertIn('"candidate"', replayed.stdout)
        self.assertEqual(room.ask("/r/aaaaaaaaa")[0], 404)

    def test_figure_8_goes_on_from_its_step_after_each_game(self):
        self.maxDiff = None
        with tempfile.TemporaryDirectory() as folder:
            shutil.copy(ROOT / "lessons/10-figure-8.md", folder)
            Path(folder, "a.playlist").write_text("title: T\n1 10-figure-8.md\n")
            calm, room = (Room(PROGRAM, f"{folder}/a.playlist") for _ in range(2))
            self.addCleanup(calm.close)
            self.addCleanup(room.close)

        marks = itertools.count()

        def shown(one):
            """The wall's words, without those about the room."""
            return re.sub(rf"127\S+ · {one.code}|\d+ of \d+ have voted", "", one.wall())

        def obey(one, order):
            """An unknown order leaves a notice, which shows that the order before it is done."""
            mark = f"mark {next(marks)}"
            one.order(order)
            one.order(mark)
            until(lambda: mark in one.desk()["notes"])

        obey(calm, "press 0")
        obey(room, "press 0")
        for press, (game, end) in enumerate((("gremlins", "gremlins"), ("hand-over", "next"), ("gremlins", "back")) * 3, 1):
            if "have voted" not in room.wall():
                phone = Phone(room)
                room.order(game)
                phone.wait(lambda state: state["slide"]["game"])
                if game == "hand-over":
                    phone.act("take over")
                phone.wait(lambda _, one=phone: one.offers())
                self.assertEqual(phone.act(next(line for line in phone.offers() if line.startswith("crash"))), 200)
                phone.wait(lambda state, done=phone.state["slide"]["acts_done"]: state["slide"]["acts_done"] > done)
                obey(room, end)
                until(lambda: shown(room) == shown(calm))
            obey(calm, f"press {press}")
            obey(room, f"press {press}")
            until(lambda: shown(room) == shown(calm))

    def test_without_the_browser_edition_the_phones_get_the_small_page(self):
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "a.playlist").write_text("title: T\n1 Hello\n")
            room = Room(shutil.copy(PROGRAM, folder), f"{folder}/a.playlist")
            self.addCleanup(lambda: self.assertEqual(room.close(), 0))
            self.assertFalse(room.desk()["has_program"], "a copy of the program must not find the browser edition")
            ann, homes = Phone(room), {""}
            for _ in range(2):
                room.order("home 60")
                home = ann.wait(lambda state: state["home"] not in homes)["home"]
                homes.add(home)
                self.assertIn("Content-Security-Policy", room.ask("/" + home)[1])
                until(lambda name=home: name in room.wall())


class Commands(unittest.TestCase):
    def test_errors_say_what_to_do(self):
        busy = Room(PROGRAM)
        self.addCleanup(busy.close)
        for words, code, text in (
                ([], 1, "--listen 0.0.0.0:7080"), (["--listen", "7080"], 1, "expected HOST:PORT"),
                (["--listen", f"127.0.0.1:{busy.port}"], 2, "picks a free port"),
                (["missing", "--listen", "127.0.0.1:0"], 2, "missing.playlist"),
                (["--listen", "127.0.0.1:0", "--address", "example.org"], 1, "--address")):
            done = subprocess.run([PROGRAM, "room", *words], capture_output=True, text=True, timeout=60, check=False)
            self.assertEqual((done.returncode, done.stdout), (code, ""), words)
            self.assertIn(text, done.stderr)

    def test_a_scenario_is_a_scene_with_its_bookmarks(self):
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "a.scenario").write_text("campaign n2\ntick 5\nbookmark \"led\"\ncrash n2\ntick 1\n")
            Path(folder, "a.playlist").write_text("title: T\n1 a.scenario\n1 <b>The end</b>\n")
            room = Room(PROGRAM, f"{folder}/a.playlist")
            self.addCleanup(room.close)
            until(lambda: "Answer with your phone" in room.wall())
            for words in ("Nobody leads", "led", "&lt;b&gt;The end"):
                room.turn()
                until(lambda: words in room.wall())
            self.assertNotIn("<b>The", room.desk()["notes"])

    def test_the_scripts_and_the_program_list_the_same_texts(self):
        folder = ROOT / "app/addons/room/network"
        used = {found[2] for path in folder.glob("page/*.js") for found in re.finditer(r"""\btr\((['"])(.*?)\1""", path.read_text())}
        self.assertEqual(used, set(re.findall(r'tr_later\(\s*"(.*)"\)', (folder / "site.cc").read_text())))


if __name__ == "__main__":
    unittest.main()
