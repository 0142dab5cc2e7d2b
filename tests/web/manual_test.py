"""The manual on the site: manual_test.py PROGRAM PAGES PICTURES [TEST…]."""

import re
import unittest
from urllib.parse import quote, unquote, urlsplit

from hosting import PAGES, PICTURES, SERVER
from pages_test import LESSON, Visit

MANUAL = (PAGES / "site/manual").resolve()
TEXTS = {page: page.read_text(encoding="utf-8") for page in MANUAL.rglob("*.html")}


class Files(unittest.TestCase):
    def test_each_link_arrives_and_nothing_comes_from_another_host(self):
        self.assertGreater(len(TEXTS), 40)
        for page, text in TEXTS.items():
            for tag, link in set(re.findall(r'<(\w+)[^<>]* (?:href|src)="([^"]*)"', text)):
                to = urlsplit(unquote(link))
                if to.scheme or to.netloc:
                    self.assertEqual((tag, to.scheme), ("a", "https"), f"{page}: {link}")
                    continue
                file = (page.parent / to.path).resolve() if to.path else page
                self.assertTrue(file.exists() and (not to.fragment or f'id="{to.fragment}"' in TEXTS[file]), f"{page}: {link}")

    def test_no_markdown_is_left(self):
        for page, text in TEXTS.items():
            prose = re.sub(r"(?s)<(code|script)\b.*?</\1>", "x", text)
            self.assertEqual(re.findall(r"(?m)^ *(?:- |\d\. |\| |#+ ).*|.*(?:```|\*\*|\]\().*", prose), [], page)


class Reader(Visit):
    def tap(self, selector):
        self.user.press_at(self.user.wait("""((one) => {
            const box = one?.getBoundingClientRect(), place = box && [box.x + box.width / 2, box.y + Math.min(box.height / 2, 20)];
            return box && document.getAnimations().length === 0 && one.contains(document.elementFromPoint(...place)) && place;
          })(document.querySelector(arguments[0]))""", selector), self.way)

    def test_from_a_lesson_through_the_search_to_an_answer(self):
        for way, size in (("touch", (390, 664)), ("mouse", (1440, 900))):
            self.visit(LESSON, way, size)
            self.user.picture(PICTURES / f"manual-way-{way}.png")
            self.tap(".bar [href$='manual/index.html']")
            self.user.wait("location.pathname.includes('manual') && document.readyState === 'complete'")
            self.user.picture(PICTURES / f"manual-{way}.png")
            if way == "touch":
                self.tap(".md-header__button[for=__search]")
            self.tap(".md-search__input")
            self.user.wait("document.activeElement.name === 'query'")
            self.user.act({"type": "key", "id": "keys",
                           "actions": [{"type": kind, "value": letter} for letter in "exit code 6" for kind in ("keyDown", "keyUp")]})
            # The page with "6.5840" in its title shows that the last key has arrived. It must not come first.
            self.user.wait("[...document.querySelectorAll('.md-search-result h1 mark')].some((one) => one.textContent.startsWith('6'))")
            self.assertIn("Exit codes", self.user.get("document.querySelector('.md-search-result__item').innerText"))
            self.assertEqual(self.user.get("performance.getEntriesByType('resource').filter((one) => !one.name.startsWith(location.origin))"), [])
            self.tap(".md-search-result__link[href*='reference.html'][href$='#exit-codes']")
            self.user.wait("location.pathname.endsWith('reference.html')")

    def test_it_has_the_font_logo_and_menu_of_the_lessons(self):
        look = """[[...document.querySelectorAll('.bar nav a')].map((one) => [one.textContent, one.href, getComputedStyle(one).fontSize]),
                   document.querySelector('.bar .home use').getBBox().width, getComputedStyle(document.querySelector('h1')).fontFamily]"""
        self.visit(LESSON, "mouse", (1440, 900))
        of_lesson = self.user.get(look)
        for page in ("index.html", "source/CHANGELOG.html"):
            self.user.browser.call("navigate", {"url": f"{SERVER}/manual/{page}"})
            self.user.wait("[...document.fonts].some((one) => one.family.includes('Inter') && one.status === 'loaded')")
            self.assertEqual(self.user.get(look), of_lesson)
            self.assertEqual(self.user.get("document.querySelector('.bar [aria-current]').textContent"), "Manual")

    def test_the_search_finds_other_forms_of_a_word(self):
        self.assertNotIn("projectors", (MANUAL / "teaching.html").read_text(encoding="utf-8"))
        self.visit(LESSON, "mouse", (1440, 900))
        self.user.browser.call("navigate", {"url": f"{SERVER}/manual/index.html?q=projectors"})
        self.user.wait("document.querySelector('.md-search-result__item')?.innerText.includes('At the projector')")
        self.assertNotIn("Missing", self.user.get("document.querySelector('.md-search-result__item').innerText"))

    def test_the_search_finds_options_positions_endings_and_chinese(self):
        self.visit(LESSON, "mouse", (1440, 900))
        for word, page in (("--html", "export"), ("tick:20", "formats"), (".raftrec", "formats"), ("快照", "teaching.zh")):
            with self.subTest(word):
                self.user.browser.call("navigate", {"url": f"{SERVER}/manual/index.html?q={quote(word)}"})
                self.user.wait("document.querySelector(`.md-search-result__link[href*='/${arguments[0]}.html']`)", page, seconds=10)

    def test_no_page_is_wider_than_a_phone(self):
        self.visit(LESSON, "touch", (390, 664))
        self.assertTrue(TEXTS)
        for page in sorted(MANUAL.glob("*.html")):
            self.user.browser.call("navigate", {"url": f"{SERVER}/manual/{page.name}"})
            self.assertEqual(self.user.get("[innerWidth, document.documentElement.scrollWidth]"), [390, 390], page.name)


if __name__ == "__main__":
    unittest.main(verbosity=2)
