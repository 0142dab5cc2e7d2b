#!/usr/bin/env node
// The command of the npm package. The program runs in a thread of its own and never returns to the event loop, so this thread hears
// signals and talks to other programs for it.
'use strict';

if (Number(process.versions.node.split('.')[0]) < 18) {
  console.error(`raftarium: this is Node.js ${process.versions.node}; install version 26 or newer`);
  process.exit(2);
}

const { spawn } = require('child_process');
const os = require('os');
const path = require('path');
const { MessageChannel, Worker } = require('worker_threads');
const { Children } = require('./children.js');
const { unlockAll } = require('./folder_locks.js');
const { BELL, HOLDING, SIGNAL, SLOTS } = require('./slots.js');

const shared = new Int32Array(new SharedArrayBuffer(4 * SLOTS));
const { port1: toProgram, port2: programsEnd } = new MessageChannel();
const children = new Children();
/** @type {NodeJS.Signals[]} */
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'];

/**
 * Ends as the signal would have ended us, so that the shell sees it.
 * @param {number} number
 */
const endBySignal = (number) => {
  Children.endEverything();
  unlockAll();
  for (const signal of SIGNALS) process.removeAllListeners(signal);
  if (process.platform === 'win32') process.exit(128 + number);
  process.kill(process.pid, number);
};

/** @param {NodeJS.Signals} signal */
let onSignal = (signal) => {
  Atomics.store(shared, SIGNAL, os.constants.signals[signal]);
  if (Atomics.load(shared, HOLDING) === 0) endBySignal(os.constants.signals[signal]);
};
for (const signal of SIGNALS) process.on(signal, () => onSignal(signal));
process.on('exit', () => Children.endEverything());
process.on('exit', unlockAll);

/** @param {Uint8Array | boolean} reply */
const wake = (reply) => {
  toProgram.postMessage(reply);
  Atomics.store(shared, BELL, 1);
  Atomics.notify(shared, BELL);
};

/**
 * Node.js cannot replace its process, so it waits for the other program. The program's thread wakes only if that does not start.
 * @param {{words: string[], name: string, value: string}} wish
 */
const become = ({ words, name, value }) => {
  const other = spawn(words[0], words.slice(1), { stdio: 'inherit', env: { ...process.env, [name]: value } });
  other.on('spawn', () => { onSignal = (signal) => { if (process.platform !== 'win32') other.kill(signal); }; });
  other.on('error', (/** @type {NodeJS.ErrnoException} */ problem) => wake(problem.code !== 'ENOENT'));
  other.on('exit', (code, signal) => (signal ? endBySignal(os.constants.signals[signal]) : process.exit(code ?? 1)));
};

toProgram.on('message', (message) => {
  if (message instanceof Uint8Array) children.answer(Buffer.from(message.buffer)).then((reply) => wake(new Uint8Array(reply)));
  else if (message.become) become(message.become);
  else if (message.signal) endBySignal(message.signal);
  else if (message.window && message.status === 0) require('./server.js').serve(message.window);
  else process.exit(message.status);
});

const words = process.argv.slice(2);
new Worker(path.join(__dirname, 'program.js'), {
  workerData: { words: process.platform === 'win32' ? require('./windows.js').withSlashes(words) : words, shared, port: programsEnd },
  transferList: [programsEnd],
  resourceLimits: { stackSizeMb: 16 },
  // Without these, Node.js would make the terminal's streams non-blocking. The program writes to them itself.
  stdout: true,
  stderr: true,
}).on('error', (/** @type {Error} */ problem) => {
  console.error(`raftarium: the program has failed, which is a bug; please report it with this text:\n${problem.stack}`);
  process.exit(70);
});
