"""Lets LibreOffice draw decks, and compares each slide with the page of our PDF. build/decks keeps contact sheets, with the PDF on the left."""
import shutil
import statistics
import sys

import pptx
from lxml import etree
from PIL import Image, ImageChops, ImageFilter

from deck_case import HERE, POINT, ROOT, export, leaves, run, text_of
from package_rules import check_package
from text_fit import overflowing

FOLDER = ROOT / "build/decks"
WIDTH, HEIGHT = 384, 216
# Arial is narrower than the PDF's font, so labels differ, and cells have other widths.
MOST_IN_A_SLIDE, MOST_ON_AVERAGE = 0.10, 0.02
# By title. In Arial, these slides get narrower columns, which moves every cell.
OTHER_COLUMNS = {"Will the write succeed?": 0.14}
CASES = {
    **{path.stem: [path] for path in sorted((ROOT / "lessons").glob("*.playlist"))},
    "chinese": ["lecture", "--lang", "zh"],
    "styles": [HERE / "styles.md"],
    "dark": [HERE / "styles.md", "--view", "ring-and-logs", "--theme", "dark"],
    "sequence": [HERE / "styles.md", "--view", "sequence"],
}


def pictures_of(pdf):
    run("pdftoppm", "-scale-to-x", str(WIDTH), "-scale-to-y", str(HEIGHT), pdf, pdf.with_suffix(""))
    for path in sorted(pdf.parent.glob(pdf.stem + "-*.ppm")):
        with Image.open(path) as picture:
            yield picture.copy()
        path.unlink()


def difference(ours, theirs, slide):
    """Returns the share of pixels that differ clearly. Headline and sentence wrap differently, so misplaced() checks them."""
    change = ImageChops.difference(ours.filter(ImageFilter.BoxBlur(2)), theirs.filter(ImageFilter.BoxBlur(2)))
    for shape in slide.placeholders:
        change.paste(0, [round(emu / POINT * WIDTH / 960) for emu in (shape.left, shape.top, shape.left + shape.width, shape.top + shape.height)])
    red, green, blue = change.split()
    return sum(ImageChops.lighter(red, ImageChops.lighter(green, blue)).histogram()[48:]) / (WIDTH * HEIGHT)


def misplaced(slide, page):
    """Returns the texts of which LibreOffice has not drawn each letter inside the shape."""
    words = [(word.text or "", *(float(word.get(key)) * POINT for key in ("xMin", "xMax", "yMin", "yMax"))) for word in page]
    found = []
    for shape in leaves(slide.shapes):
        text = text_of(shape)
        left, right, top, bottom = shape.left - 3 * POINT, shape.left + shape.width + 3 * POINT, shape.top, shape.top + shape.height
        drawn = "".join(word for word, x0, x1, y0, y1 in words if left <= x0 and x1 <= right and top < (y0 + y1) / 2 < bottom)
        if any(drawn.count(letter) < text.count(letter) for letter in set(text) if not letter.isspace()):
            found.append(text)
    return found


def save_sheets(folder, pairs):
    for first in range(0, len(pairs), 16):
        sheet = Image.new("RGB", (4 * (WIDTH + 4), 8 * (HEIGHT + 4)), "grey")
        for place, picture in enumerate(picture for pair in pairs[first:first + 16] for picture in pair):
            sheet.paste(picture, (place % 4 * (WIDTH + 4), place // 4 * (HEIGHT + 4)))
        sheet.save(folder / f"sheet-{first + 1:03}.png", compress_level=1)


def problems_of(name, source, *options):
    folder = FOLDER / name
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    path = export(source, folder / "deck.pptx", *options)
    check_package(path)
    deck = pptx.Presentation(path)
    run("soffice", f"-env:UserInstallation={(FOLDER / 'profile').as_uri()}", "--headless", "--convert-to", "pdf", "--outdir", folder, path)
    pairs = list(zip(pictures_of(export(source, folder / "ours.pdf", *options)), pictures_of(folder / "deck.pdf"), strict=True))
    save_sheets(folder, pairs)
    pages = etree.fromstring(run("pdftotext", "-bbox", folder / "deck.pdf", "-").encode()).iter("{*}page")
    shares = [difference(*pair, slide) for pair, slide in zip(pairs, deck.slides, strict=True)]
    mean = statistics.mean(shares)
    print(f"{name}: {len(shares)} slides, {mean:.1%} of the pixels differ, at most {max(shares):.1%} on slide {shares.index(max(shares)) + 1}")
    if mean > MOST_ON_AVERAGE:
        yield f"{name}: the pictures differ too much; see {folder}"
    yield from (f"{name}: {text!r} does not fit" for text in overflowing(deck))
    for number, (slide, page) in enumerate(zip(deck.slides, pages, strict=True), 1):
        if shares[number - 1] > OTHER_COLUMNS.get(slide.shapes.title.text, MOST_IN_A_SLIDE):
            yield f"{name}, slide {number}: {shares[number - 1]:.1%} of the pixels differ; see {folder}"
        yield from (f"{name}, slide {number}: {text!r} is not drawn inside its shape" for text in misplaced(slide, page))


if __name__ == "__main__":
    sys.exit("\n".join(problem for name in sys.argv[2:] or CASES for problem in problems_of(name, *CASES[name])) or 0)
