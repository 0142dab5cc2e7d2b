#!/usr/bin/env node
// What npm runs of the package.json at the root. The sources need a compiler, so npm cannot install them.
console.error('raftarium: npm cannot install these sources; give it the address of raftarium.tgz from a release instead (see docs/downloads.md).');
process.exit(1);
