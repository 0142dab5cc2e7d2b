// Draws when something may have changed, and tells those who do not see it.

let due = 0, waiting = 0, before = performance.now(), contextLost = false;
/** Whether a frame was due while the program was suspended. */
let missed = false;

const fitCanvas = () => {
  const wide = Math.round(canvas.clientWidth * ratio()), high = Math.round(canvas.clientHeight * ratio());
  if (canvas.width !== wide || canvas.height !== high) { canvas.width = wide; canvas.height = high; }
};

/** @param {number} rest */
const afterFrame = (rest) => {
  wake(missed ? 0 : rest);
  missed = false;
  followRun();
  tell();
};

const draw = () => {
  cancelAnimationFrame(due);
  due = 0;
  missed = suspended;
  if (contextLost || suspended) return;
  const now = performance.now();
  fitCanvas();
  const seconds = (now - before) / 1000;
  before = now;
  if (canvas.width > 0 && canvas.height > 0) callPatiently('frame', [seconds, canvas.width, canvas.height, ratio()], afterFrame);
  else afterFrame(-1);
};

/**
 * Draws after so many milliseconds; below 0: when something happens.
 * @param {number} rest
 */
const wake = (rest) => {
  if (rest < 0 || due !== 0) return;
  clearTimeout(waiting);
  if (rest === 0) due = requestAnimationFrame(draw);
  else waiting = setTimeout(() => wake(0), rest);
};
const heard = () => wake(0);

let told = 0, telling = 0;

/**
 * @param {string} id
 * @param {string[]} lines
 */
const list = (id, lines) => {
  element(id).replaceChildren(...lines.map((line) => {
    const item = document.createElement('li');
    item.textContent = line;
    return item;
  }));
};

/** Somebody who listens hears at most once a second what has happened, and always the last of it. */
const tell = () => {
  clearTimeout(telling);
  const wait = told + 1000 - performance.now();
  if (wait > 0) { telling = setTimeout(() => whenIdle(tell), wait); return; }
  told = performance.now();
  const description = JSON.parse(ask('description'));
  patch('step', description.step ?? '');
  if (element('now').textContent === description.now) return;
  element('now').textContent = description.now;
  list('events', description.events);
  list('nodes', description.nodes);
  list('logs', description.logs ?? []);
};

/** A browser may take the WebGL context away, for example from a tab in the background. */
const watchContext = () => {
  canvas.addEventListener('webglcontextlost', (event) => {
    event.preventDefault();  // asks for a new one
    contextLost = true;
  });
  canvas.addEventListener('webglcontextrestored', () => whenIdle(() => {
    contextLost = false;
    call('context_restored');
    heard();
  }));
};
