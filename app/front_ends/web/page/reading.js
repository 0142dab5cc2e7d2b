// What only a lesson's page does: the cluster follows the reader's place in the text.

const sections = () => all('article > section');

/** @param {HTMLElement} chosen */
const showChosen = (chosen) => {
  for (const option of all('.answer', chosen.parentElement ?? document)) option.setAttribute('aria-pressed', String(option === chosen));
};

/**
 * Scrolls down until `last` is above the buttons, but not so far that the picture covers `first`.
 * @param {Element} first
 * @param {Element} last
 */
const bringIntoSight = (first, last) => {
  const [cluster] = all('.cluster'), beside = cluster.getBoundingClientRect().height >= innerHeight - 60;
  const end = innerWidth < 900 ? element('turn').getBoundingClientRect().top : innerHeight;
  const free = first.getBoundingClientRect().top - (beside ? cluster.getBoundingClientRect().top : cluster.offsetHeight);
  scrollBy(0, Math.max(0, Math.min(last.getBoundingClientRect().bottom + 6 - end, free - 6)));
};

let shownBeat = { section: -1, reply: '', state: '' };

/**
 * A new beat shows its sentence and all that the reader may press. A reply to an answer or a move comes into sight, too.
 * @param {Frame} frame
 */
const followBeat = ({ section, state }) => {
  const beat = sections()[section], replies = all('.why, .task', beat);
  const before = shownBeat, reply = replies.map((one) => one.textContent).join();
  shownBeat = { section, reply, state };
  const [sentence] = all(':scope > p', beat), last = all(':scope > p, .values, .answers, .slider [role], .task:not(fieldset ~ *)', beat).pop();
  if (section !== before.section) scrollTo(0, 0);
  if (sentence && last && (section !== before.section || state !== before.state)) bringIntoSight(sentence, last);
  if (section !== before.section || reply === before.reply) return;
  const awaitsRightAnswer = all('.mistaken', beat).length > 0 || all('.task button', beat).length === 0;
  bringIntoSight(replies[0], awaitsRightAnswer ? replies[0] : replies[replies.length - 1]);
};

/** @param {Frame} frame */
const showSections = (frame) => {
  sections().forEach((section, i) => {
    section.classList.toggle('playing', i === frame.section);
    section.classList.toggle('veiled', frame.veiled.includes(i));
  });
  for (const answer of frame.chosen) showChosen(all(`[data-act="answer ${answer}"]`)[0]);
  for (const answer of all('.answer')) answer.classList.toggle('mistaken', answer.matches('fieldset:has(.why .wrong) [aria-pressed="true"]'));
  if (hasBeats()) followBeat(frame);
};

let reached = 'section 0';

/** A lesson in beats shows one section at a time, and its buttons turn them. */
const hasBeats = () => element('page').classList.contains('beats');

/** Turns to the step that the address names. */
const followLinkedStep = () => {
  const linked = sections().findIndex((section) => section.id !== '' && '#' + section.id === location.hash);
  if (hasBeats() && linked >= 0) act('section ' + linked);
};

const followScrolling = () => {
  const line = innerHeight * (innerWidth < 900 ? 0.62 : 0.46);
  const passed = sections().filter((section) => !section.classList.contains('veiled') && section.getBoundingClientRect().top < line);
  const inside = all('#inside[open]').find((one) => one.offsetHeight > 0 && one.getBoundingClientRect().top < innerHeight);
  if (hasBeats() && !inside) return;
  const now = inside ? 'inside ' + inside.dataset.event : 'section ' + (scrollY < 40 ? 0 : Math.max(0, passed.length - 1));
  if (now !== reached) act(now);
  reached = now;
  /** @type {HTMLProgressElement} */ (element('read')).value = scrollY / Math.max(1, document.body.scrollHeight - innerHeight);
};

/**
 * The arrow keys go from option to option. Only Enter or Space answers.
 * @param {KeyboardEvent} event
 */
const moveAmongOptions = (event) => {
  const from = around(event, '.answer');
  if (from === null || !event.key.startsWith('Arrow') || event.altKey || event.metaKey) return;
  const options = all('.answer', from.parentElement ?? document), by = event.key === 'ArrowDown' || event.key === 'ArrowRight' ? 1 : -1;
  options[(options.indexOf(from) + by + options.length) % options.length].focus();
  event.preventDefault();
};

/** Call when the program has drawn its first frame. Until then, no question holds the reader up, so the end does not count. */
const readLive = () => {
  const [arrival] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
  if (arrival?.type === 'navigate') followLinkedStep();
  // On a tall screen, the reader finishes before the last section reaches the line.
  let wasThereTooEarly = scrollY > 0;
  new IntersectionObserver((seen) => {
    if (seen.some((one) => one.isIntersecting) && !wasThereTooEarly) act('finish');
    wasThereTooEarly = false;
  }).observe(all('article footer')[0]);
};

const followReading = () => {
  element('page').classList.toggle('turns', hasBeats());
  if (tab.get('asked') === element('page').dataset.name) act('look-up');
  tab.set('asked', '');
  addEventListener('scroll', followScrolling, { passive: true });
  followScrolling();
  const [article] = all('article');
  addEventListener('hashchange', followLinkedStep);
  article.addEventListener('keydown', moveAmongOptions);
  // The program may still be loading.
  article.addEventListener('click', (event) => {
    const option = around(event, '.answer');
    if (option) showChosen(option);
  });
  document.getElementById('inside')?.addEventListener('toggle', () => {
    all('#inside[open] .decides')[0]?.scrollIntoView({ block: 'nearest' });
    followScrolling();
  });
  element('stage').addEventListener('pointerup', (event) => {
    const { x, y } = element('stage').getBoundingClientRect();
    if (event.button === 0 && early === null) act(`tap ${Math.round(event.clientX - x)} ${Math.round(event.clientY - y)}`);
  });
  addEventListener('keydown', (event) => { if (event.key === 'Escape') act('close'); });
  // A finger points until it touches something else.
  let pointed = '0';
  article.addEventListener('pointerover', (event) => {
    const node = around(event, '.node')?.textContent?.slice(1) ?? '0';
    if (node !== pointed) act('point ' + node);
    pointed = node;
  });
  for (const slider of all('.slider')) {
    slider.addEventListener('input', (event) => {
      const { value } = /** @type {HTMLInputElement} */ (event.target);
      for (const one of all('[data-value]', slider)) one.classList.toggle('chosen', one.dataset.value === value);
      if (hasBeats()) act('slide ' + value);
    });
  }
};
