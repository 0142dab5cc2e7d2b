// For pages that embed this one: window.raftarium. docs/web.md tells each function.

/** @type {(value?: unknown) => void} */
let begun = () => {};
/** @type {(problem: Error) => void} */
let failed = () => {};
const ready = new Promise((resolve, reject) => { begun = resolve; failed = reject; });
ready.catch(() => {});  // the page says it, too

/** @param {string} problem */
const orThrow = (problem) => {
  if (inWindow()) heard();
  else redraw();
  if (problem) throw new Error(problem);
};

/**
 * Recording, trace, lesson or scenario.
 * @param {Uint8Array} content
 */
const endingOf = (content) => {
  const begin = new TextDecoder().decode(content.subarray(0, 64)).trimStart();
  if (content[0] === 0x89) return '.raftrec';
  return begin.startsWith('{') ? '.jsonl' : begin.startsWith('---') ? '.md' : '.scenario';
};

Object.defineProperty(window, 'raftarium', { value: Object.freeze({
  ready,
  state: () => JSON.parse(ask(inWindow() ? 'state' : 'page_state')),
  /** @param {string} line */
  execute: (line) => orThrow(inWindow() ? ask('execute', line) : ask('page_act', 'execute ' + line)),
  /** @param {ArrayBuffer | Uint8Array} bytes */
  open: (bytes) => {
    if (!inWindow()) throw new Error('only the window opens files: add ?window to the address');
    const content = new Uint8Array(bytes);
    const path = '/files/run' + endingOf(content);
    program.FS.writeFile(path, content);
    orThrow(ask('open', path));
  },
  link: () => page.address() + '#' + ask(inWindow() ? 'fragment' : 'page_fragment'),
  /** @param {string} position */
  seek: (position) => orThrow(inWindow() ? ask('seek', position) : ask('page_act', 'seek ' + position)),
  places: () => (inWindow() ? JSON.parse(ask('places')) : {}),
}) });
