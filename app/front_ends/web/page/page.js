// What C++ asks of the page (app/front_ends/web/browser.h).

const picker = /** @type {HTMLInputElement} */ (element('file'));

let warnedOfProgress = false;

/**
 * @param {BlobPart} content
 * @param {string} name
 */
const download = (content, name) => {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([content]));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60000);
};

/**
 * Safari allows this only while it handles the user's event.
 * @param {string} text
 * @param {() => void} copied
 */
const copy = (text, copied) => {
  // Pages without HTTPS have no navigator.clipboard.
  const byEvent = () => {
    /** @param {ClipboardEvent} event */
    const fill = (event) => { event.clipboardData?.setData('text/plain', text); event.preventDefault(); };
    document.addEventListener('copy', fill);
    const done = document.execCommand('copy');
    document.removeEventListener('copy', fill);
    return done;
  };
  const written = navigator.clipboard ? navigator.clipboard.writeText(text).then(() => true, byEvent) : Promise.resolve(byEvent());
  written.then((done) => (done ? copied() : remark(ask('cannot_copy'))));
};

const measuring = document.createElement('canvas');

const page = {
  pickFile() { picker.value = ''; picker.click(); },
  /** @param {string} path */
  download(path) { download(program.FS.readFile(path), path.slice(path.lastIndexOf('/') + 1)); },
  downloadProgress() { download(settings.get('learning') || PROGRESS_HEAD, 'raftarium-progress.jsonl'); },
  /** @param {boolean} inChinese */
  goToLessons(inChinese) {
    location.assign(isOneFile ? `?page=lessons/index&lang=${inChinese ? 'zh' : 'en'}` : `${inChinese ? 'zh/' : ''}lessons/index.html`);
  },
  /** @param {string} text */
  copy(text) { copy(text, () => { call('copied'); heard(); }); },
  /**
   * @param {string} path
   * @param {string} copied
   * @param {string} downloaded
   */
  async copyPicture(path, copied, downloaded) {
    // Safari needs the clipboard to be written at once, so it gets a promise of the picture.
    const png = pngOfSlide(new TextDecoder().decode(program.FS.readFile(path)));
    try {
      await navigator.clipboard.write([new window.ClipboardItem({ 'image/png': png })]);
      whenIdle(() => remark(copied));
    } catch (refusal) {
      download(await png, 'slide.png');
      whenIdle(() => remark(downloaded));
    }
  },
  /**
   * @param {string} text
   * @param {boolean} mono
   * @param {number} weight
   */
  textWidth(text, mono, weight) {
    const pen = /** @type {CanvasRenderingContext2D} */ (measuring.getContext('2d'));
    pen.font = `${weight} 100px ${mono ? '"JetBrains Mono", monospace' : 'Inter, system-ui, sans-serif'}`;
    return pen.measureText(text).width / 100;
  },
  /** @param {string} name */
  setCursor(name) { canvas.style.cursor = name; },
  /**
   * @param {string} name
   * @param {string} text
   */
  keep(name, text) {
    if (settings.set(name, text) || name !== 'learning' || warnedOfProgress) return;
    warnedOfProgress = true;
    needProgram().then(() => whenIdle(() => remark(ask('cannot_keep_progress'))));
  },
  /** @param {string} name */
  kept(name) { return settings.get(name); },
  address() { return location.href.split('#')[0]; },
  /** The address that other people can open, or ''. */
  sharedAddress() { return location.protocol.startsWith('http') && !terminal ? page.address() : ''; },
  host() { return document.documentElement.dataset.host ?? ''; },
  /**
   * The address of the page with the desktop program, or ''. A single file has no site around it.
   * @returns {string}
   */
  downloads() {
    const site = isOneFile ? page.host() : location.href;
    return site && new URL('downloads/index.html', site).href;
  },
  /** @param {string} link */
  openTab(link) { window.open(link, '_blank', 'noopener'); },
  /** @param {string} run */
  canKeep(run) { return tryToKeep(run); },
  /**
   * Another run takes the place of this one.
   * @param {string} run
   */
  leave(run) {
    if (going) return;
    keep(run);
    left = true;
  },
  /** @param {boolean} whole */
  fillScreen(whole) {
    if (whole === Boolean(document.fullscreenElement)) return;
    if (whole) document.documentElement.requestFullscreen?.().catch(() => {});
    else document.exitFullscreen();
  },
  /**
   * @param {boolean} typing
   * @param {number} x
   * @param {number} y
   * @param {number} height
   */
  placeCaret(typing, x, y, height) {
    if (!typing) { canvas.focus(); return; }
    if (height > 0) {
      typed.style.left = x / ratio() + 'px';
      typed.style.top = y / ratio() + 'px';
      typed.style.fontSize = height / ratio() + 'px';
    }
    if (document.activeElement !== typed) typed.focus();
  },
};
