// Decides what the address asks for, and starts it: the window, the program on a phone, a lesson, a puzzle or a list.

/** The run that the address or an exported page brings. */
const broughtRun = () => (location.hash.includes('r=') ? location.hash : element('run').textContent ?? '');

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
 * @returns {Promise<string>} what did not work
 */
const openFirst = async (trace) => {
  if (openOwn()) return '';
  const run = broughtRun() || trace;
  const lesson = wishes.get('lesson');
  const named = !run && !lesson && Boolean(terminal?.file || terminal?.core);
  const problem = run ? ask('open', run) : lesson ? ask('open_lesson', lesson) : named ? await openFromTerminal() : '';
  // The built-in core in place of the user's own would mislead.
  if (named && problem) {
    document.documentElement.classList.remove('window');
    throw new Error(chinese ? `无法开始运行：\n${problem}\n改正之后，请重新加载本页。` : `The run cannot begin:\n${problem}\nMend that, then reload this page.`);
  }
  const bare = !problem && !isEmbedded() && !wantedRoom() && (terminal !== null || [...wishes.keys()].every((name) => name === 'lang'));
  if (problem || !(run || lesson || named)) call('first_start', bare);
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

const startWindow = async () => {
  const drawing = canvas.getContext('webgl2', { alpha: false, antialias: false, depth: false });
  if (drawing === null) {
    throw new Error(chinese ? 'Raftarium 用 WebGL 2 绘图，而这个浏览器没有提供。\n可能在设置里关掉了；桌面程序不需要它。'
      : 'Raftarium draws with WebGL 2, and this browser offers none.\nIts settings may have switched it off; the desktop program does without.');
  }
  rememberState(drawing);
  // The start page stays while the window loads, unless it would show another run.
  if (broughtRun() || wishes.has('lesson') || isEmbedded() || element('trace').textContent || terminal) element('page').hidden = true;
  await needFiles();
  await fetchFiles(terminal?.files ?? []);
  const language = wishes.get('lang') ?? (terminal?.language || (chinese && !settings.get('settings') ? 'zh' : ''));
  const problem = ask('begin', ratio(), language, wishes.get('theme') ?? '', prefers('reduced-motion: reduce'),
    prefers('color-scheme: light'), /Mac|iPad|iPhone/.test(navigator.platform));
  if (problem) throw new Error(problem);
  const trace = await unpackTrace();
  // A program may be slow to give its first answer. The waiting screen and Esc must work by then.
  document.documentElement.classList.add('window');
  listen();
  const remarks = [await openFirst(trace), wishes.get('panels') ? ask('show_panels', wishes.get('panels') ?? '') : ''];
  if (wantedRoom()) remarks.push(ask('open_room', wantedRoom()));
  restoreTab();
  for (const text of remarks.filter((one) => one !== '').slice(0, 1)) remark(text);
  watchRuns();
  watchContext();
  draw();
  setTimeout(async () => program.FS.writeFile('/usr/share/raftarium/raftarium.html', await wholePage()), 1000);
};

const wantsWindow = () => {
  const phone = innerWidth < 900 || (innerHeight < 480 && matchMedia('(pointer: coarse)').matches);
  return terminal !== null || wantedRoom() !== '' || !phone ||
    wishes.has('window') || wishes.has('panels') || isEmbedded() || element('trace').textContent !== '';
};

/**
 * Lets the program write a page that this file does not hold.
 * @param {string} name
 * @returns {Promise<string>} why not
 */
const turnTo = async (name) => {
  element('page').hidden = true;
  await needFiles();
  const written = JSON.parse(ask('page_written', name, chinese ? 'zh' : 'en'));
  if (written.problem) return written.problem;
  element('page').outerHTML = written.body;
  document.title = written.title;
  document.getElementById(location.hash.slice(1))?.scrollIntoView();
  return '';
};

const start = async () => {
  // findLast came with Chrome 97, the first version that lets a page allow WebAssembly alone.
  if (typeof WebAssembly !== 'object' || typeof DecompressionStream !== 'function' || !('findLast' in Array.prototype)) {
    throw new Error(chinese ? '浏览器版本太旧：Raftarium 需要 Chrome 97、Firefox 113 或 Safari 16.4 以上。'
      : 'This browser is too old for Raftarium: it needs Chrome 97, Firefox 113 or Safari 16.4.');
  }
  if (terminal) await connectToTerminal();
  const inChinese = /** @type {HTMLTemplateElement | null} */ (document.getElementById('chinese'));
  if (chinese && inChinese) element('page').replaceWith(inChinese.content);
  // A lesson's page that was exported with a run in it shows that run.
  const bringsRun = element('run').textContent !== '' && !element('page').classList.contains('start');
  const wished = wishes.get('page') ?? (bringsRun ? 'start' : null);
  if (wished !== null && programFile !== 'raftarium.wasm') {
    location.replace(`${document.documentElement.dataset.root}index.html${location.search}${location.hash}`);
    return;
  }
  const problem = wished === null ? '' : await turnTo(wished);
  if (problem) throw new Error(problem);
  const starts = element('page').classList.contains('start');
  // A phone gets a lesson as a page. The window finds more: playlists, and lessons by a part of their name.
  const usesWindow = starts && (wantsWindow() || (wishes.has('lesson') && await turnTo('lessons/' + wishes.get('lesson')) !== ''));
  document.documentElement.setAttribute('lang', element('page').lang);
  mendLinks(document);
  // The site's front door remembers the language that the reader has chosen.
  for (const link of all('.bar a[lang]')) link.addEventListener('click', () => settings.set('language', link.lang));
  if (usesWindow) await startWindow();
  else if (element('page').classList.contains('list')) await startList();
  else await startLive(element('page').classList.contains('start') ? broughtRun() : '');
  element('loading').hidden = true;
  // The first picture is on the screen when the browser asks for the one behind the next.
  requestAnimationFrame(() => requestAnimationFrame(() => performance.mark('picture')));
  begun();
};

/** @param {Error} problem */
const fail = (problem) => {
  element('loading').hidden = true;
  element('word').textContent = problem.message;
  failed(problem);
};
start().catch(fail);
