// The page that the server hands out: the browser edition, with what the command line has asked for and what the user has stored.
'use strict';

const fs = require('fs');
const path = require('path');
const { posixPath, realPath } = require('./files.js');

/**
 * What window.cc has made of the command line. Its paths are the program's: absolute, with slashes.
 * @typedef {{file: string, link: string, files: string[], at: string, trace: boolean, language: string, core: string, words: string[],
 *            progress: string, bytes?: Uint8Array}} Wish
 */

const SHARE = path.join(__dirname, '../share/raftarium');
const RUN = '<script type="text/plain" id="run">';

/**
 * The page has the lessons and puzzles of the package already. It gets other files in a folder of their own.
 * @param {string} file
 */
const inPage = (file) => {
  const ours = ['lessons/', 'puzzles/'].some((folder) => file.startsWith(`${posixPath(SHARE)}/${folder}`));
  return ours ? '/usr/share/raftarium' + file.slice(posixPath(SHARE).length) : '/files/here' + file;
};

/** @param {string} file */
const textOf = (file) => (fs.existsSync(file) ? fs.readFileSync(file, 'utf8') : '');

class Page {
  /** @param {Wish} wish */
  constructor(wish) {
    this.wish = wish;
    this.files = wish.files.filter((file) => inPage(file).startsWith('/files/'));
    const progress = realPath(wish.progress);
    // The progress is the desktop program's file, so `raftarium lesson hand-in` finds it.
    this.stores = new Map(progress === '' ? [] : [
      ['learning', progress],
      ['learning.damaged', path.join(progress, '../learning.damaged-in-page.jsonl')],
      ['settings', path.join(progress, '../page-settings.txt')],
      ['scenario', path.join(progress, '../page-unsaved.scenario')],
    ]);
  }

  html() {
    const { file, files, link, at, trace, language, core } = this.wish;
    const told = JSON.stringify({
      file: files.includes(file) ? inPage(file) : file,
      files: this.files.map(inPage),
      // A reload keeps a run. But it reads a lesson again, which its author may have changed.
      reopens: this.files.includes(file) && /\.(md|raftlesson|playlist)$/i.test(file),
      at, trace, language, core,
      windows: process.platform === 'win32',
      kept: Object.fromEntries([...this.stores].map(([key, stored]) => [key, textOf(stored)])),
    }).replaceAll('<', '\\u003c');
    return fs.readFileSync(path.join(SHARE, 'raftarium.html'), 'utf8').replace("connect-src 'none'", "connect-src 'self'")
      .replace(RUN, () => `<script type="application/json" id="terminal">${told}</script>${RUN}${link.replaceAll('<', '%3C')}`);
  }

  /**
   * @param {string} route
   * @returns {Uint8Array | undefined} the file of the command line that the page knows by this route
   */
  fileAt(route) {
    const file = this.files.find((_, number) => route === 'file/' + number);
    return file === undefined ? undefined : this.wish.bytes ?? fs.readFileSync(realPath(file));
  }

  /**
   * Stores settings or progress. `before` is what the page believes to be stored.
   * @param {{key: unknown, before: unknown, text: unknown}} change
   * @returns {boolean} whether a page may store that
   */
  keep({ key, before, text }) {
    const file = this.stores.get(String(key));
    if (file === undefined || typeof text !== 'string') return false;
    const now = textOf(file);
    // Another window has added to the progress. The program merges the two parts when it reads them.
    const whole = key === 'learning' && now !== before && now !== '' && text !== '' ? `${now.trimEnd()}\n${text}` : text;
    if (whole === '') {
      fs.rmSync(file, { force: true });
      return true;
    }
    fs.mkdirSync(path.dirname(file), { recursive: true, mode: 0o700 });
    const next = `${file}.tmp${process.pid}`;
    const written = fs.openSync(next, 'w', 0o600);
    try {
      fs.writeFileSync(written, whole);
      fs.fsyncSync(written);
    } finally {
      fs.closeSync(written);
    }
    fs.renameSync(next, file);
    return true;
  }
}

module.exports = { Page };
