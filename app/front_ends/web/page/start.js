// Unpacks the program, starts it, and shows what the address asks for.

/** @type {Map<string, Response>} What came from the folder beside the page. */
const beside = new Map();

/**
 * A part of the page, or of the folder beside it.
 * @param {string} name
 * @returns {Promise<Response>}
 */
const part = async (name) => {
  const packed = document.getElementById(name);
  if (packed === null) {
    const response = await fetch(name);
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
 * @param {string} came the page before anything in it changed
 */
const wholePage = async (came) => {
  if (beside.size === 0) return came;
  const parts = await Promise.all([...beside].map(async ([name, response]) => {
    const packed = new Response(response.body?.pipeThrough(new CompressionStream('gzip')));
    const script = document.createElement('script');
    script.type = 'application/gzip';
    script.id = name;
    script.textContent = await base64(await packed.blob());
    return script.outerHTML;
  }));
  return came.replace("connect-src 'self'", "connect-src 'none'").replace('<script>', () => parts.join('\n') + '<script>');
};

/**
 * Files one after the other: length of the name, name, length, bytes; lengths in four bytes.
 * @param {ArrayBuffer} all
 */
const unpackFiles = (all) => {
  const view = new DataView(all);
  for (let at = 0; at < all.byteLength;) {
    const name = new TextDecoder().decode(new Uint8Array(all, at + 4, view.getUint32(at, true)));
    at += 4 + view.getUint32(at, true);
    const bytes = new Uint8Array(all, at + 4, view.getUint32(at, true));
    at += 4 + bytes.length;
    program.FS.mkdirTree(name.slice(0, name.lastIndexOf('/')));
    program.FS.writeFile(name, bytes);
  }
};

/**
 * Unpacks the trace that lab.go has put into the page.
 * @returns {Promise<string>} the path of its file, or '' if there is none
 */
const unpackTrace = async () => {
  const packed = element('trace');
  if (!packed.textContent) return '';
  const path = `/files/${(packed.dataset.name ?? 'run').replace(/[^\w-]/g, '_')}.jsonl`;
  program.FS.writeFile(path, new Uint8Array(await (await part('trace')).arrayBuffer()));
  return path;
};

/**
 * This tab's own run, that of the address, one that the page brings, a lesson, or the first start.
 * @param {string} trace
 * @returns {string} what did not work
 */
const openFirst = (trace) => {
  if (openOwn()) return '';
  const run = location.hash.includes('r=') ? location.hash : element('run').textContent || trace;
  const lesson = wishes.get('lesson');
  const problem = run ? ask('open', run) : lesson ? ask('open_lesson', lesson) : '';
  if (problem || !(run || lesson)) call('first_start');
  return problem;
};

/**
 * ImGui asks for all of the state in each frame, to put it back behind its own, and each answer waits for the graphics card.
 * Nobody else draws here, so the first answers stay true.
 * @param {WebGL2RenderingContext} drawing
 */
const rememberState = (drawing) => {
  /** @type {Map<number, any>} */
  const known = new Map();
  const asked = drawing.getParameter.bind(drawing);
  drawing.getParameter = (/** @type {number} */ name) => {
    if (!known.has(name)) known.set(name, asked(name));
    return known.get(name);
  };
};

/** @param {string} name */
const prefers = (name) => matchMedia(`(prefers-${name})`).matches;

const start = async () => {
  if (typeof WebAssembly !== 'object' || typeof DecompressionStream !== 'function') {
    throw new Error(chinese ? '浏览器版本太旧：Raftarium 需要 Chrome 80、Firefox 113 或 Safari 16.4 以上。'
      : 'This browser is too old for Raftarium: it needs Chrome 80, Firefox 113 or Safari 16.4.');
  }
  const drawing = canvas.getContext('webgl2', { alpha: false, antialias: false, depth: false });
  if (drawing === null) {
    throw new Error(chinese ? 'Raftarium 用 WebGL 2 绘图，而这个浏览器没有提供。\n可能在设置里关掉了；桌面程序不需要它。'
      : 'Raftarium draws with WebGL 2, and this browser offers none.\nIts settings may have switched it off; the desktop program does without.');
  }
  rememberState(drawing);
  const came = '<!doctype html>\n' + document.documentElement.outerHTML.replace(/( id="trace")[^<]*/, '$1>');
  const data = part('files.bin').then((response) => response.arrayBuffer());
  program = await makeProgram({
    canvas,
    page,
    instantiateWasm(imports, done) {
      part('raftarium.wasm')
        .then((response) => WebAssembly.instantiateStreaming(response, imports))
        .then((made) => done(made.instance))
        .catch(fail);
      return {};
    },
  });
  unpackFiles(await data);
  program.FS.mkdirTree('/files');
  const language = wishes.get('lang') ?? (chinese && !settings.get('settings') ? 'zh' : '');
  const problem = ask('begin', ratio(), language, wishes.get('theme') ?? '', prefers('reduced-motion: reduce'),
    prefers('color-scheme: light'));
  if (problem) throw new Error(problem);
  const remarks = [openFirst(await unpackTrace()), wishes.get('panels') ? ask('show_panels', wishes.get('panels') ?? '') : ''];
  const remark = remarks.find((text) => text !== '');
  if (remark) call('remark', remark);
  listen();
  watchRuns();
  draw();
  // The first picture is on the screen when the browser asks for the one behind the next.
  requestAnimationFrame(() => requestAnimationFrame(() => performance.mark('picture')));
  element('word').textContent = '';
  setTimeout(async () => program.FS.writeFile('/usr/share/raftarium/raftarium.html', await wholePage(came)), 1000);
  begun();
};

/** @param {Error} problem */
const fail = (problem) => {
  element('word').textContent = problem.message;
  failed(problem);
};
start().catch(fail);
