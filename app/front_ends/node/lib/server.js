// Serves the window to a browser on this computer. It starts programs, so it answers only a page that knows its secret address.
'use strict';

const { spawn } = require('child_process');
const { randomBytes, timingSafeEqual } = require('crypto');
const fs = require('fs');
const http = require('http');
const os = require('os');
const path = require('path');
const { pathToFileURL } = require('url');
const { WebSocketServer } = require('ws');
const { Children, commandIn, MOST_LINE_BYTES } = require('./children.js');
const { Consent } = require('./consent.js');
const { Page } = require('./page.js');

const FIRST_PAGE_WITHIN_MS = 10 * 60000;  // the user may have to copy the address
const NEXT_PAGE_WITHIN_MS = 60000;
const MOST_PAGES = 20;
const HEADERS = {
  'Cache-Control': 'no-store', 'X-Content-Type-Options': 'nosniff', 'X-Frame-Options': 'DENY', 'Referrer-Policy': 'same-origin',
  'Cross-Origin-Resource-Policy': 'same-origin', 'Cross-Origin-Opener-Policy': 'same-origin',
};

/** @param {string} why */
const end = (why) => {
  try { fs.writeSync(1, why + '\n'); } catch { /* the terminal is gone */ }
  process.exit(0);
};

/**
 * Returns the address of a page that leads on to `address`. Other users can see a program's arguments, but they cannot read this file.
 * @param {string} address
 */
const privatePageFor = (address) => {
  // A browser from Snap or Flatpak has a /tmp of its own, and reads no hidden folder.
  const folder = fs.mkdtempSync(path.join(process.platform === 'linux' ? os.homedir() : os.tmpdir(), 'raftarium-open-'));
  const remove = () => fs.rmSync(folder, { recursive: true, force: true });
  process.on('exit', remove);
  setTimeout(remove, NEXT_PAGE_WITHIN_MS).unref();
  const file = path.join(folder, 'open.html');
  fs.writeFileSync(file, `<!DOCTYPE html><meta http-equiv="refresh" content="0;url=${address}"><a href="${address}">Open Raftarium</a>\n`, { mode: 0o600 });
  return pathToFileURL(file).href;
};

/** @param {string} address */
const openBrowser = (address) => {
  if (process.env.BROWSER === 'none') return;
  const usual = process.platform === 'win32' ? ['rundll32', 'url.dll,FileProtocolHandler'] : [process.platform === 'darwin' ? 'open' : 'xdg-open'];
  const [name, ...words] = process.env.BROWSER ? [process.env.BROWSER] : usual;
  const sorry = () => console.log('No browser has opened. Copy the address into one.');
  try {
    spawn(name, [...words, privatePageFor(address)], { stdio: 'ignore', detached: true }).on('error', sorry).on('exit', (code) => code && sorry()).unref();
  } catch {
    sorry();
  }
};

const endWithParent = () => {
  const parent = process.ppid;
  const lives = () => {
    try { return process.ppid === parent && process.kill(parent, 0); } catch (problem) { return Object(problem).code === 'EPERM'; }
  };
  if (parent > 0) setInterval(() => lives() || end('Raftarium ends, because the program that started it has ended.'), 1000);
};

/**
 * @param {http.ServerResponse} response
 * @param {number} status
 * @param {string | Uint8Array} body
 */
const send = (response, status, body, type = 'text/plain; charset=utf-8') => {
  response.writeHead(status, { ...HEADERS, 'Content-Type': type, ...(status === 200 ? {} : { Connection: 'close' }) }).end(body);
};

class Server {
  /** @param {import('./page.js').Wish} wish */
  constructor(wish) {
    this.page = new Page(wish);
    this.consent = new Consent(wish.words);
    this.secret = Buffer.from(`/${randomBytes(24).toString('hex')}/`);
    this.host = '';
    /** @type {Map<string, InstanceType<typeof Children>>} The programs of each open page, by the name that the page has chosen. */
    this.pages = new Map();
    this.sockets = new WebSocketServer({ noServer: true, maxPayload: MOST_LINE_BYTES });
    this.timer = setTimeout(() => end('Raftarium ends, because no browser has opened its page.'), FIRST_PAGE_WITHIN_MS);
  }

