// Which commands a page may start: the one given in the terminal, and those that somebody allows there.
'use strict';

const readline = require('readline');

const MOST_CHARACTERS = 500;  // a longer command could scroll its start out of sight

/**
 * Nothing in the words can move the cursor or hide a part of them.
 * @param {string[]} words
 */
const shown = (words) => words.map((word) => (/^[\w./:=-]+$/.test(word) ? word : JSON.stringify(word))).join(' ')
  .replace(/[\p{C}\p{Zl}\p{Zp}]/gu, (character) => `\\u{${character.codePointAt(0)?.toString(16)}}`);

class Consent {
  /** @param {string[]} given the terminal's command; empty if there is none */
  constructor(given) {
    this.allowed = new Set([JSON.stringify(given)]);
    this.asking = false;
  }

  /**
   * @param {string[]} words
   * @returns {string} why the command may not start now, or ''
   */
  refusal(words) {
    if (this.allowed.has(JSON.stringify(words))) return '';
    if (!process.stdin.isTTY || shown(words).length > MOST_CHARACTERS) return 'start raftarium again, and give it this command with --core';
    if (!this.asking) this.ask(words);
    return 'answer the question in the terminal where raftarium runs, then try again';
  }

  /** @param {string[]} words */
  ask(words) {
    this.asking = true;
    const lines = readline.createInterface({ input: process.stdin, output: process.stdout, terminal: false });
    lines.on('close', () => { this.asking = false; });
    lines.question(`The page wants to start: ${shown(words)}\nAllow that? [y/N] `, (answer) => {
      const yes = /^y(es)?$/i.test(answer.trim());
      if (yes) this.allowed.add(JSON.stringify(words));
      console.log(yes ? 'Allowed. Start it in the page again.' : 'Not allowed.');
      lines.close();
    });
  }
}

module.exports = { Consent };
