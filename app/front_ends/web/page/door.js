// The only script within the site's index.html. It sends a learner on to a lesson, and loads the program for all others.

const openDoor = () => {
  const door = /** @type {HTMLScriptElement} */ (document.currentScript), query = new URLSearchParams(location.search);
  /** @param {string} name */
  const stored = (name) => {
    try { return localStorage.getItem('raftarium.' + name) ?? ''; } catch { return ''; }
  };
  const inChinese = (query.get('lang') ?? (stored('language') || navigator.language)).startsWith('zh');
  const bare = location.hash === '' && [...query.keys()].every((name) => name === 'lang' || name === 'learn') && !isEmbedded();
  if (bare && (query.has('learn') || !(stored('settings') || stored('learning')))) {
    const of = standingsIn(stored('learning')), next = nextAmong((door.dataset.lessons ?? '').split(' '), of);
    const step = next !== undefined && of(next).step > 0 ? '#step-' + of(next).step : '';
    location.replace(`${inChinese ? 'zh/' : ''}lessons/${next ?? 'index'}.html${step}`);
    return;
  }
  const script = document.createElement('script');
  script.id = 'program';
  script.src = 'program.js';
  script.onerror = () => {
    /** @type {HTMLElement} */ (document.getElementById('word')).textContent = inChinese
      ? '无法加载 program.js。请把整个 site 文件夹复制到服务器上。' : 'program.js cannot be loaded. Copy the whole folder site to the host.';
  };
  door.replaceWith(script);
};
openDoor();
