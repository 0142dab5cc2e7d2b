// How the user starts Raftarium.
'use strict';

const fs = require('fs');
const path = require('path');

/** The command that hints should name. npx notes beside the package where it came from. */
const ownCommand = () => {
  if (process.env.npm_command !== 'exec') return 'raftarium';
  const note = path.join(__dirname, '../../../package.json');
  try {
    const source = JSON.parse(fs.readFileSync(note, 'utf8')).dependencies.raftarium;
    // npm 12 refuses an address without this option, and npm 10 ignores the option.
    if (/^https?:/.test(source)) return 'npx --allow-remote=root ' + source;
    if (note.includes('_npx') && source.startsWith('file:')) return `npx --package "${path.resolve(note, '..', source.slice(5))}" raftarium`;
  } catch { /* it is installed in another way */ }
  return 'npx raftarium';
};

module.exports = { ownCommand };
