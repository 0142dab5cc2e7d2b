// Carries the lecturer's words to a room, for app/addons/room/web/room_line.cc.

const roomLine = {
  /** The status of the last request: -1 while it is on its way, 0 without a connection. */
  status: -1,
  answer: '',
  /** @param {string} base */
  isOurs(base) { return base.startsWith(location.origin + '/'); },
  /**
   * @param {string} base
   * @param {string} key
   * @param {string} word
   * @param {boolean} last
   */
  async send(base, key, word, last) {
    // A reload continues in the room, unless the lecturer has closed it.
    tab.set('room', last ? '' : `${base}#${key}`);
    roomLine.status = -1;
    const stop = new AbortController();
    const timer = setTimeout(() => stop.abort(), word.length > 100000 ? 60000 : 5000);
    let status = 0, answer = '';
    try {
      const response = await fetch(base + 'lecture', { method: 'POST', headers: { Authorization: 'Bearer ' + key }, body: word, signal: stop.signal });
      answer = await response.text();
      status = response.status;
    } catch { /* the program tries again */ }
    clearTimeout(timer);
    if (!last) Object.assign(roomLine, { status, answer });
  },
};

/** The lecturer's address of the room that this tab uses, or ''. The key leaves the address, which a class may see. */
const wantedRoom = () => {
  if (location.hash.startsWith('#room=')) {
    tab.set('room', `${new URL('.', location.href)}#${location.hash.slice('#room='.length)}`);
    history.replaceState(null, '', location.pathname + location.search);
  }
  return tab.get('room');
};
