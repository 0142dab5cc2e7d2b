"""The steps of a release that need no compiler: notices, sources, the Mac's image, and names that clash on its disk."""

import os
import subprocess
import sys
import tarfile
import tempfile
import types
import unittest
from importlib.machinery import SourceFileLoader
from pathlib import Path
from unittest import mock

ROOT = Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / "scripts/ci"), str(ROOT / "scripts/tools")]
from hidden_headers import hidden_headers, include_folders  # noqa: E402
from licences import IN_SOURCE  # noqa: E402


class Release(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.files = types.ModuleType("release_files")
        self.files.__file__ = str(ROOT / "scripts/tools/release-files")
        SourceFileLoader("release_files", self.files.__file__).exec_module(self.files)

    def write(self, name, text="text"):
        (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
        (self.folder / name).write_text(text)
        return self.folder / name

    def test_the_notices_say_where_the_sources_are_and_none_may_be_missing(self):
        self.files.PINNED, self.files.GLAD_LICENCE = self.folder, self.write("json/LICENSES/Apache-2.0.txt")
        licences = [self.write(f"{name}/{file}", f"the text of {file}") for name, files in IN_SOURCE.items() for file in files]
        with mock.patch.dict(os.environ, RAFTARIUM_SITE="https://example.org/raft/"):
            text = self.files.notices("windows")
        self.assertIn("the text of COPYING.MinGW-w64-runtime", text)
        self.assertIn(f"https://example.org/raft/downloads/raftarium-{self.files.VERSION}-source.tar.gz", text)
        self.assertNotIn("MinGW", self.files.notices("linux"))
        for licence in licences:
            licence.unlink()
            self.assertRaisesRegex(SystemExit, licence.name + " is missing", self.files.notices, "windows")
            licence.write_text("text")

    def test_the_site_gets_no_downloads_without_our_source(self):
        own, *others = self.files.source_archives()
        for name in others:
            self.write(name)
        self.assertRaisesRegex(SystemExit, "lacks " + own, self.files.index, self.folder)
        self.write(own)
        self.files.index(self.folder)
        self.assertIn(f'<a href="{own}">', (self.folder / "index.html").read_text(encoding="utf-8"))

    def test_the_source_is_that_of_the_commit(self):
        self.files.ROOT = self.write("clone/LICENSE").parent
        subprocess.run("git init -q && git add . && git -c user.name=T -c user.email=t@example.org commit -qm x && touch other",
                       shell=True, cwd=self.files.ROOT, check=True)
        self.files.write_own_source(self.folder)
        with tarfile.open(self.folder / self.files.OWN_SOURCE) as archive:
            self.assertEqual(archive.getnames()[1:], [f"raftarium-{self.files.VERSION}/LICENSE"])

    def test_a_tag_must_name_the_version(self):
        self.files.main(["tag", f"v{self.files.VERSION}"])
        for tag in ("v0.0.1", f"v{self.files.VERSION}.1"):
            self.assertRaisesRegex(SystemExit, f"{tag}, but .* version {self.files.VERSION}", self.files.main, ["tag", tag])
        workflow = (ROOT / ".github/workflows/release.yml").read_text(encoding="utf-8")
        self.assertRegex(workflow, r'release-files tag "\$GITHUB_REF_NAME"\s+build:\s+needs: version')

    def test_a_busy_hdiutil_gets_five_tries(self):
        with mock.patch("subprocess.call", side_effect=[1, 1, 1, 1, 0] + [1] * 5) as hdiutil:
            self.files.make_disk_image(self.folder, self.folder / "a.dmg", pause=0)
            self.assertEqual(hdiutil.call_count, 5)
            self.assertRaisesRegex(SystemExit, "5 tries", self.files.make_disk_image, self.folder, self.folder / "a.dmg", pause=0)

    def test_a_file_that_differs_from_a_standard_header_only_in_case(self):
        for name in ("std/version", "std/math.h", "std/zlib.h", "std/map", "a b/zlib.h", "a b/Map/x.h", "unused/VERSION"):
            self.write(name)
        hiding = [self.write("a b/VERSION"), self.write("c/Math.h")]
        folders = include_folders([{"directory": str(self.folder), "command": 'c++ -isystem "a b" -Ic -Imissing -c unused'}])
        self.assertEqual(hidden_headers(folders, [self.folder / "std"]), hiding)


if __name__ == "__main__":
    unittest.main()
