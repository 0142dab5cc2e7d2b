// The lists of lessons and puzzles: progress, the search, and arrow keys. They work without the program.

/** @typedef {{step: number, steps: number, finished: boolean, at: number}} Standing */

/**
 * Reads the progress (docs/formats.md). Several lines about one lesson add up.
 * @returns {Map<string, Standing>}
 */
const standings = () => {
  /** @type {Map<string, Standing>} */
  const found = new Map();
  for (const text of settings.get('learning').split('\n')) {
    let line;
    try { line = JSON.parse(text); } catch { continue; }
    const name = line?.puzzle ?? (line?.steps && !line.file ? line.lesson : undefined);
    if (name === undefined) continue;
    const known = found.get(name) ?? { step: 0, steps: 0, finished: false, at: 0 };
    found.set(name, { step: Math.max(known.step, line.step ?? 0), steps: line.steps ?? 0,
      finished: known.finished || 'puzzle' in line || line.finished === true, at: Math.max(known.at, line.at ?? 0) });
  }
  return found;
};

/**
 * @param {string | undefined} text
 * @param {...(string | number | null)} values
 */
const filled = (text, ...values) => (text ?? '').replace(/\{(\d)\}/g, (_, place) => String(values[place - 1]));

const showStandings = () => {
  const known = standings(), cards = /** @type {HTMLAnchorElement[]} */ (all('.card'));
  /** @param {HTMLElement} card */
  const of = (card) => known.get(card.dataset.name ?? '') ?? { step: 0, steps: 0, finished: false, at: 0 };
  for (const card of cards) {
    card.classList.toggle('finished', of(card).finished);
    card.classList.toggle('begun', !of(card).finished && of(card).step > 0);
  }
  for (const link of /** @type {HTMLAnchorElement[]} */ (all('.chapters a'))) {
    link.children[1].textContent = filled(link.dataset.count, all(link.hash + ' .finished').length, all(link.hash + ' .card').length);
  }
  const latest = cards.reduce((best, card) => (of(card).at >= of(best).at && of(card).at > 0 ? card : best));
  const next = [...cards.slice(cards.indexOf(latest)), ...cards].find((card) => !of(card).finished);
  const link = /** @type {HTMLAnchorElement} */ (element('go-on'));
  link.hidden = next === undefined;
  if (next === undefined) return;
  const { step, steps } = of(next);
  link.href = next.href + (step > 0 ? '#step-' + step : '');
  link.children[0].textContent = filled(of(latest).at > 0 ? link.dataset.goOn : link.dataset.begin, all('small', next)[0].textContent);
  link.children[1].textContent = all('b', next)[0].textContent;
  link.children[2].textContent = step > 0 ? filled(link.dataset.step, step, steps) : '';
};

/** @param {string} text */
const search = (text) => {
  const words = text.toLowerCase().split(/\s+/);
  for (const card of all('.card')) {
    const has = `${card.textContent} ${card.dataset.text}`.toLowerCase();
    card.hidden = !words.every((word) => has.includes(word));
  }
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
  const field = /** @type {HTMLInputElement} */ (element('search'));
  field.addEventListener('input', () => search(field.value));
  field.addEventListener('keydown', (event) => { if (event.key === 'Escape') search(field.value = ''); });
  element('save-progress').addEventListener('click', page.downloadProgress);
  element('load-progress').addEventListener('click', page.pickFile);
  picker.addEventListener('change', async () => {
    const file = picker.files?.[0], said = element('kept');
    if (file) said.textContent = (await loadProgress(file) ? said.dataset.loaded : said.dataset.wrong) ?? '';
    showStandings();
  });
  await loadFonts();
};
