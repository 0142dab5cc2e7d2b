// The lecturer's page of `raftarium room`, and its wall. The room draws both; this page sends the lecturer's keys and clicks.

const isWall = location.pathname.endsWith('/wall');
// The wall is often shown before it fills the screen, so the key must not stay in its address.
const lecturersKey = location.hash.slice(1) || sessionStorage.getItem('raftarium.key') || '';
const narrow = matchMedia('(max-aspect-ratio: 29/20)');
/** @type {DeskState | null} */
let desk = null;
let shownNotes = '';
// A click is lost if its button is replaced while the mouse button is down.
let pressed = false;

const showWaiting = () => {
  const program = make('a', { class: 'primary', href: 'program#room=' + lecturersKey }, tr('Lecture from this browser'));
  byId('notes').replaceChildren(make('div', {}, make('h1', {}, tr('The room waits for your lecture')),
    make('p', {}, tr('Start the window on your computer with this command:')),
    make('pre', {}, `raftarium --room '${new URL('desk#' + lecturersKey, location.href)}'`),
    make('div', { class: 'orders' }, desk?.has_program ? program : '')));
};

const showDesk = () => {
  if (!desk) return;
  speak(desk.language);
  document.documentElement.classList.toggle('plays', desk.plays);
  if (!desk.plays) {
    showWaiting();
    return;
  }
  // The room's own program wrote these, and has escaped all texts.
  byId('wall').innerHTML = isWall && narrow.matches ? desk.narrow_wall : desk.wall;
  byId('wall').setAttribute('aria-label', desk.said);
  if (pressed || desk.notes === shownNotes) return;
  const focused = document.activeElement?.getAttribute('data-order');
  byId('notes').innerHTML = shownNotes = desk.notes;
  /** @type {HTMLElement | null} */ (byId('notes').querySelector(`[data-order="${focused}"]`))?.focus();
};

/** @param {string} order */
const give = (order) => {
  if (order === 'wall') {
    open('wall#' + lecturersKey, 'wall', 'popup,width=1280,height=720');
  } else if (order === 'tallies') {
    const file = URL.createObjectURL(new Blob([desk?.tallies ?? ''], { type: 'text/csv' }));
    make('a', { href: file, download: 'tallies.csv' }).click();
  } else if (order === 'type') {
    const line = prompt(document.querySelector('[data-prompt]')?.getAttribute('data-prompt') ?? '');
    if (line) askRoom('order', lecturersKey, { order: 'type ' + line });
  } else {
    askRoom('order', lecturersKey, { order });
  }
};

const startDesk = async () => {
  document.documentElement.classList.toggle('wall', isWall);
  sessionStorage.setItem('raftarium.key', lecturersKey);
  history.replaceState(null, '', location.pathname);
  /** @type {Record<string, string>} */
  const orders = {
    PageDown: 'next', ArrowRight: 'next', ArrowDown: 'next', PageUp: 'back', ArrowLeft: 'back', ArrowUp: 'back', '.': 'black', b: 'black', B: 'black',
    j: 'code', q: 'again', z: 'gremlins', o: 'hand-over', Escape: 'cancel-home', ' ': 'space', Enter: 'enter',
  };
  addEventListener('keydown', (event) => {
    // A remote sends F5, and a reload would end the wall's full screen.
    if (event.key === 'F5' && desk?.plays) event.preventDefault();
    if (!orders[event.key] || event.ctrlKey || event.metaKey || event.altKey) return;
    // These two press the button or link that Tab has reached.
    if ((event.key === ' ' || event.key === 'Enter') && document.activeElement !== document.body) return;
    event.preventDefault();
    if (!event.repeat) give(orders[event.key]);
  });
  addEventListener('click', (event) => {
    const button = event.target instanceof Element ? event.target.closest('[data-order]:not([aria-disabled])') : null;
    if (button) give(button.getAttribute('data-order') ?? '');
    // After a click with the mouse, Space must go on, and not press that button again.
    if (event.detail > 0 && document.activeElement instanceof HTMLElement) document.activeElement.blur();
  });
  addEventListener('pointerdown', (event) => { pressed = event.button === 0; });
  for (const end of ['pointerup', 'pointercancel', 'blur']) {
    addEventListener(end, () => setTimeout(() => {
      pressed = false;
      showDesk();
    }));
  }
  addEventListener('hashchange', () => location.reload());
  narrow.addEventListener('change', showDesk);
  for (let seen = ''; ;) {
    const { status, answer } = await askRoom('desk-state?seen=' + seen, lecturersKey);
    const trouble = status === 403 ? tr("Open the lecturer's address that the room has printed. It has the key.") : tr('The room does not answer');
    put(byId('trouble'), status === 200 || (isWall && desk) ? '' : trouble);
    seen = status === 200 ? answer.version : '';
    if (status === 200) desk = answer;
    showDesk();
    await pause(status === 200 ? 40 : 2000);
  }
};
startDesk();
