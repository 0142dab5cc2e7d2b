// Locks folders of databases, since Node.js has no flock(). A lock is an empty temporary file that names the folder and the process.
// It counts only while that process lives, so a run that was killed is in nobody's way.
'use strict';

const fs = require('fs');
const os = require('os');
const path = require('path');

const NAME = /^raftarium-lock-(?<folder>\d+-\d+)-(?<owner>\d+)-\d+-(?<use>reads|writes)$/;
/** @type {Map<number, string>} The name of the lock that each open folder has. */
const held = new Map();

/** @param {string} name */
const place = (name) => path.join(os.tmpdir(), name);

/** @param {string} name */
const remove = (name) => {
  try {
    fs.unlinkSync(place(name));
  } catch {
    // It is gone already, or belongs to another user.
  }
};

const allLocks = () => fs.readdirSync(os.tmpdir()).flatMap((name) => {
  const parts = NAME.exec(name)?.groups;
  return parts ? [{ name, folder: parts.folder, owner: Number(parts.owner), writes: parts.use === 'writes' }] : [];
});

/**
 * A process's number is used again, above all after the computer has restarted.
 * @param {{name: string, owner: number}} lock
 */
const counts = ({ name, owner }) => {
  if (owner === process.pid) return [...held.values()].includes(name);
  try {
    if (fs.statSync(place(name)).mtimeMs < Date.now() - 1000 * os.uptime()) return false;
    return process.kill(owner, 0);
  } catch (problem) {
    return /** @type {NodeJS.ErrnoException} */ (problem).code === 'EPERM';  // another user's process
  }
};

/** @param {number} file */
const unlock = (file) => {
  const name = held.get(file);
  held.delete(file);
  if (name) remove(name);
};

/**
 * Returns false if another lock is in the way. Each run makes its own lock before it looks for others, so two cannot miss each other.
 * @param {number} file an open folder
 * @param {boolean} writes readers can share a folder, and a writer cannot
 */
const lock = (file, writes) => {
  unlock(file);
  const { dev, ino } = fs.fstatSync(file, { bigint: true });
  const folder = `${BigInt.asUintN(64, dev)}-${BigInt.asUintN(64, ino)}`;
  const own = `raftarium-lock-${folder}-${process.pid}-${file}-${writes ? 'writes' : 'reads'}`;
  remove(own);
  fs.writeFileSync(place(own), '', { flag: 'wx' });
  held.set(file, own);
  let free = true;
  for (const other of allLocks()) {
    if (!counts(other)) remove(other.name);
    else if (other.name !== own && other.folder === folder && (writes || other.writes)) free = false;
  }
  if (!free) unlock(file);
  return free;
};

/** The main thread calls it when the process ends. */
const unlockAll = () => {
  try {
    for (const { name, owner } of allLocks()) if (owner === process.pid) remove(name);
  } catch {
    // Without a folder for temporary files, there are no locks.
  }
};

module.exports = { lock, unlock, unlockAll };
