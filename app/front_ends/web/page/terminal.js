// The way to the terminal in which `npx raftarium` runs. Its server starts the nodes' programs, and keeps the settings.
//
// The program asks and waits, as it does on a desktop. During a frame, the browser suspends it while it waits (WebAssembly's promise
// integration), so the page stays alive. Elsewhere, and in browsers that cannot suspend, a request blocks the page.

const canSuspend = terminal !== null && 'Suspending' in WebAssembly;
const pageName = Math.random().toString(36).slice(2);
const GONE = new TextEncoder().encode('-raftarium has ended in the terminal; start it there again\n');
// These only note an event for the next frame, so they may run while the program is suspended.
const INPUT = ['key', 'character', 'pointer', 'wheel', 'paste', 'scrolls', 'remark', 'copied', 'cannot_copy', 'leave_demo'];

/** @type {WebSocket | undefined} */
let socket;
/** @type {WebAssembly.Table | undefined} */
let functionTable;
/** `suspended` holds from a call's first pause to its end. Between its pauses the program runs, and may call the page. */
let maySuspend = false, suspended = false, paused = false;
/** @type {Promise<unknown>} Ends when the suspended call has returned. */
let resumed = Promise.resolve();
let replied = () => {};

/** @param {string} name */
const checkIdle = (name) => {
  if (paused && !INPUT.includes(name)) throw new Error('Raftarium is waiting for your program; try again');
};

/**
 * Acts now, or as soon as the program is not suspended.
 * @param {() => void} act
 */
const whenIdle = (act) => {
  if (suspended) resumed.then(() => whenIdle(act));
  else act();
};

/**
 * @param {string} route
 * @param {Uint8Array<ArrayBuffer> | string} body
 * @returns {Uint8Array<ArrayBuffer> | null} null if the server is gone or refuses
 */
const askTerminal = (route, body) => {
  const request = new XMLHttpRequest();
  try {
    request.open('POST', `${route}?page=${pageName}`, false);
    request.overrideMimeType('text/plain; charset=x-user-defined');  // the way to get bytes from a request that blocks
    request.send(body);
  } catch { return null; }
  if (request.status !== 200 && !request.responseText.startsWith('-')) return null;
  return Uint8Array.from(request.responseText, (character) => character.charCodeAt(0));
};

/** What app/addons/own_raft/process/process_js.cc calls. */
const programs = {
  windows: terminal?.windows,
  reply: GONE,
  /**
   * @param {Uint8Array<ArrayBuffer>} request
   * @returns {boolean} whether the reply is there
   */
  send(request) {
    if (socket?.readyState !== WebSocket.OPEN) {
      programs.reply = GONE;
    } else if (maySuspend || suspended) {
      socket.send(request);
      return false;
    } else {
      programs.reply = askTerminal('programs', request) ?? GONE;
    }
    return true;
  },
  pause() {
    suspended = paused = true;
    return new Promise((done) => {
      replied = () => {
        paused = false;
        done(undefined);
      };
    });
  },
};

/** The server ends this page's programs when the socket closes. */
const connectToTerminal = () => new Promise((done) => {
  socket = new WebSocket(new URL(`socket?page=${pageName}`, location.href).href.replace('http', 'ws'));
  socket.binaryType = 'arraybuffer';
  socket.onopen = done;
  socket.onmessage = (event) => {
    programs.reply = new Uint8Array(event.data);
    replied();
  };
  socket.onclose = () => {
    programs.reply = GONE;
    replied();
    done(undefined);
  };
});

/**
 * Emscripten gives its imports short names, so the one that waits is found by its text.
 * @param {WebAssembly.Imports} imports
 */
const allowSuspending = (imports) => {
  for (const group of canSuspend ? new Set(Object.values(imports)) : []) {
    for (const [name, value] of Object.entries(group)) {
      if (typeof value === 'function' && String(value).includes('programs.pause(')) group[name] = new WebAssembly.Suspending(value);
    }
  }
};

/** @param {WebAssembly.Instance} instance */
const findFunctionTable = (instance) => {
  functionTable = /** @type {WebAssembly.Table} */ (Object.values(instance.exports).find((one) => one instanceof WebAssembly.Table));
};

/**
 * Calls a function that may wait for the nodes' programs, and hands its result on.
 * @param {'frame' | 'open_from_terminal'} name
 * @param {(string | number | boolean)[]} values
 * @param {(result: number) => void} then
 */
const callPatiently = (name, values, then) => {
  if (!canSuspend) {
    then(call(name, ...values));
    return;
  }
  const entry = WebAssembly.promising(functionTable?.get(call('place_of', name)));
  const passed = values.map((value) => (typeof value === 'string' ? program.allocateUTF8(value) : Number(value)));
  maySuspend = true;
  const result = entry(...passed);
  maySuspend = false;
  const didSuspend = suspended;
  const ended = result.then((value) => {
    if (didSuspend) suspended = false;
    passed.forEach((address, place) => { if (typeof values[place] === 'string') program._free(address); });
    whenIdle(() => then(value));
  });
  if (didSuspend) resumed = ended;
};

/**
 * Each start has another port, and so another storage in the browser. The server keeps settings and progress in files instead.
 * @param {Record<string, string>} kept
 */
const storageOfTerminal = (kept) => {
  const before = { ...kept };
  return {
    /** @param {string} key */
    get(key) { return kept[key] ?? ''; },
    /**
     * @param {string} key
     * @param {string} text
     */
    set(key, text) {
      kept[key] = text;
      const stored = askTerminal('keep', JSON.stringify({ key, before: before[key] ?? '', text })) !== null;
      if (stored) before[key] = text;
      return stored;
    },
  };
};

/**
 * Copies the files that the command line has named into the program's own file system.
 * @param {string[]} paths
 */
const fetchFiles = (paths) => Promise.all(paths.map(async (path, number) => {
  const response = await fetch('file/' + number);
  if (!response.ok) throw new Error(await response.text());
  program.FS.mkdirTree(path.slice(0, path.lastIndexOf('/')));
  program.FS.writeFile(path, new Uint8Array(await response.arrayBuffer()));
}));

/** @returns {Promise<string>} why the file or the core of the command line did not open */
const openFromTerminal = () => new Promise((done) => {
  if (terminal === null) return;
  fitCanvas();
  callPatiently('open_from_terminal', [terminal.file, terminal.at, terminal.trace, terminal.core, canvas.width, canvas.height],
    (address) => done(program.UTF8ToString(address)));
});
