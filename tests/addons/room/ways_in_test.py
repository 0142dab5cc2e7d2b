"""Tries each way into a room of our own on loopback: ways_in_test.py PROGRAM."""

import http.client
import socket
import sys
import unittest

from rooms import PATIENCE, Phone, Room, answer_of

PROGRAM = sys.argv.pop(1)
SLIDE = {
    "lecture": "one", "language": "en", "title": "T", "acts_done": 0, "home": True, "game": None,
    "picture": {"light": "<svg/>", "dark": "", "sentence": "", "width": 1, "height": 1, "places": []},
    "question": {"id": 1, "text": "Q", "answers": ["a", "b"], "second": False, "stand": "open", "right": [], "reason": "", "by_run": False}}
VOTE = {"question": 1, "second": False, "answer": 1}


class WaysIn(unittest.TestCase):
    """The test is the lecturer, as a window would be."""

    def setUp(self):
        self.room = Room(PROGRAM)
        self.addCleanup(lambda: self.assertEqual(self.room.close(), 0))
        self.say(slide=SLIDE)
        self.phone = Phone(self.room)

    def say(self, expected=200, **word):
        status, report = self.room.ask("/lecture", self.room.key, {"raftarium_room": 1, "close": False, **word})
        self.assertEqual(status, expected, report)
        return report

    def raw(self, text):
        """Returns the status of the first answer, or 0 if the room hangs up."""
        with socket.create_connection(("127.0.0.1", self.room.port), timeout=PATIENCE) as line:
            try:
                line.sendall(text)
                answer = line.recv(64)
            except ConnectionError:
                return 0
        return int(answer.split()[1]) if answer else 0

    def test_a_wrong_code_opens_nothing_and_guessing_ends(self):
        statuses = [self.room.ask("/join", body={"code": f"{guess:04}"})[0] for guess in range(100)]
        self.assertEqual(statuses[:60], [403] * 60)
        self.assertEqual(statuses[-1], 429)
        for path, body in (("/state", None), ("/picture", None), ("/vote", VOTE), ("/act", {"game": 1, "line": "crash n1"})):
            for secret in ("", self.room.code, "a" * 26):
                self.assertEqual(self.room.ask(path, secret, body)[0], 401, path)
        self.assertEqual(self.say()["phones"], 1)
        self.assertEqual(self.phone.vote(0), 200)

    def test_a_phone_cannot_be_the_lecturer(self):
        for secret in ("", self.phone.token, self.room.code, self.room.key[:-1], self.room.key + "0"):
            self.assertEqual(self.room.ask("/lecture", secret, {"raftarium_room": 1, "close": True})[0], 403)
            self.assertEqual(self.room.ask("/order", secret, {"order": "next"})[0], 403)
            self.assertEqual(self.room.ask("/desk-state", secret)[0], 403)
        for path in ("/", "/desk", "/wall", "/phone.js", "/desk.js", "/state"):
            self.assertNotIn(self.room.key, str(self.room.ask(path, self.phone.token)))
        self.assertEqual(self.say()["code"], self.room.code)

    def test_two_votes_of_one_phone_count_once(self):
        both = [self.room.send("/vote", self.phone.token, VOTE) for _ in range(2)]
        self.assertEqual([answer_of(connection)[0] for connection in both], [200, 200])
        self.assertEqual(self.say()["first"], [0, 1])

    def test_oversized_requests_are_refused_before_their_body_is_sent(self):
        def head(path, secret, more):
            return f"POST {path} HTTP/1.1\r\nHost: 127.0.0.1\r\nAuthorization: Bearer {secret}\r\n{more}\r\n\r\n".encode()
        self.assertEqual(self.raw(head("/join", "", "Content-Length: 257")), 413)
        self.assertEqual(self.raw(head("/vote", self.phone.token, "Content-Length: 257")), 413)
        self.assertEqual(self.raw(head("/lecture", self.room.key, "Content-Length: 4194305")), 413)
        self.assertEqual(self.raw(head("/lecture", "", "Content-Length: 4000000")), 403)
        self.assertEqual(self.raw(head("/join", "", "Transfer-Encoding: chunked")), 411)
        self.assertIn(self.raw(head("/join", "", "X: " + "x" * 20000)), (0, 413, 431))
        self.say(400, slide={**SLIDE, "picture": {**SLIDE["picture"], "dark": "x" * 300000}})
        self.assertEqual(self.phone.vote(0), 200)

    def test_the_cookies_of_other_pages_on_the_host_may_fill_the_headers(self):
        def page(cookies, size):
            """A request of exactly that size."""
            start = "GET / HTTP/1.1\r\nHost: 127.0.0.1\r\nCookie: " + "; ".join(f"c{number}=x" for number in range(cookies))
            return self.raw((start.ljust(size - 4, "x") + "\r\n\r\n").encode())
        for cookies in (1, 180):  # Chrome keeps up to 180 for a domain
            self.assertEqual([page(cookies, size) for size in (8100, 16384, 16385)], [200, 200, 431], cookies)

    def test_malformed_requests_change_nothing(self):
        for body in (b"", b"{", b"[]", b"\xff\x00", b"[" * 250, {}, {**VOTE, "answer": -1}, {**VOTE, "answer": "1"}, {**VOTE, "answer": 1e99}):
            self.assertEqual(self.room.ask("/vote", self.phone.token, body)[0], 400, body)
        for answer in (2, 257, 2 ** 64 - 1):
            self.assertEqual(self.phone.vote(answer), 409)
        self.assertEqual(self.room.ask("/lecture", self.room.key, b"[" * 1000000)[0], 400)
        for text in (b"\x16\x03\x01 \x00\r\n\r\n", b"GET / HTTP/9.9\r\n\r\n",
                     b"POST /join HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: -1\r\n\r\n"):
            self.assertNotEqual(self.raw(text), 200, text)
        self.assertEqual(self.room.ask("/../../etc/passwd")[0], 404)
        self.assertEqual(self.room.ask("/vote", self.phone.token)[0], 405)
        self.assertEqual(self.say()["first"], [0, 0])

    def test_head_is_answered_like_get_and_a_wrong_method_learns_the_right_one(self):
        def ask(method, path):
            line = http.client.HTTPConnection("127.0.0.1", self.room.port, timeout=PATIENCE)
            self.addCleanup(line.close)
            line.request(method, path)
            answer = line.getresponse()
            return answer.status, answer.getheader("Allow"), answer.getheader("Content-Length"), answer.read()

        status, _, length, page = ask("GET", "/")
        self.assertEqual(ask("HEAD", "/"), (200, None, str(len(page)), b""))
        self.assertEqual((status, length), (200, str(len(page))))
        self.assertEqual((ask("HEAD", "/vote")[:2], ask("DELETE", "/")[:2]), ((405, "POST"), (405, "GET, HEAD")))

    def test_too_many_requests_or_phones_are_refused(self):
        hasty = [self.room.send("/state", self.phone.token) for _ in range(200)]
        self.assertEqual({answer_of(connection)[0] for connection in hasty}, {200, 429})
        statuses = [self.room.ask("/join", body={"code": self.room.code})[0] for _ in range(500)]
        self.assertEqual(statuses, [200] * 499 + [503])

    def test_another_origin_gets_403_even_with_the_secrets(self):
        requests = (("/join", "", {"code": self.room.code}), ("/vote", self.phone.token, VOTE), ("/state", self.phone.token, None),
                    ("/lecture", self.room.key, {"raftarium_room": 1, "close": True}))
        for path, secret, body in requests:
            for origin in ("https://example.com", "null", "http://127.0.0.1:1"):
                self.assertEqual(self.room.ask(path, secret, body, Origin=origin)[0], 403, (path, origin))
            self.assertEqual(self.room.ask(path, secret, body, Sec_Fetch_Site="cross-site")[0], 403, path)
        self.assertEqual(self.raw(b"OPTIONS /vote HTTP/1.1\r\nHost: 127.0.0.1\r\nOrigin: https://example.com\r\n\r\n"), 403)
        self.assertEqual(self.say()["first"], [0, 0])
        self.assertEqual(self.room.ask("/vote", self.phone.token, VOTE, Origin=self.room.address[:-1])[0], 200)
        self.assertEqual(self.room.ask("/", Sec_Fetch_Site="cross-site")[0], 200, "a link from a course's site")

    def test_a_page_under_a_strange_name_gets_403(self):
        name = f"example.com:{self.room.port}"
        self.assertEqual(self.room.ask("/", Host=name)[0], 403)
        self.assertEqual(self.room.ask("/join", "", {"code": self.room.code}, Host=name, Origin="http://" + name)[0], 403)

    def test_what_a_phone_sends_never_reaches_the_lecturer(self):
        offer = {"line": "crash n1", "label": "", "done": "", "node": 1, "peer": 0}
        self.say(slide={**SLIDE, "game": {"id": 1, "kind": "gremlins", "seconds": 30, "seconds_left": 30, "offers": [offer], "outcome": ""}})
        self.phone.wait(lambda _: self.phone.offers())
        for line in ("<script>", "crash n1\ncrash n2", "crash n1 ", "crash n1\0"):
            self.assertEqual(self.phone.act(line), 409)
        self.assertEqual(self.say()["acts"], [])

    def test_a_run_to_take_home_cannot_carry_a_script_into_the_rooms_origin(self):
        home = {"id": 1, "run": "r=1", "program": "", "page": "", "minutes": 1}
        for wrong in ({"program": "javascript:alert(1)"}, {"run": '"><script>'}):
            self.say(400, souvenir={**home, **wrong})
        address = self.say(souvenir={**home, "page": "<script></script>"})["souvenir_address"]
        for path in (address[len(self.room.address) - 1:], "/picture"):
            connection = self.room.send(path, self.phone.token)
            self.assertIn("sandbox", connection.getresponse().getheader("Content-Security-Policy"))
            connection.close()

    def test_closing_forgets_the_phones_even_those_that_wait(self):
        waiting = self.room.send(f"/state?seen={self.phone.state['version']}", self.phone.token)
        self.assertEqual(self.say(close=True)["phones"], 0)
        self.assertEqual(answer_of(waiting)[0], 401)
        self.assertEqual(self.room.ask("/join", body={"code": self.room.code})[0], 403)


if __name__ == "__main__":
    unittest.main()
