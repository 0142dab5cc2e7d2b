"""Wraps a deck's texts anew in the Liberation fonts, which have the widths of Arial and Courier New."""
import functools
import re
import unicodedata

from PIL import ImageFont

from deck_case import POINT, leaves, run

WORD = re.compile(r"[（“]?[\u4e00-\u9fff][，。、：；？！）”]* *|[^ \u4e00-\u9fff]+ *| +")


@functools.cache
def font_of(code, bold, italic):
    family = "Liberation Mono" if code else "Liberation Sans"
    found, path = run("fc-match", "-f", "%{family}\n%{file}", family + ":bold" * bold + ":italic" * italic).split("\n")
    assert found == family, "This test needs the package fonts-liberation."
    return ImageFont.truetype(path, 2048)


@functools.cache
def ems_of(letter, *style):
    return 1 if unicodedata.east_asian_width(letter) in "WF" else font_of(*style).getlength(letter) / 2048


def lines_of(paragraph, room):
    widths = []
    for one in paragraph.runs:
        style, size = (one.font.name == "Courier New", bool(one.font.bold), bool(one.font.italic)), one.font.size
        widths += [ems_of(letter, *style) * size for letter in one.text]
    lines = 0
    for text in paragraph.text.split("\v"):
        lines, x = lines + 1, 0
        for word in WORD.finditer(text):
            if x > 0 and x + sum(widths[word.start():word.start() + len(word[0].rstrip())]) > room:
                lines, x = lines + 1, 0
            for at in range(*word.span()):
                if x + widths[at] > room and text[at] != " ":
                    lines, x = lines + 1, 0
                x += widths[at]
        del widths[:len(text)]
    return lines


def fits(frame, width, height):
    needed = 0
    for paragraph in frame.paragraphs:
        if paragraph._p.xpath("a:fld[@type='slidenum']"):
            continue  # the viewer fills in the page number, in the layout's font
        lines = lines_of(paragraph, width + POINT / 10 - int(paragraph._p.pPr.get("marL", 0)))
        if frame.word_wrap is False:
            return lines == 1
        size = max((one.font.size for one in paragraph.runs), default=0)
        needed += lines * (paragraph.line_spacing or 1.2 * size) + (paragraph.space_before or 0)
    return needed <= height + POINT / 10


def overflowing(deck):
    """Returns the texts that leave their shapes or the slide."""
    found = []
    for slide in deck.slides:
        for shape in leaves(slide.shapes):
            rooms = [(shape.text_frame, shape.width, shape.height)] if shape.element.xpath("p:txBody") else []
            if getattr(shape, "has_table", False):
                rooms = [(cell.text_frame, column.width - cell.margin_left - cell.margin_right, row.height - cell.margin_top)
                         for row in shape.table.rows for cell, column in zip(row.cells, shape.table.columns)]
            inside = min(shape.left, shape.top, deck.slide_width - shape.left - shape.width, deck.slide_height - shape.top - shape.height) >= -POINT
            found += [room[0].text for room in rooms if not (inside and fits(*room))]
    return found
