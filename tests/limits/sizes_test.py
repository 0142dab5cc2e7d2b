"""Large inputs end, within two gigabytes: what grows with the square of its input would take hours here, or all
memory.

    sizes_test.py PROGRAM
"""
import os
import resource
import subprocess
import sys
import tempfile
import unittest

PROGRAM = os.path.abspath(sys.argv[1])
TREE = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
MEMORY = 2_000_000 * 1024
# Nobody waits that long: it ends a test that would not end.
CPU_SECONDS = 200


def within(memory: int) -> None:
    resource.setrlimit(resource.RLIMIT_CPU, (CPU_SECONDS, CPU_SECONDS))
    if memory:
        resource.setrlimit(resource.RLIMIT_AS, (memory, memory))


def has_own_memory() -> bool:
    """A build with sanitizers reserves terabytes, and cannot be kept within less."""
    done = subprocess.run([PROGRAM, "--version"], preexec_fn=lambda: within(MEMORY), capture_output=True, check=False)
    return done.returncode != 0


def history(operations: int, clients: int) -> str:
    """Puts and gets of one key in turns; with several clients each operation reaches into the next ones."""
    lines = []
    for i in range(operations):
        value, call = i // 2, 2 * i + 2
        ask = f'"op":"put","key":"x","value":"{value}"' if i % 2 == 0 else '"op":"get","key":"x"'
        answer = "" if i % 2 == 0 else f',"output":"{value}"'
        lines.append(f'{{"client":{i % clients + 1},{ask},"call":{call},"return":{call + 2 * clients - 1},"ok":true{answer}}}')
    return "\n".join(lines) + "\n"


def proposals(count: int) -> str:
    """To three nodes, one of which is down."""
    def command(text: str) -> str:
        return text + "\n----\n\n"
    text = command("add-nodes 3 voters=(1,2,3) index=10") + command("campaign 1") + command("stabilize") + command("crash 3")
    for i in range(count):
        text += command(f"propose 1 data-{i}") + command("stabilize 1 2")
    return text + command("check-safety")


def trace(nodes: int) -> str:
    """One of them is elected and sends an entry to all."""
    lines = [f'{{"tick":0,"node":{i},"kind":"start","term":0,"last":0}}' for i in range(1, nodes + 1)]
    lines.append('{"tick":1,"node":1,"kind":"role","term":1,"role":"leader"}')
    lines.append('{"tick":1,"node":1,"kind":"append","term":1,"entries":[[1,1,"x"]]}')
    for i in range(2, nodes + 1):
        lines.append(f'{{"tick":2,"node":1,"kind":"send","term":1,"message":{i},"type":"append","to":{i}}}')
    for i in range(2, nodes + 1):
        lines.append(f'{{"tick":3,"node":{i},"kind":"receive","term":1,"message":{i},"type":"append","from":1}}')
    return "\n".join(lines) + "\n"


