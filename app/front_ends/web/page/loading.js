// Loads the program and its files, from inside the page or from the folder beside it.

const isOneFile = document.getElementById('raftarium.wasm') !== null;
// The site's lessons and puzzles load live.wasm, which has no window and writes no other pages.
const programFile = document.documentElement.dataset.program ?? '';

/** @type {Map<string, Response>} What came from the folder beside the page. */
const beside = new Map();

/** @param {string} name a file of the folder beside the page */
const fetchBeside = async (name) => {
  const response = await fetch(document.documentElement.dataset.root + name).catch(() => {
    throw new Error(chinese ? '网络连接中断了。请检查网络，然后重新加载本页。' : 'The connection was lost. Check your network, then reload this page.');
  });
  if (response.ok) return response;
  throw new Error(chinese ? `无法加载 ${name}（HTTP ${response.status}）。请把整个 site 文件夹复制到服务器上。`
    : `${name} cannot be loaded (HTTP ${response.status}). Copy the whole folder site to the host.`);
};

/**
 * A part of the page, or of the folder beside it.
 * @param {string} name
 * @returns {Promise<Response>}
 */
const part = async (name) => {
  const packed = document.getElementById(name);
  if (packed === null) {
    const response = await fetchBeside(name);
    beside.set(name, response.clone());
    return response;
  }
  const text = atob(packed.textContent ?? '');
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; ++i) bytes[i] = text.charCodeAt(i);
  packed.remove();
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
  return new Response(stream, { headers: { 'Content-Type': name.endsWith('.wasm') ? 'application/wasm' : '' } });
};

/**
 * @param {Blob} bytes
 * @returns {Promise<string>}
 */
const base64 = (bytes) => new Promise((done, failed) => {
  const reader = new FileReader();
  reader.onload = () => done(String(reader.result).split(',')[1] ?? '');
  reader.onerror = () => failed(reader.error);
  reader.readAsDataURL(bytes);
});

/**
 * One page that holds everything; exports put another run into it.
 */
const wholePage = async () => {
  if (isOneFile) return came;
  await part('fonts.bin');
  const parts = await Promise.all([...beside].map(async ([name, response]) => {
    const packed = new Response(response.body?.pipeThrough(new CompressionStream('gzip')));
    const script = document.createElement('script');
    script.type = 'application/gzip';
    script.id = name;
    script.textContent = await base64(await packed.blob());
    return script.outerHTML;
  }));
  const [licences, script] = await Promise.all(['licences.txt', 'program.js'].map(async (name) => (await fetchBeside(name)).text()));
  // This script will stand within a page, so it must not hold its own end tag.
  const end = '<\/script>'; // eslint-disable-line no-useless-escape
  const scripts = [`<script type="text/plain" id="licences">${licences}${end}`, ...parts, `<script>${script}${end}`];
  return came.replace("connect-src 'self'", "connect-src 'none'").replace(/script-src 'self' \S+/, 'script-src')
    .replace(/<script id="program".*?script>/, () => scripts.join('\n'));
};

/**
 * Files one after the other: length of the name, name, length, bytes; lengths in four bytes.
 * @param {string} name
 * @returns {Promise<[string, Uint8Array<ArrayBuffer>][]>}
 */
const filesIn = async (name) => {
  const packed = await (await part(name)).arrayBuffer();
  const view = new DataView(packed);
  let at = 0;
  const next = () => {
    const bytes = new Uint8Array(packed, at + 4, view.getUint32(at, true));
    at += 4 + bytes.length;
    return bytes;
  };
  /** @type {[string, Uint8Array<ArrayBuffer>][]} */
  const found = [];
  while (at < packed.byteLength) found.push([new TextDecoder().decode(next()), next()]);
  return found;
};

/** The page shows the system's font until these are there. Their names are FAMILY:WEIGHT. */
const loadFonts = async () => {
  for (const [name, bytes] of await filesIn('fonts.bin')) {
    const [family, weight] = name.split(':');
    /** @type {any} */ (document.fonts).add(await new FontFace(family, bytes, { weight }).load());
  }
};

/** @param {Response} response */
const showProgress = async (response) => {
  const bar = /** @type {HTMLProgressElement} */ (element('loading'));
  bar.max = Number(document.documentElement.dataset.bytes);
  bar.value = 0;
  bar.hidden = false;
  const reader = /** @type {ReadableStream<Uint8Array>} */ (response.body).getReader();
  for (let read = await reader.read(); !read.done; read = await reader.read()) bar.value += read.value.length;
};

/**
 * Browsers compile a program while it loads only if the host names its type, and older hosts do not.
 * @param {Response} response
 * @param {WebAssembly.Imports} imports
 */
const instantiate = async (response, imports) => (response.headers.get('Content-Type') === 'application/wasm'
  ? WebAssembly.instantiateStreaming(response, imports) : WebAssembly.instantiate(await response.arrayBuffer(), imports));

const loadProgram = async () => {
  const response = await part(programFile);
  if (!isOneFile) showProgress(response.clone()).catch(() => {});  // instantiate() reports the same failure
  program = await new Promise((done, failed) => {
    makeProgram({
      canvas,
      page,
      room: roomLine,
      programs: terminal && programs,
      instantiateWasm(imports, instantiated) {
        allowSuspending(imports);
        instantiate(response, imports).then((made) => {
          findFunctionTable(made.instance);
          instantiated(made.instance);
        }).catch(failed);
        return {};
      },
    }).then(done, failed);
  });
};

/** @type {Promise<void> | undefined} */
let programLoaded;
/** @type {Promise<void> | undefined} */
let filesLoaded;

const needProgram = () => {
  if (!programLoaded) programLoaded = loadProgram();
  return programLoaded;
};

/** The lessons and the window's fonts. A page of the site does without them. */
const needFiles = () => {
  if (!filesLoaded) {
    filesLoaded = Promise.all([filesIn('files.bin'), needProgram()]).then(([found]) => {
      for (const [name, bytes] of found) {
        program.FS.mkdirTree(name.slice(0, name.lastIndexOf('/')));
        program.FS.writeFile(name, bytes);
      }
      program.FS.mkdirTree('/files');
    });
  }
  return filesLoaded;
};
