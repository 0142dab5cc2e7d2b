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
  const name = nextAmong(cards.map((card) => card.dataset.name ?? ''), standing);
  const next = cards.find((card) => card.dataset.name === name);
  const link = /** @type {HTMLAnchorElement} */ (element('go-on'));
  link.hidden = next === undefined;
  if (next === undefined) return;
  const { step, steps } = of(next);
  link.href = next.href + (step > 0 ? '#step-' + step : '');
  link.children[0].textContent = filled(cards.some((card) => of(card).at > 0) ? link.dataset.goOn : link.dataset.begin, all('small', next)[0].textContent);
  link.children[1].textContent = all('b', next)[0].textContent;
  link.children[2].textContent = step > 0 ? filled(link.dataset.step, step, steps) : '';
};

/** @param {string} text */
const search = (text) => {
  const words = text.toLowerCase().split(/\s+/);
  for (const card of all('.card')) {
    const has = `${all('.name, .idea', card).map((one) => one.textContent).join(' ')} ${card.dataset.text}`.toLowerCase();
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
    picker.value = '';
    if (file) said.textContent = (await loadProgress(file) ? said.dataset.loaded : said.dataset.wrong) ?? '';
    showStandings();
  });
  await loadFonts();
};
