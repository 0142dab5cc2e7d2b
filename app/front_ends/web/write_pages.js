// Prints all pages of the site as JSON, for pack.py: node write_pages.js BUILT FILES
// BUILT is the folder with the compiled program, and FILES a JSON file that maps the paths of lessons and fonts to their bytes in base64.
/* eslint-env node */
'use strict';

const fs = require('fs');
const path = require('path');

const main = async () => {
  const [built, files] = process.argv.slice(2).map((name) => path.resolve(name));
  // The program is built for browsers, and looks for these when it starts.
  Object.assign(global, { document: {}, window: {} });
  const program = await require(path.join(built, 'raftarium_web.js'))({ wasmBinary: fs.readFileSync(path.join(built, 'raftarium_web.wasm')) });
  for (const [name, bytes] of Object.entries(JSON.parse(fs.readFileSync(files, 'utf8')))) {
    program.FS.mkdirTree(path.dirname(name));
    program.FS.writeFile(name, Buffer.from(bytes, 'base64'));
  }
  const pages = [];
  for (const name of program.ccall('web_page_names', 'string').split(' ')) {
    for (const language of ['en', 'zh']) {
      const page = JSON.parse(program.ccall('web_page_written', 'string', ['string', 'string'], [name, language]));
      if (page.problem) throw new Error(`${name} (${language}): ${page.problem}`);
      pages.push({ ...page, language });
    }
  }
  process.stdout.write(JSON.stringify(pages));
};

main().catch((problem) => {
  console.error(problem.message);
  process.exitCode = 1;
});
