// What the phone's page and the lecturer's page share.

let inChinese = navigator.language.startsWith('zh');

/** @param {string} language "en" or "zh"; "" keeps the browser's */
const speak = (language) => {
  if (language) inChinese = language === 'zh';
  document.documentElement.lang = inChinese ? 'zh' : 'en';
};

/**
 * @param {string} english
 * @param {...(string | number)} values for {1}, {2}
 */
const tr = (english, ...values) => (inChinese ? CHINESE[english] : english).replace(/\{(\d)\}/g, (_, place) => String(values[place - 1]));

/** @param {string} id */
const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/**
 * Makes an element. Texts stay texts.
 * @param {string} name
 * @param {Record<string, string>} attributes
 * @param {...(Node | string)} children
 */
const make = (name, attributes, ...children) => {
  const made = document.createElement(name);
  for (const [attribute, value] of Object.entries(attributes)) made.setAttribute(attribute, value);
  made.append(...children);
  return made;
};

/**
 * A screen reader repeats a text whenever it is set.
 * @param {HTMLElement} element
 * @param {string} text
 */
const put = (element, text) => { if (element.textContent !== text) element.textContent = text; };

/** @param {number} milliseconds */
const pause = (milliseconds) => new Promise((done) => { setTimeout(done, milliseconds); });

/**
 * Asks the room. The status is 0 if it cannot be reached.
 * @param {string} path
 * @param {string} secret
 * @param {object} [body]
 * @param {AbortController} [stop]
 * @returns {Promise<{status: number, answer: any}>}
 */
const askRoom = async (path, secret, body, stop = new AbortController()) => {
  // The room answers a request for news after 20 seconds at the latest.
  const timer = setTimeout(() => stop.abort(), body ? 5000 : 30000);
  try {
    const response = await fetch(path, {
      method: body ? 'POST' : 'GET', headers: { Authorization: 'Bearer ' + secret }, body: JSON.stringify(body), signal: stop.signal,
    });
    return { status: response.status, answer: await response.json() };
  } catch {
    return { status: 0, answer: null };
  } finally {
    clearTimeout(timer);
  }
};
