// Keys, text, mouse, fingers and files.

/** @param {KeyboardEvent} event */
const mods = (event) => (event.shiftKey ? 1 : 0) | (event.ctrlKey || event.metaKey ? 2 : 0) | (event.altKey ? 4 : 0);

/** @param {string} text */
const type = (text) => { for (const character of text) call('character', character.codePointAt(0) ?? 0); };

/** What stands in the field goes to the program. */
const takeTyped = () => {
  type(typed.value);
  typed.value = '';
  heard();
};

/** @type {Map<string, string>} What each key that is down prints, by its place. */
const held = new Map();

/** The browser reports no release while another window has the focus. */
const releaseKeys = () => {
  for (const [code, key] of held) call('key', key, code, false, 0);
  held.clear();
  heard();
};

/** @param {KeyboardEvent} event */
const onKeyDown = (event) => {
  // What an input method takes does not reach the window; the text that it makes does.
  if (event.isComposing || event.keyCode === 229) return;
  const command = event.ctrlKey || event.metaKey;
  const ours = call('key', event.key, event.code, true, mods(event)) !== 0;
  // macOS reports no release for a key that is pressed together with Cmd.
  if (event.metaKey && event.key !== 'Meta') call('key', event.key, event.code, false, mods(event));
  else held.set(event.code, event.key);
  const character = [...event.key].length === 1 && !command && !event.altKey;
  const inField = document.activeElement === typed;
  if (character && !inField) type(event.key);
  // In the field characters come by its input event.
  if (ours && !(character && inField)) event.preventDefault();
  heard();
  if (!event.repeat && (event.key === 'Enter' || (command && 'cx'.includes(event.key)))) actNow();
};

/** @param {KeyboardEvent} event */
const onKeyUp = (event) => {
  held.delete(event.code);
  call('key', event.key, event.code, false, mods(event));
  heard();
};

/** @param {ClipboardEvent} event */
const onPaste = (event) => {
  call('paste', event.clipboardData?.getData('text') ?? '');
  event.preventDefault();
  heard();
};

/**
 * The window acts a few frames after an event. Safari allows the clipboard and the keyboard only during the event.
 */
const actNow = () => { for (let frame = 0; frame < 3; ++frame) draw(); };

/**
 * @param {{clientX: number, clientY: number}} at
 * @param {number} buttons
 */
const point = (at, buttons) => {
  call('pointer', at.clientX * ratio(), at.clientY * ratio(), buttons);
  heard();
};

/**
 * The first finger on the screen. It presses nothing before it is clear what it means, so scrolling never clicks.
 * @type {{first: PointerEvent, last: PointerEvent, means: '' | 'scroll' | 'drag' | 'menu', timer: number} | null}
 */
let finger = null;

/** @param {PointerEvent} event */
const fingerDown = (event) => {
  if (finger !== null) return;
  point(event, 0);
  draw();
  // A long press is a right click.
  const timer = setTimeout(() => {
    if (finger?.means !== '') return;
    finger.means = 'menu';
    point(event, 2);
    draw();
    point(event, 0);
  }, 500);
  finger = { first: event, last: event, means: '', timer };
};

/** @param {PointerEvent} event */
const fingerMove = (event) => {
  if (finger?.first.pointerId !== event.pointerId) return;
  const { first, last } = finger;
  if (finger.means === '') {
    if (Math.hypot(event.clientX - first.clientX, event.clientY - first.clientY) < 10) return;
    const upright = Math.abs(event.clientY - first.clientY) > Math.abs(event.clientX - first.clientX);
    finger.means = upright && call('scrolls') ? 'scroll' : 'drag';
    if (finger.means === 'drag') { point(first, 1); draw(); }
  }
  finger.last = event;
  if (finger.means === 'drag') point(event, 1);
  if (finger.means === 'scroll') { call('wheel', 0, (event.clientY - last.clientY) / 70); heard(); }
};

/** @param {PointerEvent} event */
const fingerUp = (event) => {
  if (finger?.first.pointerId !== event.pointerId) return;
  clearTimeout(finger.timer);
  if (finger.means === '' && event.type === 'pointerup') { point(finger.first, 1); draw(); }
  point(finger.last, 0);
  finger = null;
  actNow();
  point({ clientX: -10000, clientY: -10000 }, 0);  // a finger that is gone hovers over nothing
};

/** @param {PointerEvent} event */
const onPointer = (event) => {
  if (event.type === 'pointerdown') {
    canvas.setPointerCapture(event.pointerId);
    if (document.activeElement !== typed) canvas.focus();
  }
  if (event.pointerType === 'touch') {
    ({ pointerdown: fingerDown, pointermove: fingerMove }[event.type] ?? fingerUp)(event);
    return;
  }
  point(event, event.buttons);
  if (event.type === 'pointerup') actNow();
};

/** @param {WheelEvent} event */
const onWheel = (event) => {
  if (event.ctrlKey) return;  // the browser's zoom
  event.preventDefault();
  const lines = event.deltaMode === 1 ? 1 / 3 : 1 / 100;
  call('wheel', -event.deltaX * lines, -event.deltaY * lines);
  heard();
};

/**
 * Opens one file. The others lie beside it, so that a playlist finds its runs and pictures.
 * @param {FileList | undefined | null} chosen
 */
const openFiles = async (chosen) => {
  const all = Array.from(chosen ?? []);
  // The other files belong to a lecture or a lesson, if there is one among them.
  const owner = all.find((one) => /\.playlist$/i.test(one.name)) ?? all.find((one) => /\.(md|raftlesson)$/i.test(one.name));
  const file = owner ?? all[0];
  if (!file) return;
  if (await loadProgress(file)) {
    whenIdle(() => call('progress_loaded'));
    heard();
    return;
  }
  const folder = '/files/' + newName();
  program.FS.mkdirTree(folder);
  const pathOf = (/** @type {File} */ one) => folder + '/' + one.name.replace(/[/\n]/g, '_');
  for (const one of all) program.FS.writeFile(pathOf(one), new Uint8Array(await one.arrayBuffer()));
  whenIdle(() => call('open_by_hand', (owner ? [owner] : all).map(pathOf).join('\n')));
  heard();
};

const listen = () => {
  document.addEventListener('keydown', onKeyDown);
  document.addEventListener('keyup', onKeyUp);
  addEventListener('blur', releaseKeys);
  document.addEventListener('paste', onPaste);
  typed.addEventListener('input', (event) => { if (!(/** @type {InputEvent} */ (event).isComposing)) takeTyped(); });
  // The window gets a text only when it is finished, so the field shows it until then.
  typed.addEventListener('compositionstart', () => typed.classList.add('composing'));
  typed.addEventListener('compositionend', () => {
    typed.classList.remove('composing');
    takeTyped();
  });
  for (const name of /** @type {const} */ (['pointerdown', 'pointermove', 'pointerup', 'pointercancel'])) {
    canvas.addEventListener(name, onPointer);
  }
  canvas.addEventListener('wheel', onWheel, { passive: false });
  canvas.addEventListener('contextmenu', (event) => event.preventDefault());
  picker.addEventListener('change', () => { openFiles(picker.files); picker.value = ''; });
  document.addEventListener('dragover', (event) => event.preventDefault());
  document.addEventListener('drop', (event) => { event.preventDefault(); openFiles(event.dataTransfer?.files); });
  document.addEventListener('visibilitychange', heard);
  // Esc ends the whole screen before any key is heard of it.
  document.addEventListener('fullscreenchange', () => {
    if (document.fullscreenElement === null) { call('leave_demo'); heard(); }
  });
  new ResizeObserver(heard).observe(canvas);
};
