"""What an installed program has beside it: manual page, completions, menu entry, icons."""
import gzip
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from cli_case import PROGRAM, CliCase

ROOT = Path(__file__).resolve().parent.parent.parent
DESKTOP = ROOT / "assets" / "desktop"


def run(*command, **options):
    return subprocess.run([str(word) for word in command], capture_output=True, check=False, timeout=60,
                          text=True, **options)


class PackageTest(CliCase):
    def generate(self, kind):
        result = self.run_cli("--generate", kind)
        self.assertEqual((result.exit, result.err), (0, ""))
        return result.out

    def test_the_reference_of_the_manual_is_up_to_date(self):
        self.assertEqual(self.generate("reference"), (ROOT / "docs/reference.md").read_text(encoding="utf-8"), "run scripts/tools/reference")

    def test_generate_knows_four_kinds(self):
        self.check(1, "--generate expects man, bash, zsh or reference, found 'fish'", "--generate", "fish")
        self.check(1, "--generate expects man, bash, zsh or reference, found ''", "--generate")

    def test_the_manual_page_has_every_command_and_no_warning(self):
        page = self.write("raftarium.1", self.generate("man"))
        shown = run("man", "--warnings", "-E", "UTF-8", "-l", "-Tutf8", "-Z", page)
        self.assertEqual((shown.returncode, shown.stderr), (0, ""))
        text = run("man", "-l", page, env={**os.environ, "MANWIDTH": "100", "LC_ALL": "C.UTF-8"}).stdout
        for word in ("raftarium shrink FILE.raftrec", "--profile P", "EXIT STATUS", "a replay differs"):
            self.assertIn(word, text)
        self.assertNotIn("not built", text)

    def complete(self, *words):
        """What bash offers for the last word."""
        script = self.write("raftarium.bash", self.generate("bash"))
        line = 'source "$1"; shift; COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); _raftarium; printf "%s\\n" "${COMPREPLY[@]}"'
        done = run("bash", "--norc", "-c", line, "bash", script, "raftarium", *words, cwd=self.folder.name)
        self.assertEqual(done.stderr, "")
        return done.stdout.split()

    def test_bash_completes(self):
        for name in ("one.raftrec", "two.scenario"):
            self.write(name, "")
        os.mkdir(self.path("folder"))
        self.assertEqual(self.complete("sh"), ["shot", "shrink"])
        self.assertIn("one.raftrec", self.complete("o"))
        self.assertEqual(self.complete("disk", ""), ["extract", "show", "check", "boot"])
        self.assertEqual(self.complete("fuzz", "--se"), ["--seeds"])
        self.assertEqual(self.complete("fuzz", "--profile", "me"), ["membership"])
        self.assertIn("vote-twice", self.complete("fuzz", "--mistake", "vote"))
        self.assertEqual(self.complete("replay", ""), ["folder", "one.raftrec"])
        self.assertEqual(self.complete("disk", "extract", "--n"), ["--node"])
        self.assertEqual(self.complete("--v"), ["--version"])

    def test_zsh_gets_every_command(self):
        text = self.generate("zsh")
        for word in ("'fuzz:", "'disk extract')", "--mistake["):
            self.assertIn(word, text)
        if shutil.which("zsh"):
            done = run("zsh", "-n", self.write("_raftarium", text))
            self.assertEqual((done.returncode, done.stderr), (0, ""))

    def test_the_menu_entry_is_valid(self):
        done = run("desktop-file-validate", DESKTOP / "raftarium.desktop")
        self.assertEqual((done.returncode, done.stdout), (0, ""))

    def test_files_for_the_desktop_are_made_alike_each_time(self):
        made = []
        for name in ("a", "b"):
            done = run(ROOT / "scripts" / "tools/desktop-files", PROGRAM, self.path(name))
            self.assertEqual(done.returncode, 0, done.stderr)
            files = sorted(file for file in Path(self.path(name)).rglob("*") if file.is_file())
            made.append([(file.relative_to(self.path(name)), file.read_bytes()) for file in files])
        self.assertEqual(*made)
        names = [str(name) for name, _ in made[0]]
        self.assertIn("icons/16x16/apps/raftarium.png", names)
        page = gzip.decompress((Path(self.path("a")) / "raftarium.1.gz").read_bytes())
        self.assertTrue(page.startswith(b".TH RAFTARIUM"))
        licences = (Path(self.path("a")) / "copyright").read_text(encoding="utf-8")
        for name in ("The Raftarium authors", "Omar Cornut"):
            self.assertIn(name, licences)


class FileManagerTest(CliCase):
    """What a file manager reads off our entries, beside an editor that has no word for Markdown."""

    data: Path

    @classmethod
    def setUpClass(cls) -> None:
        cls.data = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        packages = cls.data / "mime" / "packages"
        packages.mkdir(parents=True)
        shutil.copy("/usr/share/mime/packages/freedesktop.org.xml", packages)
        shutil.copy(DESKTOP / "raftarium.xml", packages)
        done = run("update-mime-database", cls.data / "mime")
        assert done.returncode == 0, done.stderr

    def setUp(self) -> None:
        super().setUp()
        self.applications = self.data / "applications"
        shutil.rmtree(self.applications, ignore_errors=True)
        self.applications.mkdir()
        # It is listed only where its program is found.
        entry = (DESKTOP / "raftarium.desktop").read_text(encoding="utf-8")
        (self.applications / "raftarium.desktop").write_text(entry.replace("Exec=raftarium", "Exec=true"), encoding="utf-8")
        self.install("editor", "text/plain")

    def install(self, name: str, kind: str) -> None:
        (self.applications / f"{name}.desktop").write_text(
            f"[Desktop Entry]\nType=Application\nName={name}\nExec=true %f\nMimeType={kind};\n", encoding="utf-8")

    def gio(self, *words: str) -> str:
        run("update-desktop-database", self.applications)
        places = {"XDG_DATA_DIRS": str(self.data), "XDG_DATA_HOME": self.path("home"),
                  "XDG_CONFIG_HOME": self.path("home"), "XDG_CONFIG_DIRS": self.path("home")}
        done = run("gio", *words, env={**os.environ, **places, "LC_ALL": "C.UTF-8"})
        self.assertEqual(done.returncode, 0, done.stderr)
        return str(done.stdout)

    def default(self, kind: str) -> str:
        return self.gio("mime", kind).splitlines()[0].split(": ")[1]

    def test_files_of_ours_open_here(self) -> None:
        lesson = b"---\ntitle: A\n---\n"
        for name, data in (("a.raftlesson", lesson), ("b.RAFTLESSON", lesson), ("c.scenario", b"run 1\n"),
                           ("d.raftrec", b"\x89RAFTREC"), ("E.RAFTREC", b"\x89RAFTREC")):
            kind = self.gio("info", "-a", "standard::content-type", self.write(name, data)).split()[-1]
            self.assertIn("raftarium", kind, name)
            self.assertEqual(self.default(kind), "raftarium.desktop", name)

    def test_markdown_stays_with_the_editor_and_may_be_opened_here(self) -> None:
        self.assertEqual(self.default("text/markdown"), "editor.desktop")
        self.assertIn("\traftarium.desktop", self.gio("mime", "text/markdown"))
        self.install("zettel", "text/markdown")
        self.assertEqual(self.default("text/markdown"), "zettel.desktop")
        self.assertNotIn("raftarium", self.gio("mime", "text/plain"))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
