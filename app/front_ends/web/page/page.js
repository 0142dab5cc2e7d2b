// What C++ asks of the page (app/front_ends/web/browser.h).

const picker = /** @type {HTMLInputElement} */ (element('file'));

const page = {
  pickFile() { picker.value = ''; picker.click(); },
  /** @param {string} path */
  download(path) {
    const link = document.createElement('a');
    link.href = URL.createObjectURL(new Blob([program.FS.readFile(path)]));
    link.download = path.slice(path.lastIndexOf('/') + 1);
    link.click();
    setTimeout(() => URL.revokeObjectURL(link.href), 60000);
  },
  /** @param {string} text */
  copy(text) {
    const old = () => {
      typed.value = text;
      typed.select();
      document.execCommand('copy');
      typed.value = '';
    };
    if (navigator.clipboard) navigator.clipboard.writeText(text).catch(old);
    else old();
  },
  /** @param {string} name */
  setCursor(name) { canvas.style.cursor = name; },
  /**
   * @param {string} name
   * @param {string} text
   */
  keep(name, text) { settings.set(name, text); },
  /** @param {string} name */
  kept(name) { return settings.get(name); },
  address() { return location.href.split('#')[0]; },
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
    if (whole) document.documentElement.requestFullscreen?.().catch(() => {});
    else if (document.fullscreenElement) document.exitFullscreen();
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