class SizesTest(unittest.TestCase):
    memory = 0 if has_own_memory() else MEMORY

    def setUp(self) -> None:
        self.folder = tempfile.TemporaryDirectory()
        self.addCleanup(self.folder.cleanup)

    def write(self, name: str, text: str) -> str:
        path = os.path.join(self.folder.name, name)
        with open(path, "w", encoding="utf-8") as file:
            file.write(text)
        return path

    def play(self, *arguments: str, memory: int = 0, source: str = os.devnull) -> "subprocess.CompletedProcess[str]":
        with open(source, "rb") as file:
            return subprocess.run([PROGRAM, *arguments], preexec_fn=lambda: within(memory or self.memory),
                                  stdin=file, capture_output=True, text=True, check=False)

    def test_a_long_history_of_one_key(self) -> None:
        for clients in (1, 40):
            with self.subTest(clients):
                done = self.play("check", self.write("history.jsonl", history(200000, clients)))
                self.assertEqual((done.returncode, done.stdout), (0, "200000 operations are linearizable\n"), done.stderr)

    def test_a_long_trace_needs_little_memory_and_may_come_from_a_pipe(self) -> None:
        beat = ('{"tick":4,"node":1,"kind":"send","term":1,"type":"heartbeat","to":2}\r\n'
                '{"tick":4,"node":2,"kind":"receive","term":1,"type":"heartbeat","from":1}\r\n')
        beats = 200000 if self.memory else 10000
        text = trace(5) + beat * beats + '{"tick":5,"node":2,"kind":"role","term":1,"role":"leader"}\n{"tick":6,"no'
        lines = text.count("\n")
        for name, given in ((self.write("long.jsonl", text), ""), ("/dev/stdin", text)):
            with self.subTest(name):
                done = subprocess.run([PROGRAM, "view", "--check", name], input=given, capture_output=True, text=True, check=False,
                                      preexec_fn=lambda: within(self.memory and 250 << 20))
                self.assertEqual(done.returncode, 4, done.stderr)
                self.assertTrue(done.stdout.startswith(f"{lines} lines\nremark: line {lines + 1}: the file ends within it"), done.stdout)
                self.assertIn("violated: election-safety", done.stdout)

    def test_many_proposals_to_bare_cores(self) -> None:
        done = self.play("interact", self.write("many.txt", proposals(20000)))
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("propose 1 data-19999\n", done.stdout)
        self.assertTrue(done.stdout.endswith("check-safety\n----\nok\n"), done.stdout[-100:])

    def test_a_picture_of_a_thousand_nodes(self) -> None:
        file = self.write("trace.jsonl", trace(1000))
        for moment in ("tick:2.5", "end"):
            picture = os.path.join(self.folder.name, "out.png")
            done = self.play("shot", file, picture, "--at", moment)
            self.assertEqual((done.returncode, done.stderr), (0, ""))
            self.assertGreater(os.path.getsize(picture), 10000)

    def test_files_beyond_every_limit(self) -> None:
        """They have no bytes on the disk, and nobody reads what they seem to hold."""
        commands = {
            "a.scenario": ["run"], "a.jsonl": ["check"], "b.jsonl": ["view", "--check"], "a.txt": ["interact"],
            "a.rules": ["view", "--check", "--rules"], "a.md": ["lesson", "check"], "a.playlist": ["lesson", "check"],
            "a.raftrec": ["branches"], "a.sqlite": ["disk", "check"], "a.json": ["lesson", "report"],
        }
        limits = {".md": "256 KiB", ".playlist": "64 KiB", ".json": "4 MiB"}
        for name, command in commands.items():
            with self.subTest(name):
                path = self.write(name, "")
                os.truncate(path, 20 << 30)
                printed = [self.write("printed.txt", "")] if "--rules" in command else []
                done = self.play(*command, path, *printed)
                self.assertEqual(done.returncode, 2)
                limit = limits.get(os.path.splitext(name)[1], "256 MiB")
                self.assertIn(f"{path}: is larger than {limit}, which no file of this kind is", done.stderr)

    def test_an_input_that_does_not_end(self) -> None:
        zeros = "/dev/zero"
        for command, limit in ((["check"], "256 MiB"), (["lesson", "check"], "256 KiB")):
            with self.subTest(command):
                done = self.play(*command, "/dev/stdin", source=zeros)
                self.assertEqual(done.returncode, 2)
                self.assertIn(f"/dev/stdin: has more than {limit} to say", done.stderr)
        for file in ("lessons/01-first-election.md", "assets/puzzles/01-polite-voter.md"):
            with self.subTest(file):
                done = self.play("lesson", "play", os.path.join(TREE, file), "--text", source=zeros)
                self.assertEqual(done.returncode, 7)
                self.assertIn("a line of the input has more than 16 MiB", done.stderr)

    def test_too_little_memory_is_said(self) -> None:
        if not self.memory:
            self.skipTest("this build cannot be kept within so little")
        done = self.play("check", self.write("history.jsonl", history(300000, 1)), memory=200_000 * 1024)
        self.assertEqual((done.returncode, done.stdout), (2, ""))
        self.assertIn("there is not enough memory", done.stderr)
        self.assertEqual(done.stderr.count("\n"), 1, done.stderr)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
