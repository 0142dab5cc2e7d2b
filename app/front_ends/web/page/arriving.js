// What a page knows of its visitor before the program is there. The site's front door needs this, too.

/** @typedef {{step: number, steps: number, finished: boolean, at: number}} Standing */

/**
 * Reads the progress (docs/formats.md). Several lines about one lesson add up.
 * @param {string} learning
 * @returns {(name: string) => Standing}
 */
const standingsIn = (learning) => {
  /** @type {Map<string, Standing>} */
  const found = new Map();
  /** @param {string} name */
  const of = (name) => found.get(name) ?? { step: 0, steps: 0, finished: false, at: 0 };
  for (const text of learning.split('\n')) {
    let line;
    try { line = JSON.parse(text); } catch { continue; }
    const name = line?.puzzle ?? (line?.steps && !line.file ? line.lesson : undefined);
    if (name === undefined) continue;
    const known = of(name);
    found.set(name, { step: Math.max(known.step, line.step ?? 0), steps: line.steps ?? 0,
      finished: known.finished || 'puzzle' in line || line.finished === true, at: Math.max(known.at, line.at ?? 0) });
  }
  return of;
};

/**
 * The first lesson or puzzle that is not finished, from the one that was used last.
 * @param {string[]} names
 * @param {(name: string) => Standing} of
 * @returns {string | undefined}
 */
const nextAmong = (names, of) => {
  const latest = names.reduce((best, name) => (of(name).at >= of(best).at && of(name).at > 0 ? name : best));
  return [...names.slice(names.indexOf(latest)), ...names].find((name) => !of(name).finished);
};

/** Another page of the same host may control this one, and expects the window. */
const isEmbedded = () => {
  try { return parent !== window || opener?.location.origin === location.origin; } catch { return false; }
};
