"""What the program writes: into which file, when, and what becomes of the one that was there."""
import json
import os
import shutil
import sqlite3
import subprocess
import sys
import unittest

from cli_case import LEADER_CRASH, PROGRAM, CliCase

# Commands that play something, each with the option that names a file.
LONG = "seed 3\nnodes 3\ntick 40\n" + "".join(f"put k{i} {'v' * 200}\ntick 9\n" for i in range(300))


class Files(CliCase):
    def test_a_target_that_cannot_be_written_is_noticed_before_anything_is_played(self) -> None:
        recording, _ = self.record()
        before = sorted(os.listdir(self.folder.name))
        nowhere, folder = self.path("no/file"), self.folder.name
        for target in (nowhere, folder):
            for arguments in (["run", LEADER_CRASH, "--record", target], ["run", LEADER_CRASH, "--trace", target],
                              ["run", LEADER_CRASH, "--history", target],
                              ["replay", recording, "--scenario", target],
                              ["export", recording, "--html", target], ["export", recording, "--json", target],
                              ["shot", recording, target], ["shot", LEADER_CRASH, target],
                              ["disk", "extract", recording, target, "--node", "n1"],
                              ["shrink", recording, "--out", target],
                              ["explore", "--nodes", "1", "--out", target]):
                with self.subTest(arguments):
                    self.check(2, target + ": ", *arguments)
        self.assertEqual(sorted(os.listdir(self.folder.name)), before)

    def test_a_run_that_fails_at_once_loses_nothing(self) -> None:
        recording, _ = self.record()
        with open(recording, "rb") as file:
            before = file.read()
        self.check(1, "expected a command", "run", self.write("bad", "tick 5\nnonsense\n"), "--record", recording)
        self.check(2, "No such file", "run", self.path("none"), "--record", recording)
        with open(recording, "rb") as file:
            self.assertEqual(file.read(), before)

    def test_the_recording_is_the_same_whatever_is_told_meanwhile(self) -> None:
        told, silent = self.path("told.raftrec"), self.path("silent.raftrec")
        narrated = self.run_cli("run", LEADER_CRASH, "--record", told)
        self.assertEqual(narrated.out, self.run_cli("run", LEADER_CRASH).out)
        self.assertEqual(self.run_cli("run", LEADER_CRASH, "--json", "--record", silent).exit, 0)
        with open(told, "rb") as one, open(silent, "rb") as other:
            self.assertEqual(one.read(), other.read())

    def test_a_folder_of_three_nodes_goes_on_with_three(self) -> None:
        folder = self.path("databases")
        three = self.write("three", "nodes 3\nuntil leader any within 300\ntick 30\n")
        self.assertEqual(self.run_cli("run", three, "--disk=files", folder).exit, 0)
        go_on = self.write("go_on", "until leader any within 300\nput color red\ntick 200\n"
                           "expect value n1 color = red\n")
        state = self.state("run", go_on, "--disk=files", folder)
        self.assertEqual([node["id"] for node in state["nodes"]], [1, 2, 3])
        self.assertEqual({node["term"] for node in state["nodes"]}, {state["nodes"][0]["term"]})
        # One that has lost its disk belongs to them all the same, and starts from a copy.
        os.remove(os.path.join(folder, "n3.sqlite"))
        source = self.check(2, "Missing or damaged: n3.sqlite.", "run", go_on, "--disk=files", folder).err.split("a copy of ")[1].split()[0]
        shutil.copy(os.path.join(folder, source), os.path.join(folder, "n3.sqlite"))
        state = self.state("run", go_on, "--disk=files", folder)
        self.assertEqual(state["nodes"][2]["kv"], {"color": "red"})
        # Who asks for more gets nodes that wait to be taken in.
        five = self.write("five", "nodes 5\nuntil leader any within 300\ntick 300\nexpect leader any\n"
                          "change +n4\nuntil voters = {n1 n2 n3 n4} within 100\n")
        state = self.state("run", five, "--disk=files", folder)
        self.assertLess(state["nodes"][4]["term"], 10)
        self.assertEqual(len(os.listdir(folder)), 5)

    def state(self, *arguments: str) -> dict:
        result = self.run_cli(*arguments, "--state")
        self.assertEqual(result.exit, 0, result.err)
        return json.loads(result.out)

    def test_databases_that_another_tool_has_open(self) -> None:
        folder = self.path("databases")
        write = self.write("write", "until leader any within 300\nput x 1\ntick 20\n")
        self.assertEqual(self.run_cli("run", write, "--disk=files", folder).exit, 0)
        tool = sqlite3.connect(os.path.join(folder, "n2.sqlite"), isolation_level=None)
        tool.execute("BEGIN")
        tool.execute("SELECT * FROM kv").fetchall()
        # The run waits, says so, and goes on.
        with subprocess.Popen([PROGRAM, "run", write, "--disk=files", folder], stdout=subprocess.DEVNULL,
                              stderr=subprocess.PIPE, text=True) as run:
            self.assertIn("n2.sqlite: another program has locked it", run.stderr.readline())
            self.assertIsNone(run.poll())
            tool.execute("COMMIT")
            self.assertEqual(run.wait(60), 0)
        # Who reads does not disturb readers; in the middle of a write nobody can read.
        tool.execute("BEGIN")
        tool.execute("SELECT * FROM kv").fetchall()
        self.assertEqual(self.run_cli("disk", "boot", folder, "--json").exit, 0)
        tool.execute("COMMIT")
        tool.execute("BEGIN EXCLUSIVE")
        self.check(2, "n2.sqlite: another program has locked it", "disk", "boot", folder)
        self.check(2, "n2.sqlite: another program has locked it", "disk", "check",
                   os.path.join(folder, "n2.sqlite"))
        tool.close()

    def test_a_database_over_which_a_program_died(self) -> None:
        folder = self.path("databases")
        write = self.write("write", "until leader any within 300\nput x 1\ntick 20\n")
        self.assertEqual(self.run_cli("run", write, "--disk=files", folder).exit, 0)
        database = os.path.join(folder, "n1.sqlite")
        subprocess.run([sys.executable, "-c", """
import os, sqlite3, sys
tool = sqlite3.connect(sys.argv[1], isolation_level=None)
tool.execute("PRAGMA journal_mode=TRUNCATE")
tool.execute("PRAGMA cache_size=1")
tool.execute("BEGIN")
tool.execute("UPDATE hard_state SET term = 99")
tool.execute("INSERT INTO kv VALUES (x'01', 1, 1, zeroblob(100000))")
os._exit(0)
""", database], check=True)
        self.assertGreater(os.path.getsize(database + "-journal"), 0)
        self.assertEqual(self.run_cli("disk", "check", database).exit, 0)
        self.assertEqual(self.run_cli("disk", "boot", folder, "--json").exit, 0)
        self.assertGreater(os.path.getsize(database + "-journal"), 0, "who looks changes nothing")
        self.assertEqual(self.run_cli("run", write, "--disk=files", folder).exit, 0)

    def on_a_small_disk(self, script: str) -> subprocess.CompletedProcess:
        """A shell in a file system of 200 KiB of its own; `raftarium` is the program."""
        if shutil.which("unshare") is None or subprocess.run(
                ["unshare", "--map-root-user", "--mount", "true"], capture_output=True, check=False).returncode != 0:
            self.skipTest("this machine gives no name space for mounts")
        inside = ('mount -t tmpfs -o size=200k none "$0" && cd "$0" && raftarium() { "$PROGRAM" "$@"; } && '
                  + script)
        return subprocess.run(["unshare", "--map-root-user", "--mount", "bash", "-c", inside, self.folder.name],
                              env={**os.environ, "PROGRAM": PROGRAM, "LOAD": self.load, "SHORT": LEADER_CRASH},
                              capture_output=True, text=True, check=False)

    @property
    def load(self) -> str:
        path = os.path.join(os.path.dirname(self.folder.name), os.path.basename(self.folder.name) + ".scenario")
        if not os.path.exists(path):
            with open(path, "w", encoding="utf-8") as file:
                file.write(LONG)
            self.addCleanup(os.remove, path)
        return path

    @unittest.skipUnless(shutil.which("ffmpeg"), "films need ffmpeg")
    def test_a_film_that_a_full_disk_has_cut_replaces_nothing(self) -> None:
        for film in ("gif", "mp4"):
            export = f'raftarium export "$SHORT" --{film} a.{film} --to tick:30 --size 320x180 --fps 1'
            # It tries no room at all, and room for all but the film's last page.
            done = self.on_a_small_disk(
                f'{export} && size=$(stat -c %s a.{film}) && echo old >a.{film} && for room in 0 $((size - 4096)); do '
                f'head -c $((196 * 1024 - room)) /dev/zero >filler; {export}; echo $? $(head -c 3 a.{film}) $(ls); done')
            self.assertEqual(done.stdout, f"2 old a.{film} filler\n" * 2, done.stderr)
            self.assertEqual(done.stderr.count(f"a.{film}: cannot be written, nothing was changed"), 2, done.stderr)

    def test_a_full_disk_keeps_an_edited_text_as_it_is(self) -> None:
        done = self.on_a_small_disk(
            'raftarium run "$LOAD" --record "$LOAD.raftrec" --json >/dev/null && echo "tick 7" >a.scenario && head -c 180k /dev/zero >filler && '
            'raftarium replay "$LOAD.raftrec" --scenario a.scenario; echo $? $(cat a.scenario) $(ls); rm "$LOAD.raftrec"')
        self.assertEqual(done.stdout, "2 tick 7 a.scenario filler\n", done.stderr)

    def test_a_full_disk_is_named_and_loses_nothing(self) -> None:
        full = "No space left on device"
        # The old recording is there again; a new one holds what there was room for.
        done = self.on_a_small_disk(
            'raftarium run "$SHORT" --record r.raftrec --json && cp r.raftrec old && '
            'head -c 90k /dev/zero >filler && ! raftarium run "$LOAD" --json --record r.raftrec && '
            'cmp r.raftrec old && ls && ! raftarium run "$LOAD" --json --record new.raftrec && '
            'raftarium replay new.raftrec --json')
        self.assertEqual(done.returncode, 0, (done.stdout, done.stderr))
        self.assertIn("r.raftrec: cannot be written, nothing was changed: " + full, done.stderr)
        self.assertIn("it holds the beginning of the run", done.stderr)
        self.assertIn("\nfiller\nold\nr.raftrec\n", done.stdout)
        # Traces and exports.
        done = self.on_a_small_disk(
            'raftarium run "$SHORT" --record r.raftrec --json && echo old >t.jsonl && echo old >e.html && '
            '! raftarium run "$LOAD" --json --trace t.jsonl && ! cat /dev/zero >filler 2>/dev/null && '
            '! raftarium export r.raftrec --html e.html && rm filler && cat t.jsonl e.html && ls')
        self.assertEqual(done.returncode, 0, (done.stdout, done.stderr))
        self.assertEqual(done.stderr.count(full), 2, done.stderr)
        self.assertTrue(done.stdout.endswith("old\nold\ne.html\nr.raftrec\nt.jsonl\n"), done.stdout)

    def test_databases_on_a_full_disk(self) -> None:
        done = self.on_a_small_disk(
            'mkdir d && raftarium run "$LOAD" --disk=files d; rm -f filler; ls d')
        self.assertIn("the disk is full", done.stdout + done.stderr)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
