// Goes through a page and each section of a lesson, and gives done() what overlaps, leaves the screen or cannot be reached.
/* global done */

const faults = new Set();
const every = (selector) => [...document.querySelectorAll(selector)].filter((one) => one.getClientRects().length > 0);
const named = (one) => `${one.tagName} “${one.textContent.trim().slice(0, 40)}”`;
const drawn = async () => {
  for (let frame = 0; frame < 3; ++frame) await new Promise(requestAnimationFrame);
};

const lookAtText = () => {
  for (const one of every('#page :is(a, button, p, li, pre, h1, h2, td, th, summary)')) {
    const box = one.getBoundingClientRect();
    if (box.width > 1 && (box.left < -1 || box.right > innerWidth + 1)) faults.add(`${named(one)} leaves the screen`);
  }
  for (const one of every('.table, pre, .answer, .more div > *')) {
    if (one.scrollWidth > one.clientWidth + 1) faults.add(`${named(one)} is cut off`);
  }
};

const lookAtPicture = (place) => {
  const stage = document.getElementById('stage').getBoundingClientRect();
  const texts = every('#picture text').filter((one) => one.textContent.trim()).map((one) => [one, one.getBoundingClientRect()]);
  texts.forEach(([one, box], i) => {
    if (box.left < stage.left - 1 || box.right > stage.right + 1) faults.add(`${place}: ${named(one)} leaves the picture`);
    for (const [other, its] of texts.slice(0, i)) {
      const wide = Math.min(box.right, its.right) - Math.max(box.left, its.left);
      const high = Math.min(box.bottom, its.bottom) - Math.max(box.top, its.top);
      // A text's box is higher than its letters. Single signs lie on messages, which may pass over anything, and so may a message's copy.
      const words = Math.min(one.textContent.length, other.textContent.length) > 2 && one.textContent !== other.textContent;
      if (words && wide > 2 && high > 0.45 * Math.min(box.height, its.height)) faults.add(`${place}: ${named(one)} lies on ${named(other)}`);
    }
  });
};

const lookAtQuestion = (section) => {
  const free = innerHeight - document.querySelector('.cluster').offsetHeight;
  for (const question of section.querySelectorAll('fieldset')) {
    const [legend, options] = [...question.children].map((one) => one.getBoundingClientRect());
    const over = Math.round(options.bottom - legend.top - free);
    if (over > 0) faults.add(`${named(question)} and its options are ${over} too high to stand below the picture`);
  }
};

// Call before any scrolling.
const lookAtBeat = (section) => {
  for (const one of section.matches('.beat') ? section.querySelectorAll(':scope > p:first-of-type, .answer, .slider input, .values') : []) {
    const box = one.getBoundingClientRect();
    const seen = [box.top + 3, box.bottom - 3].every((y) => one.contains(document.elementFromPoint(box.left + box.width / 2, y)));
    if (!seen) faults.add(`${named(one)} is out of sight when its beat begins`);
  }
};

const lookAtEnd = async () => {
  scrollTo(0, document.documentElement.scrollHeight);
  await drawn();
  for (const link of every('article footer a')) {
    const box = link.getBoundingClientRect();
    const seen = [box.top + 3, box.bottom - 3].every((y) => link.contains(document.elementFromPoint(box.left + box.width / 2, y)));
    if (!seen) faults.add(`${named(link)} is covered at the end of the page`);
  }
};

const look = async () => {
  for (const menu of every('.more')) menu.open = true;
  await drawn();
  lookAtPicture('start');
  for (const [number, section] of document.querySelectorAll('.lesson article > section').entries()) {
    // A beat's task must be done before Next goes on.
    for (let presses = 0; document.querySelector('.turns') && !section.matches('.playing') && presses < 9; ++presses) {
      every(':is(#turn .primary, .playing [data-act^="do "]):not([aria-disabled])').pop()?.click();
      await drawn();
    }
    if (section.getClientRects().length === 0) faults.add(`section ${number} cannot be reached`);
    lookAtBeat(section);
    scrollBy(0, section.getBoundingClientRect().top - 0.6 * innerHeight);
    await drawn();
    lookAtPicture(`section ${number}`);
    lookAtQuestion(section);
    if (document.querySelector('.turns')) lookAtText();
    section.querySelector('.skip button')?.click();
    await drawn();
  }
  if (document.querySelector('.veiled')) faults.add('a section stays hidden');
  for (const inside of every('#inside')) inside.open = true;
  await drawn();
  lookAtPicture('inside');
  lookAtText();
  await lookAtEnd();
};
look().then(() => done([...faults]));
