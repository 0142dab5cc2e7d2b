"""Exports decks, and reads them with python-pptx, which knows nothing of our writer."""
import re
import sys
import tempfile
import unittest
import zipfile
from pathlib import Path

import pptx
from pptx.enum.shapes import MSO_SHAPE, MSO_SHAPE_TYPE

from deck_case import HERE, POINT, ROOT, export, leaves, run, text_of
from package_rules import check_package
from text_fit import overflowing


def titled(deck, title):
    return next(slide for slide in deck.slides if slide.shapes.title.text == title)


def by_name(slide):
    return {shape.name: shape for shape in slide.shapes}


def description_of(shape):
    return shape.element.xpath("string(*/p:cNvPr/@descr)")


class Decks(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.path = self.folder / "deck.pptx"

    def deck(self, source, *options):
        """Also checks what must hold for every deck."""
        check_package(export(source, self.path, *options))
        deck = pptx.Presentation(self.path)
        self.assertEqual(overflowing(deck), [])
        for slide in deck.slides:
            self.assertTrue(slide.shapes.title.text)
            self.assertTrue(all(shape.text for shape in slide.placeholders))
        return deck

    def wall(self, text, notes="None."):
        lesson = self.folder / "wall.md"
        lesson.write_text(f"---\ntitle: T\ngoal: G\nminutes: 1\n---\n## S\n```raft wall\n{text}\n```\n```raft notes\n{notes}\n```\n", "utf-8")
        return self.deck(lesson).slides[1]

    def test_words_are_placeholders_with_styles_and_notes(self):
        deck = self.deck(HERE / "styles.md")
        self.assertEqual(deck.core_properties.title, "Logs & <votes>")
        self.assertEqual([shape.text for shape in deck.slides[0].placeholders], ["Logs & <votes>", "Show each kind of text.", "1"])
        slide = titled(deck, "All have x=1")
        frame = slide.placeholders[1].text_frame
        self.assertTrue(frame.word_wrap)
        self.assertRegex(frame.text, r"^It is committed and applied, so get x reads it\. [\w ,]+ the paper\.$")
        runs = frame.paragraphs[0].runs
        self.assertEqual([one.text for one in runs if one.font.bold], ["committed"])
        self.assertEqual([one.text for one in runs if one.font.italic], ["applied"])
        self.assertEqual([one.text for one in runs if one.font.name == "Courier New"], ["get x"])
        self.assertEqual([one.hyperlink.address for one in runs if one.text == "the paper"], ["https://raft.github.io/raft.pdf"])
        self.assertIn("Ask who has voted.\nPoint at\vThe logs.", slide.notes_slide.notes_text_frame.text)

    def test_tables_and_lists_are_native(self):
        deck = self.deck(HERE / "styles.md")
        table = by_name(titled(deck, "Majorities"))["Table"].table
        self.assertEqual([[cell.text for cell in row.cells] for row in table.rows],
                         [["nodes", "majority", "remark"], ["three", "2", ""], ["five", "3", "多数派"]])
        items = titled(deck, "Two steps").placeholders[1]
        self.assertEqual(items.text, "Store it.\nCount the disks.\nAnswer.")
        self.assertEqual(items.element.xpath(".//a:buAutoNum/@startAt | .//a:buChar/@char"), ["1", "1", "•"])

    def test_nodes_cells_and_messages_are_named_shapes(self):
        shapes = by_name(titled(self.deck(HERE / "styles.md"), "n2 must wait"))
        circle, crown, rim, term = shapes["Node n1"].shapes
        self.assertEqual([(one.auto_shape_type, one.text) for one in (circle, rim, term)], [(MSO_SHAPE.OVAL, text) for text in ("n1", "", "1")])
        self.assertEqual(crown.shape_type, MSO_SHAPE_TYPE.FREEFORM)
        cell, term, divider = shapes["n3: Entry 3"].shapes
        self.assertEqual((cell.auto_shape_type, cell.text), (MSO_SHAPE.ROUNDED_RECTANGLE, "y=2"))
        self.assertEqual((term.shape_type, term.text, divider.text), (MSO_SHAPE_TYPE.TEXT_BOX, "1", ""))
        # The command stands in the middle of the room that the term leaves.
        self.assertTrue(cell.left < term.left < term.left + term.width < divider.left)
        margins = cell.text_frame.margin_left - cell.text_frame.margin_right
        self.assertAlmostEqual(cell.left + margins, divider.left, delta=2 * POINT)
        self.assertEqual([name for name in shapes if name.startswith("n2: ")], ["n2: Entry 1", "n2: Entry 2"])
        self.assertEqual([name for name in shapes if name.startswith("Message")], ["Message n1→n2: have 3?", "Message n1→n2: entry 3"])
        self.assertEqual([part.text for part in shapes["Message n1→n2: entry 3"].shapes if part.text], ["entry 3", "y=2"])
        self.assertRegex(description_of(shapes["Picture"]), "n1.* lead.*y=2")

    def test_code_pictures_and_close_ups(self):
        (self.folder / "figures.md").write_bytes((HERE.parent / "figures.md").read_bytes())
        (self.folder / "sites.png").write_bytes((ROOT / "lessons/pictures/terms.png").read_bytes())
        deck = self.deck(self.folder / "figures.md")
        picture = by_name(titled(deck, "Our sites"))["Picture"]
        self.assertAlmostEqual(picture.width / picture.height, picture.image.size[0] / picture.image.size[1], 2)
        self.assertIn("Three sites", description_of(picture))
        code = next(shape for slide in deck.slides for shape in leaves(slide.shapes) if "rf.persist" in text_of(shape))
        self.assertRegex(code.text, r"\n( +)rf\.persist\(\)  // first the disk\n\1reply")
        self.assertIn("n3: Entry 1", by_name(titled(deck, "Inside n3")))

    def test_a_playlist_has_the_pages_of_its_pdf(self):
        for language in ("en", "zh"):
            deck = self.deck("lecture", "--lang", language)
            pages = run("pdftotext", "-raw", export("lecture", self.folder / "deck.pdf", "--lang", language), "-").split("\f")[:-1]
            for slide, page in zip(deck.slides, pages, strict=True):
                # The deck leaves the numbers of a list to the viewer, so each paragraph is looked for alone.
                for paragraph in (one for shape in slide.placeholders for one in shape.text_frame.paragraphs):
                    self.assertIn("".join(paragraph.text.split()), "".join(page.split()))
            with zipfile.ZipFile(self.path) as file:
                fonts = {font for name in file.namelist() for font in re.findall(rb'typeface="([^+"]*)"', file.read(name))}
                self.assertIn(b"<p14:section ", file.read("ppt/presentation.xml"))
            self.assertLessEqual(fonts, {b"Arial", b"Courier New", b"Microsoft YaHei"})

    def test_each_view_has_named_nodes(self):
        for view in ("ring", "logs", "sequence"):
            self.assertIn("Node n2", by_name(self.deck(HERE / "styles.md", "--view", view, "--theme", "dark").slides[2]), view)

    def test_a_run_gives_the_same_bytes_each_time(self):
        self.assertGreater(len(self.deck(HERE.parent / "tour.scenario").slides), 3)
        self.assertEqual(export(HERE.parent / "tour.scenario", self.folder / "again.pptx").read_bytes(), self.path.read_bytes())

    def test_a_teachers_text_stays_text(self):
        text = "</a:t> & &amp; ]]> \"q\" _x000D_x000A_ {1} 领导者"
        marked = re.sub(r"([<>&\]_])", r"\\\1", text)
        slide = self.wall(f"# {marked}\n{marked}", marked)
        self.assertEqual([shape.text for shape in slide.placeholders], [text, text, "2"])
        self.assertIn(text, slide.notes_slide.notes_text_frame.text)
        self.assertFalse([one for one in slide.element.xpath(".//a:t/text()") if re.search("_x000._", one)])

    def test_an_own_slide_has_its_text_picture_notes_and_number(self):
        text = "</a:t> & <b>x</b> ]]> {1} 领导者"
        (self.folder / "sites.png").write_bytes((ROOT / "lessons/pictures/terms.png").read_bytes())
        lecture = self.folder / "own.playlist"
        marked = "\\" + text  # in Markdown, a word with a colon between < and > is a link
        lecture.write_text(f"1 Hello\n notes: Wait.\n1 sites.png  Sites\n text: - {marked}\n text: - [two](javascript:x)\n notes: {marked}\n",
                           "utf-8")
        first, slide = self.deck(lecture).slides
        self.assertEqual([shape.text for shape in slide.placeholders], ["Sites", text + "\ntwo", "2"])
        self.assertEqual(slide.element.xpath(".//a:fld/@type | .//a:hlinkClick"), ["slidenum"])
        self.assertEqual(by_name(slide)["Picture"].shape_type, MSO_SHAPE_TYPE.PICTURE)
        self.assertEqual([one.notes_slide.notes_text_frame.text for one in (first, slide)], ["Wait.", text])
        page = run("pdftotext", "-raw", "-f", "2", export(lecture, self.folder / "own.pdf"), "-")
        self.assertRegex("".join(page.split()), re.escape("".join(text.split())) + "•two2$")

    def test_a_handout_has_each_question_once_with_its_premise_and_answer(self):
        titles = [slide.shapes.title.text for slide in self.deck("04").slides]
        handout = self.deck("04", "--handout")
        self.assertEqual([slide.shapes.title.text for slide in handout.slides], list(dict.fromkeys(titles)))
        self.assertLess(len(handout.slides), len(titles))
        self.assertRegex(titled(handout, "In which role does n1 come back?").placeholders[1].text, "will restart.*\nA role is not stored")
        self.assertEqual(handout.slides[-1].placeholders[4].text, str(len(handout.slides)))

    def test_a_caption_may_have_any_bytes(self):
        scenario = self.folder / "bytes.scenario"
        scenario.write_text('campaign n1\ntick 5\nsay "before \\x01\\x0B\\xFF\\xEF\\xBF\\xBF after"\nput "<\\x00" "&\\xC3"\ntick 5\n', "utf-8")
        self.assertRegex(" ".join(text_of(slide) for slide in self.deck(scenario).slides), r"before \S+ after")

    def test_long_and_wide_texts_fit(self):
        for text in ("WM@ " * 50, "An " + "m" * 160, "Жюри выбирает лидера. Größe, Ωμέγα. " * 6, "“领导者”把 x=1 → 发给 n2……" * 8, "a `b` *c* " * 40):
            self.wall(f"# {text[:70]}\n{text}")

    def test_a_text_that_is_too_large_is_noticed(self):
        deck = self.deck(HERE / "styles.md")
        shapes = by_name(titled(deck, "All have x=1"))
        cell, term, _ = shapes["n2: Entry 2"].shapes
        for shape in (cell, term, shapes["Sentence"]):
            shape.width //= 3
        self.assertEqual(overflowing(deck), ["x=1", "1", shapes["Sentence"].text])


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