  /**
   * Host keeps out a site whose name leads to this computer, and Origin keeps out the scripts of other sites.
   * @param {http.IncomingMessage} request
   * @param {boolean} acts whether it can change something; browsers then always name the origin
   * @returns {{route: string, page: string} | null} null if the request is not allowed
   */
  admit({ url = '', headers }, acts) {
    const start = Buffer.from(url).subarray(0, this.secret.length);
    if (start.length !== this.secret.length || !timingSafeEqual(start, this.secret) || headers.host !== this.host) return null;
    if ((acts || headers.origin !== undefined) && headers.origin !== 'http://' + this.host) return null;
    const [route, query] = url.slice(this.secret.length).split('?');
    return { route, page: new URLSearchParams(query).get('page') ?? '' };
  }

  /**
   * @param {InstanceType<typeof Children>} children
   * @param {Buffer} request
   * @returns {Promise<[number, Buffer | string]>} a status of HTTP, and the reply
   */
  async forward(children, request) {
    const words = commandIn(request);
    const refusal = words ? this.consent.refusal(words) : '';
    return refusal ? [403, `-${refusal}\n`] : [200, await children.answer(request)];
  }

  /**
   * @param {http.IncomingMessage} request
   * @param {http.ServerResponse} response
   */
  async answer(request, response) {
    const { route, page = '' } = this.admit(request, request.method !== 'GET') ?? {};
    const file = route ? this.page.fileAt(route) : undefined, children = this.pages.get(page);
    if (request.method === 'GET' && route === '') return send(response, 200, this.page.html(), 'text/html; charset=utf-8');
    if (request.method === 'GET' && file) return send(response, 200, file, 'application/octet-stream');
    if (request.method !== 'POST' || !children || (route !== 'programs' && route !== 'keep')) {
      return send(response, 403, 'This is not allowed. Open the address that raftarium has printed in the terminal.');
    }
    if (!(Number(request.headers['content-length']) <= MOST_LINE_BYTES)) return send(response, 413, 'A request may have 64 MiB.');
    const parts = [];
    for await (const part of request) parts.push(part);
    if (route === 'programs') return send(response, ...await this.forward(children, Buffer.concat(parts)));
    return send(response, this.page.keep(JSON.parse(Buffer.concat(parts).toString())) ? 200 : 403, '');
  }

  /**
   * @param {http.IncomingMessage} request
   * @param {import('stream').Duplex} stream
   * @param {Buffer} head
   */
  upgrade(request, stream, head) {
    const { route, page = '' } = this.admit(request, true) ?? {};
    if (route !== 'socket' || this.pages.has(page) || this.pages.size >= MOST_PAGES) {
      stream.on('error', () => {}).end('HTTP/1.1 403 Forbidden\r\nConnection: close\r\nContent-Length: 0\r\n\r\n');
      return;
    }
    this.sockets.handleUpgrade(request, stream, head, (socket) => {
      const children = new Children();
      this.pages.set(page, children);
      clearTimeout(this.timer);
      socket.on('message', async (bytes) => socket.send((await this.forward(children, /** @type {Buffer} */ (bytes)))[1], { binary: true }));
      socket.on('error', () => {});  // it closes next
      socket.on('close', () => {
        children.endAll();
        this.pages.delete(page);
        if (this.pages.size === 0) this.timer = setTimeout(() => end('Raftarium ends, because its page is closed.'), NEXT_PAGE_WITHIN_MS);
      });
    });
  }
}

/** @param {import('./page.js').Wish} wish */
const serve = (wish) => {
  const server = new Server(wish);
  const listener = http.createServer((request, response) => {
    server.answer(request, response).catch((problem) => send(response, 500, `raftarium: ${problem.message}`));
  });
  listener.keepAliveTimeout = 0;  // a browser does not repeat a POST on a connection that was closed under it
  listener.on('upgrade', (request, stream, head) => server.upgrade(request, stream, head));
  listener.on('error', (problem) => {
    console.error(`raftarium: the page cannot be served on 127.0.0.1: ${problem.message}`);
    process.exit(2);
  });
  listener.listen(0, '127.0.0.1', () => {
    server.host = `127.0.0.1:${/** @type {import('net').AddressInfo} */ (listener.address()).port}`;
    const address = `http://${server.host}${server.secret}`;
    console.log(`Raftarium is open at ${address}\nIf no browser shows it, copy this address into one. Ctrl+C ends it.`);
    openBrowser(address);
  });
  endWithParent();
};

module.exports = { serve };
