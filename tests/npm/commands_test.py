"""The command line of the npm package against the native program: commands_test.py PROGRAM TARBALL."""

import concurrent.futures
import functools
import http.server
import json
import os
import shutil
import signal
import subprocess
import threading
import unittest
from pathlib import Path

from installed import COMMAND, FOLDER, NATIVE, PACKAGE, PATIENCE, ROOT, TARBALL, new_folder, processes_with, until
from lines import LINES, play


def play_in_new_folder(program):
    folder = new_folder()
    return folder, play(program, folder, PATIENCE)


def run(*words, program=COMMAND, **options):
    return subprocess.run([program, *words], capture_output=True, text=True, timeout=PATIENCE, check=False, **options)


class BesideTheNativeProgram(unittest.TestCase):
    maxDiff = 2000

    @classmethod
    def setUpClass(cls):
        with concurrent.futures.ThreadPoolExecutor() as pool:
            (cls.native_folder, cls.native), (cls.node_folder, cls.node) = pool.map(play_in_new_folder, (NATIVE, COMMAND))

    def test_each_line_gives_the_same_exit_code_output_and_files(self):
        self.assertGreaterEqual(len(LINES), 41)
        for line, native, node in zip(LINES, self.native, self.node, strict=True):
            with self.subTest(line):
                self.assertEqual(native, node)
        self.assertGreaterEqual({result[0] for result in self.node}, {0, 1, 2, 4})

    def test_each_replays_the_recordings_of_the_other(self):
        for program, folder in ((NATIVE, self.node_folder), (COMMAND, self.native_folder)):
            for name in ("a run 课.raftrec", "own.raftrec"):
                done = run("replay", folder / name, "--verify", program=program)
                self.assertEqual((done.returncode, done.stderr), (0, ""))

    def test_the_example_core_holds_all_behaviours(self):
        code, output, _, _ = self.node[LINES.index('core check "python3 assets/cores/raft.py"')]
        self.assertEqual((code, output.splitlines()[-1]), (0, "40 of 40 behaviours hold"))


class ThePackage(unittest.TestCase):
    def test_it_needs_no_other_package_and_runs_no_script(self):
        manifest = json.loads((PACKAGE / "package.json").read_text())
        self.assertFalse({"dependencies", "scripts"} & set(manifest))
        self.assertIn(f"raftarium {manifest['version']},", run("raftarium", "--version", program="npx", cwd=FOLDER).stdout)

    def test_npx_takes_it_from_a_host_and_hints_name_that_address(self):
        class Quiet(http.server.SimpleHTTPRequestHandler):
            def log_message(self, *_):
                pass

        with http.server.ThreadingHTTPServer(("127.0.0.1", 0), functools.partial(Quiet, directory=TARBALL.parent)) as host:
            threading.Thread(target=host.serve_forever, daemon=True).start()
            address, folder = f"http://127.0.0.1:{host.server_port}/{TARBALL.name}", new_folder()
            (folder / "go").symlink_to(ROOT / "tests/cli/stand_in_go.sh")
            done = run("--yes", "--allow-remote=root", address, "lab", "test", "-run", "3C", "--help", program="npx", cwd=folder,
                       env={**os.environ, "npm_config_offline": "false", "npm_config_noproxy": "127.0.0.1", "PATH": f"{folder}:{os.environ['PATH']}",
                            "XDG_CACHE_HOME": str(folder)})
            host.shutdown()
        self.assertRegex(done.stdout, f"^npx --allow-remote=root {address}: test -run 3C --help\n$", done.stderr)
        self.assertEqual(done.returncode, 5)

    def test_a_folder_of_databases_belongs_to_one_run(self):
        folder = new_folder()
        (folder / "long.scenario").write_text("nodes 3\nuntil leader any within 300\nclients 3 think=1..3\ntick 100000\n")
        (folder / "short.scenario").write_text("tick 1\n")
        second = ("run", "short.scenario", "--disk=files", "db")
        # Nobody reads the rest of its output, so it does not end.
        with subprocess.Popen([COMMAND, "run", "long.scenario", "--disk=files", "db"], stdout=subprocess.PIPE, cwd=folder) as first:
            try:
                while b"leads term" not in first.stdout.readline():
                    self.assertIsNone(first.poll())
                refused = run(*second, cwd=folder)
            finally:
                first.kill()
        self.assertEqual((refused.returncode, "db: is in use" in refused.stderr), (2, True), refused.stderr)
        self.assertEqual(run(*second, cwd=folder).returncode, 0)

    def test_lab_says_that_it_needs_go(self):
        done = run(COMMAND, "lab", "test", program=shutil.which("node"), env={"PATH": str(new_folder())})
        self.assertEqual((done.returncode, done.stderr), (2, "raftarium: the labs need Go, but there is no program 'go' on the PATH\n"))

    def test_what_it_lacks_is_named(self):
        demo = ROOT / "assets/demo.scenario"
        for words in (["room", "--listen", "127.0.0.1:0"], ["bench"], ["shot", demo, "x.png"], ["--room", "127.0.0.1:0"]):
            done = run(*words, cwd=new_folder())
            self.assertEqual(done.returncode, 2)
            self.assertIn("the desktop program", done.stderr)

    def test_an_install_from_the_sources_says_what_to_use(self):
        sources = new_folder()
        for name in ("package.json", "app/front_ends/node/refuse.js"):
            (sources / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / name, sources / name)
        subprocess.run("git init -q && git add . && git -c user.name=a -c user.email=a@example.org commit -qm a", shell=True, cwd=sources, check=True)
        done = run("install", "--prefix", new_folder(), f"git+file://{sources}", program="npm")
        self.assertNotEqual(done.returncode, 0)
        self.assertIn("give it the address of raftarium.tgz", done.stderr)


class CtrlC(unittest.TestCase):
    def start(self, *words):
        process = subprocess.Popen([COMMAND, *words], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, cwd=new_folder())
        self.addCleanup(process.kill)
        return process

    def test_it_ends_the_cores_and_what_they_have_started(self):
        for words in (["core", "check"], ["run", ROOT / "assets/demo.scenario", "--core"]):
            folder = new_folder()
            (folder / "core.sh").write_text(f"tail -f {folder}/core.sh >/dev/null &\ntouch {folder}/started\nwait\n")
            process = self.start(*words, f"sh {folder}/core.sh")
            until((folder / "started").exists)
            process.send_signal(signal.SIGINT)
            self.assertNotIn("10 seconds", process.communicate(timeout=PATIENCE)[0])
            self.assertEqual(process.returncode, -signal.SIGINT)
            until(lambda: not processes_with(folder))

    def test_a_campaign_says_how_far_it_came(self):
        process = self.start("fuzz", "--seeds", "1..100000", "--json")
        # It prints nothing while all seeds pass. After two seconds of CPU time, it is well under way.
        until(lambda: int(Path(f"/proc/{process.pid}/stat").read_text().rsplit(")")[1].split()[11]) > 2 * os.sysconf("SC_CLK_TCK"))
        process.send_signal(signal.SIGINT)
        self.assertRegex(process.communicate(timeout=PATIENCE)[0], r"stopped after [1-9]\d* of 100000 seeds")
        self.assertEqual(process.returncode, -signal.SIGINT)


if __name__ == "__main__":
    unittest.main()
