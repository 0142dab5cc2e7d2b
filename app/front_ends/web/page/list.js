// The lists of lessons and puzzles: progress, the search, and arrow keys. They work without the program.

/**
 * @param {string | undefined} text
 * @param {...(string | number | null)} values
 */
const filled = (text, ...values) => (text ?? '').replace(/\{(\d)\}/g, (_, place) => String(values[place - 1]));

const showStandings = () => {
  const standing = standingsIn(settings.get('learning')), cards = /** @type {HTMLAnchorElement[]} */ (all('.card'));
  /** @param {HTMLElement} card */
  const of = (card) => standing(card.dataset.name ?? '');
  for (const card of cards) {
    card.classList.toggle('finished', of(card).finished);
    card.classList.toggle('begun', !of(card).finished && of(card).step > 0);
  }
  for (const link of /** @type {HTMLAnchorElement[]} */ (all('.chapters a'))) {
    link.children[1].textContent = filled(link.dataset.count, all(link.hash + ' .finished').length, all(link.hash + ' .card').length);
  }
  // In the course, puzzles are optional.
  const lessons = cards.filter((card) => !card.classList.contains('extra')), path = lessons.length > 0 ? lessons : cards;
  const name = nextAmong(path.map((card) => card.dataset.name ?? ''), standing);
  const next = path.find((card) => card.dataset.name === name);
  const link = /** @type {HTMLAnchorElement} */ (element('go-on'));
  link.hidden = next === undefined;
  if (next === undefined) return;
  const { step, steps } = of(next);
  link.href = next.href.split('#')[0] + (step > 0 ? '#step-' + step : '');
  link.children[0].textContent = filled(cards.some((card) => of(card).at > 0) ? link.dataset.goOn : link.dataset.begin, all('small', next)[0].textContent);
  link.children[1].textContent = all('b', next)[0].textContent;
  link.children[2].textContent = step > 0 ? filled(link.dataset.step, step, steps) : '';
};

/**
 * Returns the stems of the words. Chinese has no blanks, so each pair of its characters counts as a word.
 * @param {string} text
 */
const wordsOf = (text) => [...text.toLowerCase().matchAll(/[a-z0-9]+|(?=(\p{Script=Han}{2}))/gu)].map(
  (found) => found[1] ?? found[0].replace(/^(.{4,}?)(ing|ed|s)$/, '$1'));

/**
 * Returns how well each listed question fits, from 0 to 1. Rare words count most.
 * @param {string} text
 */
const fitsOf = (text) => {
  const listed = all('.asks').map((one) => ({ one, words: wordsOf(one.textContent ?? '') }));
  const asked = wordsOf(text).map((word) => ({ word, count: listed.filter(({ words }) => words.includes(word)).length }));
  // Half of the pairs in a Chinese question straddle two words, so an unknown pair counts little.
  const weightOf = (/** @type {{word: string, count: number}} */ { word, count }) =>
    (count === 0 && word > 'zz' ? 1 : Math.log((listed.length + 1) / (count + 1)));
  const sumOf = (/** @type {typeof asked} */ some) => some.reduce((sum, one) => sum + weightOf(one), 0);
  return new Map(listed.map(({ one, words }) => [one, sumOf(asked.filter(({ word }) => words.includes(word))) / (sumOf(asked) || 1)]));
};

/**
 * A card that lists such a question shows it, and leads to its step. Only if there is none, the search looks at the cards' texts.
 * @param {string} text
 */
const search = (text) => {
  const words = text.toLowerCase().split(/[\s?？]+/), cards = /** @type {HTMLAnchorElement[]} */ (all('.card'));
  const fits = fitsOf(text), best = Math.max(0.5, ...fits.values());
  const answers = cards.map((card) => all('.asks', card).find((one) => (fits.get(one) ?? 0) >= Math.max(0.5, best - 0.1)));
  cards.forEach((card, i) => {
    const has = `${card.textContent} ${card.dataset.text}`.toLowerCase();
    for (const one of all('.asks', card)) one.hidden = one !== answers[i];
    card.href = card.href.split('#')[0] + (answers[i] ? '#step-' + answers[i].dataset.step : '');
    card.hidden = answers.some(Boolean) ? !answers[i] : !words.every((word) => has.includes(word));
  });
  for (const chapter of all('.all section')) chapter.hidden = all('.card:not([hidden])', chapter).length === 0;
  element('none').hidden = all('.card:not([hidden])').length > 0;
};

/** @param {KeyboardEvent} event */
const moveInGrid = (event) => {
  const cards = all('.card:not([hidden])'), from = around(event, '.card');
  if (from === null || !event.key.startsWith('Arrow')) return;
  const at = cards.indexOf(from), forward = event.key === 'ArrowRight' || event.key === 'ArrowDown';
  const ahead = forward ? cards.slice(at + 1) : cards.slice(0, at).reverse();
  const sideways = event.key === 'ArrowRight' || event.key === 'ArrowLeft';
  ahead.find((card) => sideways || card.offsetLeft === from.offsetLeft)?.focus();
  event.preventDefault();
};

const startList = async () => {
  showStandings();
  addEventListener('pageshow', showStandings);
  addEventListener('keydown', moveInGrid);
  addEventListener('click', (event) => {
    const card = around(event, '.card');
    if (card && all('.asks:not([hidden])', card).length > 0) tab.set('asked', card.dataset.name ?? '');
  });
  const field = /** @type {HTMLInputElement} */ (element('search'));
  field.addEventListener('input', () => search(field.value));
  field.addEventListener('keydown', (event) => { if (event.key === 'Escape') search(field.value = ''); });
  element('save-progress').addEventListener('click', page.downloadProgress);
  element('load-progress').addEventListener('click', page.pickFile);
  picker.addEventListener('change', async () => {
    const file = picker.files?.[0], said = element('kept');
    picker.value = '';
    if (file) said.textContent = (await loadProgress(file) ? said.dataset.loaded : said.dataset.wrong) ?? '';
    showStandings();
  });
  await loadFonts();
};
