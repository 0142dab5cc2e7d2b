// The programs that the nodes run. app/addons/own_raft/process/process_js.cc sends these requests, as bytes:
//
//   start\nWORD\0WORD…    reply +NUMBER, or ?WHY if there is no such program
//   ask NUMBER\nLINE      reply +LINE, or . if the program is still thinking
//   wait NUMBER\n         the same, for the line that was asked last
//   end NUMBER\n          reply +
//
// Any reply may be -WHY. A line end follows it, and then what the program has written to standard error.
'use strict';

const { spawn } = require('child_process');

const windows = process.platform === 'win32';
const LOOK_EVERY_MS = 50;
const EXIT_WITHIN_MS = 100;
const MOST_LINE_BYTES = 64 << 20;
const MOST_PRINTED_BYTES = 1 << 20;  // for each call
const MOST_PROGRAMS = 100;
const NEWLINE = Buffer.from('\n');
/** @type {Record<string, string>} The words of the C library, which the desktop program prints. */
const TOLD = {
  ENOENT: 'No such file or directory', EACCES: 'Permission denied', EINVAL: 'Windows starts a .cmd or .bat file only behind cmd /c',
  SIGSEGV: 'Segmentation fault', SIGABRT: 'Aborted', SIGKILL: 'Killed', SIGTERM: 'Terminated', SIGFPE: 'Floating point exception',
  SIGBUS: 'Bus error', SIGILL: 'Illegal instruction',
};

/** @type {Set<import('child_process').ChildProcess>} */
const running = new Set();

/**
 * Ends the programs and all that they have started.
 * @param {import('child_process').ChildProcess[]} children
 * @param {boolean} last whether our own end follows
 */
const kill = (children, last) => {
  if (windows) {
    // The number of a program that has ended may belong to another one by now.
    const alive = children.filter((child) => child.exitCode === null && child.signalCode === null);
    if (alive.length > 0) require('./windows.js').killTrees(alive, last);
    return;
  }
  for (const child of children) {
    try { process.kill(-Number(child.pid), 'SIGKILL'); } catch { /* it is gone */ }
    running.delete(child);
  }
};

class Child {
  /** @param {import('child_process').ChildProcessWithoutNullStreams} spawned */
  constructor(spawned) {
    this.spawned = spawned;
    /** @type {Buffer[]} */
    this.heard = [];
    /** @type {Buffer[]} */
    this.printed = [];
    this.heardBytes = this.printedBytes = 0;
    this.hasLine = false;
    this.ending = '';
    this.onNews = () => {};
    spawned.stdin.on('error', () => {});  // its exit tells more
    spawned.stdout.on('data', (/** @type {Buffer} */ bytes) => this.hear(bytes));
    spawned.stderr.on('data', (/** @type {Buffer} */ bytes) => {
      if (this.printedBytes < MOST_PRINTED_BYTES) this.printed.push(bytes);
      this.printedBytes += bytes.length;
    });
    spawned.stdout.on('end', () => setTimeout(() => this.ended(), EXIT_WITHIN_MS).unref());
    spawned.on('close', () => this.ended());
    if (windows) spawned.on('exit', () => running.delete(spawned));
  }

  /** @param {Buffer} bytes */
  hear(bytes) {
    this.heard.push(bytes);
    this.heardBytes += bytes.length;
    this.hasLine = this.hasLine || bytes.includes(NEWLINE);
    if (this.heardBytes > MOST_LINE_BYTES) this.spawned.stdout.pause();
    if (this.hasNews()) this.onNews();
  }

  ended() {
    const { exitCode, signalCode } = this.spawned;
    if (signalCode !== null) this.ending = `it was ended by a signal (${TOLD[signalCode] ?? signalCode})`;
    else this.ending = exitCode === null ? 'it closed its standard output' : `it ended with exit status ${exitCode}`;
    this.onNews();
  }

  hasNews() { return this.hasLine || this.ending !== '' || this.heardBytes > MOST_LINE_BYTES; }

