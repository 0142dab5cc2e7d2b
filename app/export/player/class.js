// Shows a lesson in the class picture. Each scene has a reel of key pictures for each size. A key
// is its time in milliseconds, 1 if its shapes move on to the next key, and then its shapes.
/* global openPage, playLesson */
(async () => {
  const page = await openPage();
  if (!page) return;
  const { data, el, make, put, forms, drawShape, between, prepare } = page;
  const phone = window.matchMedia('(max-width: 760px)');
  const now = { scene: 0, at: Infinity };
  const size = () => (phone.matches ? 1 : 0);
  const reel = () => data.reels[now.scene][size()];

  function draw() {
    const [w, h] = data.sizes[size()];
    el('picture').style.aspectRatio = w + ' / ' + h;
    const c = prepare(el('picture'), w, h);
    const keys = reel();
    const place = keys.findLastIndex((one) => one[0] <= now.at);
    const key = keys[place];
    const next = key[1] === 1 ? keys[place + 1] : key;
    const share = next === key ? 0 : (now.at - key[0]) / (next[0] - key[0]);
    for (let i = 2; i < key.length; i++) {
      drawShape(c, between(data.geoms[forms[key[i]]], data.geoms[forms[next[i]]], share), data.looks[key[i]]);
    }
  }
  function arrive(scene) {
    Object.assign(now, { scene, at: Infinity });
    draw();
    el('described').replaceChildren(...data.described[scene].map((line) => make('li', line)));
  }
  function travel(scene) {
    Object.assign(now, { scene, at: 0 });
    el('described').replaceChildren();
    return (millis) => {
      now.at += millis;
      draw();
      return now.at < reel().at(-1)[0];
    };
  }

  document.documentElement.lang = data.language;
  put(el('title'), data.title);
  el('described').setAttribute('aria-label', data.story.words.picture);
  page.dress(draw);
  el('message').hidden = true;
  el('lesson').hidden = false;
  if (data.story.scenes.length > 0) playLesson(page, { arrive, travel });
  document.body.dataset.ready = 'true';
})();
