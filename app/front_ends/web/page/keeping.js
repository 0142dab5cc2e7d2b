// What the browser keeps: settings for the next start, and the runs of this tab, which are there again after a reload and
// when somebody goes back and forward. A private window may have no storage; then they live as long as the page.

/** @param {'localStorage' | 'sessionStorage'} name */
const storage = (name) => {
  /** @type {Storage | null} */
  let store = null;
  try { store = window[name]; } catch { /* it is switched off */ }
  return {
    /** @param {string} key */
    get(key) { return store?.getItem('raftarium.' + key) ?? ''; },
    /**
     * @param {string} key
     * @param {string} text
     * @returns {boolean} whether it was kept
     */
    set(key, text) {
      try { store?.setItem('raftarium.' + key, text); } catch { return false; }
      return store !== null;
    },
    /** @param {string} key */
    remove(key) { store?.removeItem('raftarium.' + key); },
  };
};
const settings = terminal ? storageOfTerminal(terminal.kept) : storage('localStorage');
// Tabs have one each, but pages that are embedded in the same one share it: every run has a name of its own.
const tab = storage('sessionStorage');
const newName = () => Math.random().toString(36).slice(2);

/** The place of this tab's history that one stands at. */
let place = '';
/** The places that have a kept run, the oldest first. They outlive a reload, as their runs do. */
const places = tab.get('places').split(' ').filter((name) => name !== '');
let work = -1, warned = false, going = false, left = false;

const PROGRESS_HEAD = '{"raftarium":"learning","version":1}\n';

/**
 * Adds a file of progress to what the browser has. The program merges the lines when it reads them.
 * @param {File} file
 * @returns {Promise<boolean>} whether it was such a file
 */
const loadProgress = async (file) => {
  const head = await file.slice(0, PROGRESS_HEAD.length - 1).text();
  if (![PROGRESS_HEAD, PROGRESS_HEAD.replace('1', '2')].includes(head + '\n')) return false;
  const text = (await file.text()).trimEnd();
  // A file that is cut off ends inside a line.
  try { JSON.parse(text.slice(text.lastIndexOf('\n') + 1)); } catch { return false; }
  page.keep('learning', settings.get('learning') + text + '\n');
  return true;
};

/**
 * @param {string} run
 * @returns {boolean} whether it was kept
 */
const tryToKeep = (run) => {
  const name = 'run.' + place;
  let kept = tab.set(name, run);
  // The oldest makes room.
  for (const older of places.filter((other) => other !== place)) {
    if (kept) break;
    tab.remove('run.' + older);
    places.splice(places.indexOf(older), 1);
    kept = tab.set(name, run);
  }
  tab.set('places', places.join(' '));
  return kept;
};

/** @param {string} run */
const keep = (run) => {
  work = call('work');
  if (tryToKeep(run) || warned) return;
  warned = true;
  call('cannot_keep');
  heard();
};
/** The run, lesson or puzzle as it stands. A trace is not kept: the page that brought it opens it again. */
const nowKept = () => ask('kept');

/** @param {string} name */
const standAt = (name) => {
  place = name;
  if (!places.includes(name)) places.push(name);
};

/** Behind each frame: another run may have been begun in it. */
const followRun = () => {
  if (!left) return;
  left = false;
  standAt(newName());
  history.pushState({ place }, '', location.pathname + location.search);
  keep(nowKept());
};

/**
 * Opens what was kept.
 * @param {string} run
 * @returns {string} why not
 */
const openKept = (run) => {
  const [, kind, what] = /^(lesson|puzzle)=([^]*)/.exec(run) ?? [];
  return kind ? ask('open_' + kind, what) : ask('open', run);
};

const goTo = () => {
  keep(nowKept());
  const name = history.state?.place;
  const run = name ? tab.get('run.' + name) : location.hash.slice(1);
  standAt(name ?? newName());
  if (!name) history.replaceState({ place }, '');
  if (!run) return;
  going = true;
  const problem = openKept(run);
  going = false;
  if (problem) call('remark', problem);
  heard();
};

/** @returns {boolean} whether this tab had a run here, which is open again */
const openOwn = () => {
  const name = history.state?.place;
  standAt(name ?? newName());
  history.replaceState({ place }, '');
  const run = name && !terminal?.reopens ? tab.get('run.' + name) : '';
  return run !== '' && openKept(run) === '';
};

/**
 * The lecture and its votes; then the mode, the scenario, the drawing and the story, which may cover the lecture.
 * Each text begins with its place, so that only a reload brings it back.
 */
const TAB_PARTS = [['class', 'class_state', 'restore_class'], ['shown', 'tab_state', 'restore_tab']];

const keepTab = () => {
  for (const [name, state] of TAB_PARTS) {
    // If there is no room, an older state must not come back instead.
    if (!tab.set(name, place + ' ' + ask(state))) tab.remove(name);
  }
};

const restoreTab = () => {
  for (const [name, , restore] of TAB_PARTS) {
    const kept = tab.get(name);
    if (kept.startsWith(place + ' ') && !terminal?.reopens) call(restore, kept.slice(place.length + 1));
  }
};

const watchRuns = () => {
  call('watch');
  addEventListener('popstate', () => whenIdle(goTo));
  addEventListener('pagehide', () => whenIdle(() => { keep(nowKept()); keepTab(); }));
  setInterval(() => whenIdle(() => { if (call('work') !== work) keep(nowKept()); }), 3000);
};
