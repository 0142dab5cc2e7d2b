// Connects a page with its live part (app/front_ends/pages/live.h): acts go in, frames come out.

/**
 * @typedef {{picture: string, parts: Record<string, string>, state: string, permille: number, moving: boolean, section: number,
 *   veiled: number[], chosen: string[]}} Frame
 */

/** @type {string[] | null} What the reader did before the program was there; null once it is. */
let early = [];
let frameDue = 0, frameAt = 0;

const drawFrame = () => {
  frameDue = 0;
  const now = performance.now(), stage = element('stage');
  const seconds = frameAt === 0 ? 0 : Math.min(0.25, (now - frameAt) / 1000);
  /** @type {Frame} */
  const frame = JSON.parse(ask('page_frame', seconds, stage.clientWidth, stage.clientHeight, prefers('color-scheme: dark'),
    prefers('reduced-motion: reduce')));
  frameAt = frame.moving ? now : 0;
  element('picture').innerHTML = frame.picture;
  keepingFocus(() => {
    element('page').dataset.state = frame.state;
    for (const [id, html] of Object.entries(frame.parts)) patch(id, html);
    showSections(frame);
  });
  for (const slider of /** @type {HTMLInputElement[]} */ (all('#share:not(:active)'))) slider.value = String(frame.permille);
  if (frame.moving) redraw();
};
const redraw = () => { if (frameDue === 0 && early === null) frameDue = requestAnimationFrame(drawFrame); };

/** @param {string} line */
const act = (line) => {
  if (early !== null) {
    early.push(line);
    return;
  }
  const problem = ask('page_act', line);
  if (problem) remark(problem);
  redraw();
};

/** @type {MouseEvent | null} */
let lastPress = null;

/**
 * The second tap of a double tap must not hit what has appeared under the finger.
 * @param {MouseEvent} event
 */
const guardAgainstSecondTap = (event) => {
  const before = lastPress, repeats = event.detail > 1 || (event instanceof PointerEvent && event.pointerType === 'touch');
  if (!around(event, 'button, a')) return;
  if (repeats && before && event.timeStamp - before.timeStamp < 300 && Math.hypot(event.clientX - before.clientX, event.clientY - before.clientY) < 30) {
    event.preventDefault();
    event.stopPropagation();
  } else {
    lastPress = event;
  }
};

/** @param {MouseEvent} event */
const onClick = (event) => {
  const line = around(event, '[data-act]:not([aria-disabled])')?.dataset.act;
  if (line) act(line);
  if (!around(event, '.more summary')) all('.more').forEach((menu) => menu.removeAttribute('open'));
  const copier = around(event, '[data-copy]');
  if (copier && early === null) copy(linkAddress() + '#' + ask('page_fragment'), () => remark(copier.dataset.copy ?? ''));
};

const linkAddress = () => page.sharedAddress() || page.host();

/**
 * A link to the program gets the current moment just before it is used.
 * @param {Event} event
 */
const aimAtMoment = (event) => {
  const link = /** @type {HTMLAnchorElement | null} */ (around(event, '[data-moment]'));
  if (link && early === null) link.hash = ask('page_fragment');
};

/** A tap goes to the program, and so does a line that is drawn across the cluster. */
const followStage = () => {
  const stage = element('stage');
  /** @type {PointerEvent | null} */
  let from = null;
  let draws = false;
  /** @param {PointerEvent} event */
  const place = (event) => {
    const { x, y } = stage.getBoundingClientRect();
    return [event.clientX - x, event.clientY - y].map((value) => Math.max(0, Math.round(value))).join(' ');
  };
  stage.addEventListener('pointerdown', (event) => {
    from = event.isPrimary && !around(event, 'button') ? event : null;
    draws = false;
  });
  addEventListener('pointermove', (event) => {
    if (from?.pointerId !== event.pointerId) return;
    draws = draws || Math.hypot(event.clientX - from.clientX, event.clientY - from.clientY) > 24;
    if (draws && element('page').classList.contains('start')) act(`drag ${place(from)} ${place(event)}`);
  });
  for (const name of /** @type {const} */ (['pointerup', 'pointercancel'])) {
    addEventListener(name, (event) => {
      if (from?.pointerId !== event.pointerId) return;
      const end = name === 'pointerup' ? event : from;
      if (!draws && name === 'pointerup') act('tap ' + place(from));
      if (draws && element('page').classList.contains('start')) act(`drop ${place(from)} ${place(end)}`);
      from = null;
    });
  }
  // A long press, like a right click, opens a node's sheet.
  stage.addEventListener('contextmenu', (event) => {
    event.preventDefault();
    around(event, 'button')?.click();
  });
};

const followSheet = () => {
  /** @type {number | null} */
  let from = null;
  element('sheet').addEventListener('pointerdown', (event) => { from = around(event, '.head') ? event.clientY : null; });
  addEventListener('pointerup', (event) => {
    if (from !== null && event.clientY - from > 30) act('choose 0');
    from = null;
  });
  addEventListener('keydown', (event) => { if (event.key === 'Escape') act('choose 0'); });
  addEventListener('hashchange', () => { if (location.hash.includes('r=')) act('open ' + location.hash); });
  for (const copier of all('[data-copy]')) copier.hidden = linkAddress() === '';
};

/** The name under which the tab keeps what the reader has done on this page. */
const keptName = () => 'page.' + (element('page').dataset.name || location.pathname);

/** @param {string} run the run of a link, or '' */
const startLive = async (run) => {
  const shown = element('page'), name = keptName();
  document.addEventListener('click', guardAgainstSecondTap, true);
  document.addEventListener('click', onClick);
  for (const use of ['pointerdown', 'focusin', 'click']) document.addEventListener(use, aimAtMoment);
  for (const slider of /** @type {HTMLInputElement[]} */ (all('#share'))) slider.addEventListener('input', () => act('share ' + slider.value));
  if (shown.classList.contains('lesson')) followReading();
  else followStage();
  if (shown.classList.contains('start')) followSheet();
  await Promise.all([loadFonts(), needProgram()]);
  const problem = ask('page_begin', shown.dataset.name ?? '', shown.lang, document.getElementById('source')?.textContent ?? '');
  if (problem) throw new Error(problem);
  // A busy browser may not have reported the jump to a link's step yet, and the first frame would hide that step.
  if (shown.classList.contains('lesson')) followScrolling();
  // A link's run is opened once. After a reload, the reader's own changes to it count.
  const first = run && history.state?.opened !== run ? 'open ' + run : tab.get(name);
  if (run) history.replaceState({ opened: run }, '');
  const lines = [first, ...early ?? []].filter((line) => line !== '');
  early = null;
  lines.forEach(act);
  addEventListener('pagehide', () => tab.set(name, ask('page_kept')));
  new ResizeObserver(redraw).observe(element('stage'));
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', redraw);
  document.documentElement.classList.add('live');
  cancelAnimationFrame(frameDue);
  drawFrame();
  if (shown.classList.contains('lesson')) readLive();
};
