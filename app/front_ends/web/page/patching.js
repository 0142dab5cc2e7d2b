// Puts the program's HTML into the page. Elements that stay keep their focus, and a press that has begun on them.

/**
 * Without a site around it, this file shows every page itself.
 * @param {ParentNode} within
 */
const mendLinks = (within) => {
  for (const link of all('[data-on-site]', within)) link.hidden = isOneFile;
  if (!isOneFile && !wishes.has('page') && !wishes.has('lesson')) return;
  for (const link of /** @type {HTMLAnchorElement[]} */ (all('a[data-page]', within))) {
    const to = new URL(link.href);
    to.searchParams.set('page', link.dataset.page ?? '');
    to.searchParams.set('lang', link.hreflang);
    link.href = to.search + to.hash;
  }
};

/**
 * Changes the children of `shown` into those of `wanted`.
 * @param {Node} shown
 * @param {Node} wanted
 */
const morph = (shown, wanted) => {
  const children = Array.from(wanted.childNodes);
  children.forEach((child, i) => {
    const old = shown.childNodes[i];
    if (old === undefined) {
      shown.appendChild(child);
    } else if (old.nodeName !== child.nodeName) {
      old.replaceWith(child);
    } else if (old instanceof Element && child instanceof Element) {
      for (const name of old.getAttributeNames()) if (name !== 'open' && !child.hasAttribute(name)) old.removeAttribute(name);
      for (const { name, value } of Array.from(child.attributes)) if (old.getAttribute(name) !== value) old.setAttribute(name, value);
      morph(old, child);
    } else if (old.nodeValue !== child.nodeValue) {
      old.nodeValue = child.nodeValue;
    }
  });
  while (shown.childNodes.length > children.length) shown.lastChild?.remove();
};

/** @type {Map<string, string>} */
const patched = new Map();

/**
 * @param {string} id
 * @param {string} html
 */
const patch = (id, html) => {
  const shown = document.getElementById(id);
  if (shown === null || patched.get(id) === html) return;
  patched.set(id, html);
  const wanted = document.createElement('template');
  wanted.innerHTML = html;
  mendLinks(wanted.content);
  morph(shown, wanted.content);
};

/** @type {HTMLElement | null} What had the focus before a sheet or a result took it. */
let lender = null;

/**
 * Makes a change. A new element with data-focus takes the focus, and gives it back when it goes.
 * @param {() => void} change
 */
const keepingFocus = (change) => {
  const focused = /** @type {HTMLElement} */ (document.activeElement), holder = focused.parentElement;
  const [borrower] = all('[data-focus]'), [left] = all('section.playing');
  change();
  const [now] = all('[data-focus]'), [entered] = all('section.playing');
  if (holder?.id === 'turn' && entered !== left) {
    // A screen reader goes on with the new beat.
    entered.tabIndex = -1;
    entered.focus({ preventScroll: true });
  } else if (now && now !== borrower) {
    if (!borrower) lender = focused;
    now.focus({ preventScroll: true });
    now.closest('.scrolls')?.scrollTo(0, 0);
  } else if (!focused.isConnected && holder?.matches('#page:not(.turns) .skip')) {
    const next = /** @type {HTMLElement} */ (holder.closest('section')?.nextElementSibling);
    next.tabIndex = -1;
    next.focus({ preventScroll: true });
  } else if (!focused.isConnected) {
    const buttons = [...(lender && borrower ? [lender] : []), ...all('button', holder ?? document), ...all('#turn .primary'),
      ...all('#page main button')];
    buttons.find((one) => one.isConnected && one.getClientRects().length > 0)?.focus({ preventScroll: true });
  }
};