  /** @param {Buffer} line */
  async ask(line) {
    if (this.heardBytes > 0) return this.reply('-it wrote a line before it was asked');
    this.printedBytes = 0;
    this.spawned.stdin.write(Buffer.concat([line, NEWLINE]));
    return this.wait();
  }

  async wait() {
    if (!this.hasNews()) {
      await new Promise((done) => {
        const timer = setTimeout(done, LOOK_EVERY_MS);
        // What it printed before its answer may be read later in this turn of the event loop.
        this.onNews = () => {
          clearTimeout(timer);
          setImmediate(done);
        };
      });
    }
    if (this.hasLine) return this.takeLine();
    if (this.heardBytes > MOST_LINE_BYTES) return this.reply('-its answer has more than 64 MiB');
    return this.reply(this.ending ? '-' + this.ending : '.');
  }

  takeLine() {
    const whole = Buffer.concat(this.heard.splice(0));
    this.heardBytes = 0;
    this.hasLine = false;
    if (whole.indexOf(NEWLINE) + 1 < whole.length) return this.reply('-it answered one call with more than one line');
    // Windows adds a carriage return to what a program prints, which would change the run's digests.
    const ends = windows && whole[whole.length - 2] === 0x0d ? 2 : 1;
    return this.reply('+', whole.subarray(0, whole.length - ends));
  }

  /**
   * @param {string} head
   * @param {Buffer} line
   */
  reply(head, line = Buffer.alloc(0)) {
    const printed = Buffer.concat(this.printed.splice(0));
    const lines = windows ? Buffer.from(printed.toString('latin1').replaceAll('\r\n', '\n'), 'latin1') : printed;
    return Buffer.concat([Buffer.from(head), line, NEWLINE, lines]);
  }
}

/**
 * @param {Buffer} request
 * @returns {string[] | null} the command, if the request is to start one
 */
const commandIn = (request) => (request.toString('latin1', 0, 6) === 'start\n' ? request.toString('utf8', 6).split('\0') : null);

/** The programs of one command line, or of one page. */
class Children {
  constructor() {
    /** @type {Map<number, Child>} */
    this.byNumber = new Map();
    this.started = 0;
  }

  /**
   * @param {Buffer} request
   * @returns {Promise<Buffer>}
   */
  async answer(request) {
    const words = commandIn(request);
    if (words) return Buffer.from(await this.start(words) + '\n');
    const end = request.indexOf(NEWLINE);
    const [what, number] = request.toString('latin1', 0, Math.min(end, 20)).split(' ');
    const child = this.byNumber.get(Number(number));
    if (child && what === 'ask') return child.ask(request.subarray(end + 1));
    if (child && what === 'wait') return child.wait();
    if (!child || what !== 'end') return Buffer.from('-it does not run\n');
    this.byNumber.delete(Number(number));
    kill([child.spawned], false);
    return Buffer.from('+\n');
  }

  /**
   * @param {string[]} words
   * @returns {Promise<string>}
   */
  start(words) {
    if (this.byNumber.size >= MOST_PROGRAMS) return Promise.resolve(`-${MOST_PROGRAMS} programs run already`);
    return new Promise((done, failed) => {
      const [name, ...rest] = windows ? require('./windows.js').startable(words) : words;
      // In a process group of its own, Ctrl+C reaches only us, and one signal ends all that it starts.
      const spawned = spawn(name, rest, { detached: !windows, windowsHide: true }).on('error', failed);
      if (spawned.pid === undefined) return;
      running.add(spawned);
      this.byNumber.set(++this.started, new Child(spawned));
      done('+' + this.started);
    }).catch((problem) => (problem.code === 'ENOENT' ? '?' : '-') + (TOLD[problem.code] ?? problem.message.split('\n')[0]));
  }

  endAll() {
    kill([...this.byNumber.values()].map((child) => child.spawned), false);
    this.byNumber.clear();
  }

  static endEverything() { kill([...running], true); }
}

module.exports = { Children, commandIn, MOST_LINE_BYTES };
