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

/** @param {KeyboardEvent} event */
const onKeyDown = (event) => {
  // What an input method takes does not reach the window; the text that it makes does.
  if (event.isComposing || event.keyCode === 229) return;
  const command = event.ctrlKey || event.metaKey;
  const ours = call('key', event.key, event.code, true, mods(event)) !== 0;
  const character = [...event.key].length === 1 && !command && !event.altKey;
  const inField = document.activeElement === typed;
  if (character && !inField) type(event.key);
  // In the field characters come by its input event.
  if (ours && !(character && inField)) event.preventDefault();
  heard();
};

/** @param {KeyboardEvent} event */
const onKeyUp = (event) => {
  call('key', event.key, event.code, false, mods(event));
  heard();
};

/** @param {ClipboardEvent} event */
const onPaste = (event) => {
  call('paste', event.clipboardData?.getData('text') ?? '');
  event.preventDefault();
  heard();
};

/** @type {Map<number, PointerEvent>} */
const fingers = new Map();
const betweenFingers = () => {
  let x = 0, y = 0;
  for (const finger of fingers.values()) { x += finger.clientX / fingers.size; y += finger.clientY / fingers.size; }
  return { x, y };
};

/**
 * One finger is a mouse, two scroll.
 * @param {PointerEvent} event
 */
const onPointer = (event) => {
  const touch = event.pointerType === 'touch';
  const ends = event.type === 'pointerup' || event.type === 'pointercancel';
  if (touch) {
    const from = betweenFingers();
    if (ends) fingers.delete(event.pointerId);
    else fingers.set(event.pointerId, event);
    if (fingers.size > 1) {
      const to = betweenFingers();
      if (event.type === 'pointermove') call('wheel', (to.x - from.x) / 40, (to.y - from.y) / 40);
      call('pointer', to.x * ratio(), to.y * ratio(), 0);
      heard();
      return;
    }
  }
  if (event.type === 'pointerdown') {
    canvas.setPointerCapture(event.pointerId);
    if (document.activeElement !== typed) canvas.focus();
  }
  call('pointer', event.clientX * ratio(), event.clientY * ratio(), event.buttons);
  heard();
  if (!touch || !ends) return;
  // A tablet shows its keyboard only if the field has been reached before this function ends.
  for (let frame = 0; frame < 4; ++frame) draw();
  call('pointer', -10000, -10000, 0);  // a finger that is gone hovers over nothing
};

/** @param {WheelEvent} event */
const onWheel = (event) => {
  if (event.ctrlKey) return;  // the browser's zoom
  event.preventDefault();
  const lines = event.deltaMode === 1 ? 1 / 3 : 1 / 100;
  call('wheel', -event.deltaX * lines, -event.deltaY * lines);
  heard();
};

let files = 0;
/** @param {File | undefined | null} file */
const openFile = async (file) => {
  if (!file) return;
  const folder = '/files/' + ++files;
  program.FS.mkdirTree(folder);
  const path = folder + '/' + file.name.replaceAll('/', '_');
  program.FS.writeFile(path, new Uint8Array(await file.arrayBuffer()));
  call('open_by_hand', path);
  heard();
};

const listen = () => {
  document.addEventListener('keydown', onKeyDown);
  document.addEventListener('keyup', onKeyUp);
  document.addEventListener('paste', onPaste);
  typed.addEventListener('input', (event) => { if (!(/** @type {InputEvent} */ (event).isComposing)) takeTyped(); });
  typed.addEventListener('compositionend', takeTyped);
  for (const name of /** @type {const} */ (['pointerdown', 'pointermove', 'pointerup', 'pointercancel'])) {
    canvas.addEventListener(name, onPointer);
  }
  canvas.addEventListener('wheel', onWheel, { passive: false });
  canvas.addEventListener('contextmenu', (event) => event.preventDefault());
  picker.addEventListener('change', () => openFile(picker.files?.[0]));
  document.addEventListener('dragover', (event) => event.preventDefault());
  document.addEventListener('drop', (event) => { event.preventDefault(); openFile(event.dataTransfer?.files[0]); });
  document.addEventListener('visibilitychange', heard);
  // Esc ends the whole screen before any key is heard of it.
  document.addEventListener('fullscreenchange', () => {
    if (document.fullscreenElement === null) { call('leave_demo'); heard(); }
  });
  new ResizeObserver(heard).observe(canvas);
};
