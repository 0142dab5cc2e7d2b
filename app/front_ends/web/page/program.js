// The program that emscripten has made, and how the page calls it. All scripts of this folder are one in the page, in the
// order in which app/front_ends/web/pack.py names them.
'use strict';

/**
 * @typedef {{
 *   FS: {writeFile(path: string, bytes: Uint8Array | string): void, readFile(path: string): Uint8Array<ArrayBuffer>,
 *        mkdirTree(path: string): void},
 *   allocateUTF8(text: string): number,
 *   UTF8ToString(address: number): string,
 *   _free(address: number): void,
 *   ccall(name: string, returns: string | null, types: string[], values: (string | number | boolean)[]): any
 * }} Program
 */

/**
 * What the npm package's server has put into the page; see app/front_ends/node/lib/page.js.
 * @type {{file: string, files: string[], at: string, trace: boolean, language: string, core: string, windows: boolean,
 *         reopens: boolean, kept: Record<string, string>} | null}
 */
const terminal = JSON.parse(document.getElementById('terminal')?.textContent ?? 'null');
document.getElementById('terminal')?.remove();

// The page before any script changes it. Exports put another run into it.
const came = '<!doctype html>\n' + document.documentElement.outerHTML.replace(/( id="trace")[^<]*/, '$1>')
  .replace(/connect-src [^;]*/, (rule) => (terminal ? "connect-src 'none'" : rule));

/** @type {Program} */
let program;

/**
 * Calls a function of app/front_ends/web/main.cc by its name behind web_. Texts may be longer than the stack.
 * @param {string} name
 * @param {'number' | 'string'} answer
 * @param {(string | number | boolean)[]} values
 */
const callWith = (name, answer, values) => {
  checkIdle(name);
  /** @type {number[]} */
  const texts = [];
  const passed = values.map((value) => {
    if (typeof value !== 'string') return value;
    texts.push(program.allocateUTF8(value));
    return texts[texts.length - 1];
  });
  const answered = program.ccall('web_' + name, answer, passed.map((value) => typeof value), passed);
  for (const text of texts) program._free(text);
  return answered;
};

/**
 * @param {string} name
 * @param {...(string | number | boolean)} values
 * @returns {number}
 */
const call = (name, ...values) => callWith(name, 'number', values);

/**
 * The same, of a function that answers with a text.
 * @param {string} name
 * @param {...(string | number | boolean)} values
 * @returns {string}
 */
const ask = (name, ...values) => callWith(name, 'string', values);

/**
 * @param {string} id
 * @returns {HTMLElement}
 */
const element = (id) => {
  const found = document.getElementById(id);
  if (found === null) throw new Error('the page has no #' + id);
  return found;
};
const canvas = /** @type {HTMLCanvasElement} */ (element('window'));
// Where people type: a canvas gets nothing of an input method.
const typed = /** @type {HTMLTextAreaElement} */ (element('typed'));

const wishes = new URLSearchParams(location.search);
const chinese = (wishes.get('lang') ?? (terminal?.language || navigator.language)).startsWith('zh');

/** Pixels of the screen to one of the page. */
const ratio = () => window.devicePixelRatio || 1;

/** @param {string} name */
const prefers = (name) => matchMedia(`(prefers-${name})`).matches;

/**
 * @param {string} selector
 * @param {ParentNode} [within]
 * @returns {HTMLElement[]}
 */
const all = (selector, within = document) => /** @type {HTMLElement[]} */ (Array.from(within.querySelectorAll(selector)));

/**
 * The element that an event is about, or one around it.
 * @param {Event} event
 * @param {string} selector
 * @returns {HTMLElement | null}
 */
const around = (event, selector) => (event.target instanceof Element ? event.target.closest(selector) : null);

/** Whether the window is shown, instead of a page of text. */
const inWindow = () => document.documentElement.classList.contains('window');

/**
 * Shows a sentence for some seconds.
 * @param {string} text
 */
const remark = (text) => {
  if (inWindow()) {
    call('remark', text);
    heard();
    return;
  }
  element('word').textContent = text;
  setTimeout(() => { if (element('word').textContent === text) element('word').textContent = ''; }, 6000);
};
