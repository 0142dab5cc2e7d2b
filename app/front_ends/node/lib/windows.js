// What differs on Windows: paths, the name of Python, and how a program ends with its children.
'use strict';

const { spawn, spawnSync } = require('child_process');
const fs = require('fs');
const path = require('path');
const { posixPath } = require('./files.js');

/** @param {string} name */
const isFile = (name) => fs.existsSync(name) && fs.statSync(name).isFile();

/**
 * The program splits paths at slashes only. A word counts as a path if its folder exists. The command of a core stays as it is.
 * @param {string[]} words
 */
const withSlashes = (words) => words.map((word, place) => {
  const [, option = '', value] = /^(--[\w-]+=)?([^]*)$/.exec(word) ?? [];
  const before = option.slice(0, -1) || words[place - 1];
  if (words[0] === 'lab' || words[0] === 'core' && before === 'check' || before === '--core' || before === '--say') return word;
  if (/^[\\/]{2}[^\\/]+[\\/]/.test(value)) return option + posixPath(value);
  const isPath = /^[A-Za-z]:\\/.test(value) || fs.existsSync(path.dirname(value));
  return isPath ? option + value.replaceAll('\\', '/') : word;
});

/**
 * PowerShell drops the quotes inside "python "C:\My Raft\raft.py"", so words that make the path of a file become one again.
 * @param {string[]} words
 * @returns {string[]}
 */
const withWholePaths = (words) => {
  if (words.length === 0) return [];
  let count = isFile(words[0]) ? 1 : words.length;
  while (count > 1 && !isFile(words.slice(0, count).join(' '))) --count;
  return [words.slice(0, count).join(' '), ...withWholePaths(words.slice(count))];
};

/** @type {string[] | undefined} */
let python;

/** Windows may have a python3 that only opens its shop, so each name is tried. */
const findPython = () => [['python3'], ['python'], ['py', '-3']].find(([name, ...options]) => spawnSync(name,
  [...options, '-c', 'import sys; sys.exit(sys.version_info[0] != 3)'], { stdio: 'ignore', windowsHide: true }).status === 0) ?? ['python3'];

/**
 * The words that Windows can start.
 * @param {string[]} words
 */
const startable = (words) => {
  const [name, ...rest] = withWholePaths(words);
  if (name !== 'python3') return [name, ...rest];
  if (!python) python = findPython();
  return [...python, ...rest];
};

/**
 * @param {import('child_process').ChildProcess[]} children
 * @param {boolean} waits
 */
const killTrees = (children, waits) => {
  const words = ['/T', '/F', ...children.flatMap((child) => ['/PID', String(child.pid)])];
  const killRest = () => children.forEach((child) => child.kill());
  if (waits) {
    spawnSync('taskkill', words, { stdio: 'ignore', windowsHide: true });
    killRest();
  } else {
    spawn('taskkill', words, { stdio: 'ignore', windowsHide: true }).on('error', killRest).on('exit', killRest);
  }
};

module.exports = { killTrees, startable, withSlashes };
