"""The cases of web_test.py about slides: the download of a deck, and Copy this slide."""

import base64
import re
import zipfile
from pathlib import Path
from typing import Any

from hosting import run_program


class SlideCases:
    """`self` is a web_test.Cases."""

    def titles_in(self, deck: Path) -> list[list[bytes]]:
        """Returns the first text of each slide, and removes the file."""
        with zipfile.ZipFile(deck) as parts:
            assert parts.testzip() is None
            slides = sorted(name for name in parts.namelist() if name.startswith("ppt/slides/slide"))
            titles = [re.findall(rb"<a:t>([^<]*)", parts.read(name))[:1] for name in slides]
        deck.unlink()
        return titles

    def test_share_downloads_a_deck(self: Any) -> None:
        user = self.user
        self.start("?play&lang=en")
        self.pause()
        self.line("campaign n1")
        self.line("tick 5")
        user.press("Control+e")
        user.click("share:Slides")
        self.show("share-slides")
        user.click("dialog.yes")
        user.wait("'export.open' in raftarium.places()")
        assert len(self.titles_in(self.wait_for_file("run.pptx"))) >= 2
        user.press("Escape")
        for widget in ("menu:Help", "help.welcome", "welcome.teach", "welcome.lecture:lab:slides", "dialog.yes"):
            user.click(widget)
        user.wait("'export.open' in raftarium.places()")
        run_program("export", "lab", "--slides", str(self.folder / "desktop.pptx"))
        assert self.titles_in(self.wait_for_file("lab.pptx")) == self.titles_in(self.folder / "desktop.pptx")

    def test_a_slide_is_copied_or_else_downloaded(self: Any) -> None:
        user = self.user
        self.start("?lesson=1&lang=en")
        user.click("guide.tools")
        user.click("menu:Lesson")
        user.click("lesson.make")
        user.get("(navigator.clipboard.write = async ([item]) => { window.copied = await item.getType('image/png'); }, true)")
        user.click("button.story.copy_slide")
        user.wait("window.copied?.size")
        wanted = self.folder / "step.png"
        run_program("export", "1", "--png", str(wanted), "--at", "step:1", "--size", "1920x1080")
        unlike = user.run("""const pixels = async (blob) => {
              const pen = Object.assign(document.createElement('canvas'), { width: 1920, height: 1080 }).getContext('2d');
              pen.drawImage(await createImageBitmap(blob), 0, 0);
              return pen.getImageData(0, 0, 1920, 1080).data;
            };
            const wanted = new Blob([Uint8Array.from(atob(arguments[0]), (letter) => letter.charCodeAt(0))]);
            Promise.all([window.copied, wanted].map(pixels)).then(([ours, theirs]) => done(
              ours.filter((value, i) => Math.abs(value - theirs[i]) > 128).length / theirs.filter((value) => value < 100).length));""",
                          base64.b64encode(wanted.read_bytes()).decode())
        assert unlike < 0.3, "only the edges of the ink may differ from the desktop's picture"
        user.get("(navigator.clipboard.write = () => Promise.reject(new Error('refused')), true)")
        user.click("button.story.copy_slide")
        self.wait_for_file("slide.png").unlink()
