// The files of this computer, as a POSIX program expects them. Emscripten gets `files` in place of Node's fs.
'use strict';

const fs = require('fs');
const { unlock } = require('./folder_locks.js');

const windows = process.platform === 'win32';
const STDIN = '/dev/stdin';
const BROKEN_PIPE = 141;  // what a shell reports of SIGPIPE

/**
 * On Windows, C:\Raft becomes /C:/Raft, which the program takes for absolute. Emscripten would take the first two signs of
 * \\server\share for one, so that becomes /UNC:/server/share.
 * @param {string} path
 */
const posixPath = (path) => (windows ? path.replaceAll('\\', '/').replace(/^[A-Za-z]:/, '/$&').replace(/^\/\/(?=[^/])/, '/UNC:/') : path);

/**
 * The way back. The program takes a typed D:/run.scenario for relative and may put its folder before it, so the last drive counts.
 * @param {string} path
 */
const realPath = (path) => {
  if (!windows) return path;
  // Only the share exists, but the program also looks at the folders above it.
  if (/^\/UNC:(\/[^/]*)?$/.test(path)) return __dirname;
  return path.replace(/^.*\/(?=[A-Za-z]:(\/|$))/, '').replace(/^[A-Za-z]:$/, '$&/').replace(/^\/UNC:/, '/');
};

/** @type {Record<string, any>} */
const files = { ...fs };
for (const name of ['lstatSync', 'statSync', 'openSync', 'mkdirSync', 'writeFileSync', 'readdirSync', 'unlinkSync', 'rmdirSync',
  'readlinkSync', 'chmodSync', 'chownSync', 'truncateSync', 'utimesSync']) {
  const call = files[name];
  files[name] = (/** @type {string} */ path, /** @type {unknown[]} */ ...rest) => {
    // Windows has no such file, and elsewhere a socket cannot be opened by that name.
    if (path === STDIN) return name === 'openSync' ? 0 : fs.fstatSync(0);
    return call(realPath(path), ...rest);
  };
}
files.renameSync = (/** @type {string} */ from, /** @type {string} */ to) => fs.renameSync(realPath(from), realPath(to));
files.closeSync = (/** @type {number} */ file) => {
  unlock(file);
  if (file > 2) fs.closeSync(file);
};

const never = new Int32Array(new SharedArrayBuffer(4));

/**
 * Makes a read or a write work on a pipe, too: that has no positions, and may not be ready.
 * @param {(file: number, bytes: Buffer, offset: number, length: number, position: number | null) => number} transfer
 * @param {() => number} atEnd what to do when the other end is closed
 */
const patient = (transfer, atEnd) => (/** @type {number} */ file, /** @type {Buffer} */ bytes, offset = 0, length = bytes.length,
  /** @type {number | null} */ position = null) => {
  for (;;) {
    try {
      return transfer(file, bytes, offset, length, position);
    } catch (problem) {
      const { code } = /** @type {NodeJS.ErrnoException} */ (problem);
      if (code === 'EOF' || code === 'EPIPE') return atEnd();
      if (code === 'ESPIPE' && position !== null) position = null;
      else if (code === 'EAGAIN') Atomics.wait(never, 0, 0, 2);
      else throw problem;
    }
  }
};
files.readSync = patient(fs.readSync, () => 0);
files.writeSync = patient(fs.writeSync, () => {
  require('worker_threads').workerData.port.postMessage({ status: BROKEN_PIPE });
  for (;;) Atomics.wait(never, 0, 0);
});

/**
 * Corrects what emscripten believes of open files.
 * @param {any} system its object FS
 * @param {(file: number) => boolean} isTerminal
 */
const mendStreams = (system, isTerminal) => {
  for (const file of [0, 1, 2]) system.streams[file].tty = isTerminal(file);
  // It finds an open file by its path, also to copy a descriptor.
  system.streams[0].path = STDIN;
  const { rename } = system;
  system.rename = (/** @type {string} */ from, /** @type {string} */ to) => {
    rename(from, to);
    for (const stream of system.streams) if (stream?.path === from) stream.path = to;
  };
};

module.exports = { files, mendStreams, posixPath, realPath };
