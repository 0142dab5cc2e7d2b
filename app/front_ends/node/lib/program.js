// The thread in which the command line runs, as emscripten has compiled it.
'use strict';

const fs = require('fs');
const os = require('os');
const path = require('path');
const tty = require('tty');
const vm = require('vm');
const { receiveMessageOnPort, workerData } = require('worker_threads');
const { files, mendStreams, posixPath, realPath } = require('./files.js');
const { lock, unlock } = require('./folder_locks.js');
const { ownCommand } = require('./own_command.js');
const { BELL, HOLDING, SIGNAL } = require('./slots.js');

/** @type {{words: string[], shared: Int32Array, port: import('worker_threads').MessagePort}} */
const { words, shared, port } = workerData;

/**
 * Sleeps until the main thread replies.
 * @param {object} message
 */
const askMain = (message) => {
  Atomics.store(shared, BELL, 0);
  port.postMessage(message);
  while (Atomics.load(shared, BELL) === 0) Atomics.wait(shared, BELL, 0);
  return receiveMessageOnPort(port)?.message;
};

/** What app/addons/own_raft/process/process_js.cc calls. */
const programs = {
  windows: process.platform === 'win32',
  reply: new Uint8Array(),
  /** @param {Uint8Array} request */
  send(request) {
    programs.reply = askMain(request);
    return true;
  },
};

/** @type {any} */
let program;
/** @type {object | undefined} What the page is to show. */
let shown;

/** What system.cc and window.cc call. */
const system = {
  /** @param {boolean} hold */
  holdSignals(hold) {
    Atomics.add(shared, HOLDING, hold ? 1 : -1);
    if (Atomics.load(shared, HOLDING) === 0 && system.signalCame()) askMain({ signal: Atomics.load(shared, SIGNAL) });
  },
  signalCame: () => Atomics.load(shared, SIGNAL) !== 0,
  forgetSignal: () => Atomics.store(shared, SIGNAL, 0),
  become: (/** @type {string} */ json) => askMain({ become: JSON.parse(json) }),
  /** @param {string} json */
  openWindow(json) {
    const wish = JSON.parse(json);
    // `view` puts several traces into a temporary file, which is gone when the page asks for it.
    shown = { ...wish, bytes: wish.trace ? fs.readFileSync(realPath(wish.file)) : undefined };
  },
  /** @param {number} file */
  sync(file) {
    const { nfd } = program.FS.streams[file];
    try {
      fs.fsyncSync(nfd);
    } catch {
      return fs.fstatSync(nfd).isDirectory();  // Windows cannot do it for a folder
    }
    return true;
  },
  /**
   * Only folders are locked. Returns 1 if it is done, 0 if another lock is in the way, and -1 after an error.
   * @param {number} file
   * @param {boolean} reads
   * @param {boolean} writes
   */
  lock(file, reads, writes) {
    const { nfd } = program.FS.streams[file];
    try {
      if ((reads || writes) && fs.fstatSync(nfd).isDirectory()) return Number(lock(nfd, writes));
      unlock(nfd);
      return 1;
    } catch {
      return -1;
    }
  },
};

/** Emscripten writes one byte for each character of a variable, so the values are spelt in UTF-8. */
const environment = () => Object.fromEntries(Object.entries({
  HOME: posixPath(os.homedir()),
  TMPDIR: posixPath(os.tmpdir()),
  XDG_STATE_HOME: posixPath(process.env.XDG_STATE_HOME ?? ''),
  XDG_DATA_HOME: posixPath(path.join(__dirname, '../share')),  // it has the fonts
  RAFTARIUM_PROGRAM: posixPath(path.join(__dirname, 'raftarium.js')),
  RAFTARIUM_COMMAND: ownCommand(),
}).map(([name, value]) => [name, Buffer.from(value).toString('latin1')]));

/** Loads emscripten's script with our view of the files and of the process. */
const loadEngine = () => {
  const script = path.join(__dirname, 'raftarium_node.js');
  const load = vm.compileFunction(fs.readFileSync(script, 'utf8') + '\nreturn makeProgram;', ['require', '__dirname', '__filename', 'process'],
    { filename: script });
  const seen = Object.create(process, { cwd: { value: () => posixPath(process.cwd()) }, binding: { value: () => ({ fs: fs.constants }) } });
  return load((/** @type {string} */ name) => (name === 'fs' ? files : require(name)), __dirname, script, seen);
};

const run = async () => {
  let status = 0;
  program = await loadEngine()({
    programs,
    system,
    preRun: (/** @type {any} */ module) => Object.assign(module.ENV, environment()),
    printErr: (/** @type {string} */ text) => files.writeSync(2, Buffer.from(text + '\n')),
    quit: (/** @type {number} */ code, /** @type {Error} */ why) => {
      status = code;
      throw why;
    },
    /**
     * @param {WebAssembly.Imports} imports
     * @param {(instance: WebAssembly.Instance) => void} done
     */
    instantiateWasm(imports, done) {
      done(new WebAssembly.Instance(new WebAssembly.Module(fs.readFileSync(path.join(__dirname, 'raftarium_node.wasm'))), imports));
      return {};
    },
  });
  mendStreams(program.FS, tty.isatty);
  try {
    program.callMain(words);
  } catch (problem) {
    if (/** @type {Error} */ (problem).name !== 'ExitStatus') throw problem;
  }
  port.postMessage({ status, window: shown });
};
run();
