// Plays what the page holds: lists of shapes and texts, and the moments at which they change. It
// knows nothing of what they mean.
/* global openPage, playLesson */
(async () => {
  'use strict';
  const page = await openPage();
  if (!page) return;
  const { data, el, make, put, still, summed, forms, drawShape, drawId, between, prepare } = page;
  const strings = data.strings;

  // ---------------------------------------------------------------- time

  // The instant of each moment, in thousandths of a tick.
  const times = new Float64Array(data.times.length);
  data.times.reduce((at, by, i) => (times[i] = at + by), data.from);
  const lastMoment = times.length - 1;
  const now = { moment: 0, at: data.from };

  // The number of entries of the ascending list that `before` holds for.
  function count(length, before) {
    let low = 0;
    let high = length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (before(middle)) low = middle + 1;
      else high = middle;
    }
    return low;
  }
  // Everything before `at` has happened, nothing at it.
  const momentBefore = (at) => Math.max(0, count(times.length, (i) => times[i] < at) - 1);
  const ticks = (millis) => (millis / 1000).toFixed(3);
  const shortTicks = (millis) => String(Math.round(millis) / 1000);
  // A tick alone means the moment before the events at that tick.
  const address = () =>
    momentBefore(Math.round(now.at)) === now.moment ? '#t=' + shortTicks(now.at) : '#e=' + event(now.moment);
  const event = (moment) => data.events + moment;
  const grouped = (n) => String(n).replace(/\B(?=(\d{3})+$)/g, '\u202f');

  // ---------------------------------------------------------------- what changes

  // A list that changes: [moment, …what to do]. Goes to any moment, quickly to the next.
  class Changing {
    constructor(changes, apply) {
      this.changes = changes;
      this.apply = apply;
      this.done = 0;
      this.value = [];
      this.kept = [];
    }
    at(moment) {
      const wanted = count(this.changes.length, (i) => this.changes[i][0] <= moment);
      if (wanted < this.done) {
        this.done = (wanted >> 6) << 6;
        this.value = this.kept[this.done >> 6].slice();
      }
      while (this.done < wanted) {
        if ((this.done & 63) === 0 && this.kept.length === this.done >> 6) this.kept.push(this.value.slice());
        this.value = this.apply(this.value, this.changes[this.done++]);
      }
      return this.value;
    }
  }
  const applyShapes = (ids, change) => {
    if (change[1] === 0) {
      for (let i = 2; i < change.length; i += 2) ids[change[i]] = change[i + 1];
      return ids;
    }
    const tail = change[3] === 0 ? [] : ids.slice(-change[3]);
    return ids.slice(0, change[2]).concat(change.slice(4), tail);
  };
  const applyCells = (cells, change) => {
    for (let i = 1; i < change.length; i += 2) cells[change[i]] = change[i + 1];
    return cells;
  };

  // Entries of `size` numbers, the first a moment: the last one at a moment, or null.
  const latest = (flat, size, moment) => {
    const n = count(flat.length / size, (i) => flat[i * size] <= moment);
    return n === 0 ? null : flat.slice((n - 1) * size, n * size);
  };

  // ---------------------------------------------------------------- drawing

  function drawSprite(c, sprite, share) {
    let from = 0;
    for (const [until, first, last] of data.sprites[sprite]) {
      if (share * 1000 <= until || until === 1000) {
        const part = until > from ? (share * 1000 - from) / (until - from) : 1;
        first.forEach((id, i) => {
          const a = data.geoms[forms[id]];
          const b = data.geoms[forms[last[i]]];
          drawShape(c, between(a, b, Math.min(1, Math.max(0, part))), data.looks[id]);
        });
        return;
      }
      from = until;
    }
  }

  // Objects by when they begin; of each stretch of moments, those that began before and still fly.
  const objects = summed(data.objects.firsts).map((first, i) => {
    const length = data.objects.lengths[i];
    const lasts = data.objects.lasts[i];
    const from = times[first] - data.objects.ages[i];
    return {
      sprite: data.objects.sprites[i],
      first,
      end: length < 0 ? Infinity : first + length,
      from,
      to: from + lasts,
      fades: lasts === 0,
    };
  });
  const STRETCH = 256;
  const carried = [];
  {
    let alive = [];
    let next = 0;
    for (let moment = 0; moment <= lastMoment + STRETCH; moment += STRETCH) {
      while (next < objects.length && objects[next].first < moment) alive.push(next++);
      const at = times[Math.min(moment, lastMoment)];
      alive = alive.filter((i) => objects[i].end > moment && !(objects[i].fades && objects[i].to < at));
      carried.push({ alive: alive.slice(), next });
    }
  }
  function flying() {
    const start = carried[Math.floor(now.moment / STRETCH)];
    const out = start.alive.slice();
    for (let i = start.next; i < objects.length && objects[i].first <= now.moment; i++) out.push(i);
    return out
      .map((i) => objects[i])
      .filter((o) => o.end > now.moment && !(o.fades && now.at > o.to));
  }

  const layers = data.layers.map((layer) => {
    const moments = summed(layer.changes.map((change) => change[0]));
    layer.changes.forEach((change, i) => (change[0] = moments[i]));
    return {
      canvas: el(layer.name),
      w: layer.w / 10,
      h: layer.h / 10,
      shapes: new Changing(layer.changes, applyShapes),
    };
  });
  function drawLayers() {
    layers.forEach((layer, i) => {
      if (layer.canvas.parentElement.hidden) return;
      const c = prepare(layer.canvas, layer.w, layer.h);
      for (const id of layer.shapes.at(now.moment)) drawId(c, id);
      if (i > 0) return;
      for (const object of flying()) {
        const way = object.to - object.from;
        drawSprite(c, object.sprite, way > 0 ? Math.min(1, Math.max(0, (now.at - object.from) / way)) : 1);
      }
    });
  }
  const tape = data.tape;
  const tapeX = (at) => tape.x0 / 10 + ((at - data.from) / tape.span) * ((tape.x1 - tape.x0) / 10);
  function drawTape() {
    const w = tape.w / 10;
    const c = prepare(el('tape'), w, tape.h / 10);
    for (const id of tape.shapes) drawId(c, id);
    const theme = page.theme();
    const x = tapeX(now.at);
    c.fillStyle = theme.accent;
    c.fillRect(x - 1, 16, 2, tape.h / 10 - 32);
    c.beginPath();
    c.moveTo(x - 6, 0);
    c.lineTo(x + 6, 0);
    c.lineTo(x, 8);
    c.fill();
  }

  // ---------------------------------------------------------------- texts

  put(el('title'), data.title);
  document.title = data.title;
  put(el('about'), (data.author ? data.author + ' · ' : '') + data.about);

  // Its room is kept from the start, or the controls would jump.
  el('note').hidden = Boolean(data.story) || !data.marks.some((one) => one[2] === 0);

  const cells = new Changing(data.table, applyCells);
  const columns = data.columns.length;
  const LONG = new Set(['Log', 'Store']);
  {
    const row = make('tr');
    for (const name of data.columns) {
      const head = make('th', name);
      head.scope = 'col';
      row.append(head);
    }
    el('state').tHead.append(row);
  }
  let shownCells = [];
  function drawTable() {
    const value = cells.at(now.moment);
    const body = el('state').tBodies[0];
    const rows = value.length / columns;
    while (body.rows.length > rows) body.deleteRow(-1);
    while (body.rows.length < rows) {
      const row = body.insertRow();
      for (let i = 0; i < columns; i++) {
        const cell = make(i === 0 ? 'th' : 'td', '', LONG.has(data.columns[i]) ? 'long' : '');
        if (i === 0) cell.scope = 'row';
        cell.dataset.column = data.columns[i];
        row.append(cell);
      }
    }
    value.forEach((id, i) => {
      const cell = body.rows[Math.floor(i / columns)].cells[i % columns];
      put(cell, strings[id]);
      // What has just changed.
      cell.classList.toggle('changed', shownCells.length > 0 && shownCells[i] !== id);
    });
    shownCells = value.slice();
  }

  const list = data.list;
  const total = list.moments.length;
  // As many lines at a time as are read; more come when one scrolls to an end.
  const LINES = 120;
  let shownFrom = -1;
  let shownTo = -1;
  let follow = true;
  function line(i) {
    const item = make('li');
    const button = make('button', undefined, list.weight[i] ? 'weighty' : '');
    button.type = 'button';
    const at = make('time', ticks(times[list.moments[i]]));
    button.append(at, make('span', strings[list.what[i]], 'what'));
    const why = strings[list.why[i]];
    if (why) button.append(make('span', why, 'why'));
    button.addEventListener('click', () => {
      pause();
      go(list.moments[i]);
      remember();
    });
    item.append(button);
    return item;
  }
  function drawEvents() {
    const events = el('events');
    const past = count(total, (i) => list.moments[i] <= now.moment);
    if (follow && (past < shownFrom + 10 || past > shownTo - 10 || shownFrom < 0)) {
      shownFrom = Math.max(0, past - LINES / 2);
      shownTo = Math.min(total, shownFrom + LINES);
      events.replaceChildren();
      for (let i = shownFrom; i < shownTo; i++) events.append(line(i));
    }
    let current = null;
    for (let i = 0; i < events.children.length; i++) {
      const button = events.children[i].firstChild;
      const number = shownFrom + i;
      button.classList.toggle('later', number >= past);
      const is = number === past - 1;
      if (is) {
        button.setAttribute('aria-current', 'true');
        current = events.children[i];
      } else {
        button.removeAttribute('aria-current');
      }
    }
    if (current && follow) events.scrollTop = current.offsetTop - events.clientHeight * 0.6;
  }

  function drawTexts() {
    const told = latest(data.told, 3, now.moment);
    const place = el('told');
    const what = told ? strings[told[1]] : '';
    const why = told && strings[told[2]] ? '; ' + strings[told[2]] : '';
    if (place.textContent !== what + why) place.replaceChildren(make('b', what), make('span', why));
    const summary = latest(data.summaries, 2, now.moment);
    put(el('summary'), summary ? strings[summary[1]] : '');
    const clock = 'tick ' + ticks(now.at) + ' · event ' + grouped(event(now.moment));
    put(el('clock'), clock);
    document.querySelector('.time').dataset.clock = clock;
    let said = '';
    for (const [moment, at, kind, text] of data.marks) {
      if (moment > now.moment || at > now.at) break;
      if (kind === 0) said = strings[text];
    }
    put(el('note'), said);
    const scrub = el('scrub');
    scrub.value = String(Math.round(now.at));
    scrub.setAttribute('aria-valuetext', clock);
    el('link').href = address();
    layers[0].canvas.setAttribute('aria-label', 'Ring of nodes: ' + el('summary').textContent + ', ' + clock);
  }

  // ---------------------------------------------------------------- going through time

  let playing = false;
  let before = 0;
  let speed = data.speed / 1000;

  let drawn = -1;
  function draw() {
    drawLayers();
    drawTape();
    drawTexts();
    // What has changed is marked until something else does.
    if (drawn !== now.moment) {
      drawn = now.moment;
      drawTable();
      drawEvents();
    }
    el('back').disabled = el('first').disabled = now.moment === 0 && now.at <= data.from;
    el('step').disabled = el('last').disabled = now.moment >= lastMoment && now.at >= data.to;
  }
  const remember = () => page.setAddress(address());
  function go(moment) {
    now.moment = Math.min(Math.max(0, moment), lastMoment);
    now.at = times[now.moment];
    draw();
  }
  function goTo(at) {
    now.at = Math.min(Math.max(data.from, at), data.to);
    now.moment = momentBefore(now.at);
    draw();
  }
  function pause() {
    if (!playing) return;
    playing = false;
    showPlaying();
    draw();
    remember();
  }
  function play() {
    if (playing || data.story) return;
    if (now.at >= data.to) goTo(data.from);
    playing = true;
    before = performance.now();
    showPlaying();
    requestAnimationFrame(frame);
  }
  const toggle = () => (playing ? pause() : play());
  function showPlaying() {
    el('play').setAttribute('aria-label', playing ? 'Pause' : 'Play');
    put(el('play-word'), playing ? 'Pause' : 'Play');
    el('play-shape').setAttribute('d', playing ? 'M4 2h3v12H4zM10 2h3v12h-3z' : 'M4 2v12l10-6z');
    // While time runs a voice could not keep up.
    el('told').setAttribute('aria-live', playing ? 'off' : 'polite');
    document.body.dataset.playing = String(playing);
  }
  function frame(time) {
    if (!playing) return;
    const passed = Math.max(0, time - before) * speed;
    // Without motion time goes by whole ticks.
    if (still.matches && now.at + passed < data.to && Math.floor((now.at + passed) / 1000) <= Math.floor(now.at / 1000)) {
      requestAnimationFrame(frame);
      return;
    }
    before = Math.max(before, time);
    const at = now.at + passed;
    goTo(still.matches ? Math.floor(at / 1000) * 1000 : at);
    if (at >= data.to) {
      ends(data.to);
      return;
    }
    requestAnimationFrame(frame);
  }
  function step(by) {
    pause();
    if (by > 0 && now.moment >= lastMoment) goTo(data.to);
    else if (by < 0 && now.at > times[now.moment]) go(now.moment);
    else go(now.moment + by);
    remember();
  }
  function tick(by) {
    pause();
    const whole = now.at / 1000;
    goTo((by > 0 ? Math.floor(whole) + 1 : Math.ceil(whole) - 1) * 1000);
    remember();
  }
  function mark(by) {
    pause();
    const is = (m) => m[0] > now.moment || (m[0] === now.moment && m[1] > now.at);
    const was = (m) => m[0] < now.moment || (m[0] === now.moment && m[1] < now.at);
    const found = by > 0 ? data.marks.find(is) : data.marks.filter(was).pop();
    if (found) {
      now.moment = Math.min(found[0], lastMoment);
      now.at = found[1];
      draw();
    }
    remember();
  }
  function ends(at) {
    pause();
    goTo(at);
    if (at === data.to) {
      now.moment = lastMoment;
      draw();
    }
    remember();
  }
  const changeSpeed = (by) => {
    const select = el('speed');
    const i = Math.min(Math.max(0, select.selectedIndex + by), select.options.length - 1);
    select.selectedIndex = i;
    speed = Number(select.value);
  };

  // The address: #t=12.5 a tick, #e=311 right behind an event.
  function follow_address() {
    const found = /^#(t|e)=(\d+(?:\.\d+)?)$/.exec(location.hash);
    if (!found) return false;
    pause();
    if (found[1] === 't') goTo(Math.round(Number(found[2]) * 1000));
    else go(Math.round(Number(found[2])) - data.events);
    return true;
  }

  // ---------------------------------------------------------------- what the reader does

  for (const [id, act] of [
    ['play', toggle],
    ['first', () => ends(data.from)],
    ['last', () => ends(data.to)],
    ['back', () => step(-1)],
    ['step', () => step(1)],
    ['previous', () => mark(-1)],
    ['next', () => mark(1)],
    ['ring', toggle],
  ]) {
    el(id).addEventListener('click', act);
  }
  const KEYS = {
    ' ': toggle,
    ArrowLeft: (e) => (e.shiftKey ? tick(-1) : step(-1)),
    ArrowRight: (e) => (e.shiftKey ? tick(1) : step(1)),
    Home: () => ends(data.from),
    End: () => ends(data.to),
    PageUp: () => mark(-1),
    PageDown: () => mark(1),
    '+': () => changeSpeed(1),
    '-': () => changeSpeed(-1),
  };
  document.addEventListener('keydown', (e) => {
    if (e.ctrlKey || e.metaKey || e.altKey || data.story) return;
    const on = e.target.tagName;
    // Buttons and lists have their own use for some keys.
    if (on === 'SELECT' || (on === 'BUTTON' && e.key === ' ') || (on === 'A' && e.key === ' ')) return;
    const act = KEYS[e.key];
    if (!act) return;
    e.preventDefault();
    act(e);
  });
  const scrub = el('scrub');
  scrub.min = String(data.from);
  scrub.max = String(data.to);
  scrub.addEventListener('input', () => {
    if (Number(scrub.value) >= data.to) return ends(data.to);
    pause();
    goTo(Number(scrub.value));
  });
  scrub.addEventListener('change', remember);
  {
    const canvas = el('tape');
    const place = (e) => {
      const box = canvas.getBoundingClientRect();
      const x = ((e.clientX - box.left) / box.width) * (tape.w / 10);
      goTo(data.from + Math.round(((x - tape.x0 / 10) / ((tape.x1 - tape.x0) / 10)) * tape.span));
    };
    let dragged = false;
    canvas.addEventListener('pointerdown', (e) => {
      pause();
      dragged = true;
      canvas.setPointerCapture(e.pointerId);
      place(e);
    });
    canvas.addEventListener('pointermove', (e) => dragged && place(e));
    canvas.addEventListener('pointerup', () => {
      dragged = false;
      remember();
    });
    canvas.addEventListener('pointercancel', () => (dragged = false));
  }
  {
    const events = el('events');
    // Who scrolls reads; a step, or play, takes the list along again.
    const reads = () => (follow = false);
    events.addEventListener('wheel', reads, { passive: true });
    events.addEventListener('touchmove', reads, { passive: true });
    for (const name of ['pointerdown', 'keydown']) {
      document.addEventListener(name, (e) => {
        if (!events.contains(e.target)) follow = true;
      });
    }
    events.addEventListener('scroll', () => {
      if (follow) return;
      if (events.scrollTop + events.clientHeight > events.scrollHeight - 40 && shownTo < total) {
        const end = Math.min(total, shownTo + LINES);
        for (let i = shownTo; i < end; i++) events.append(line(i));
        shownTo = end;
        drawEvents();
      } else if (events.scrollTop < 40 && shownFrom > 0) {
        const begin = Math.max(0, shownFrom - LINES);
        const high = events.scrollHeight;
        const fresh = [];
        for (let i = begin; i < shownFrom; i++) fresh.push(line(i));
        events.prepend(...fresh);
        shownFrom = begin;
        events.scrollTop += events.scrollHeight - high;
        drawEvents();
      }
    });
  }
  {
    const select = el('speed');
    const values = [0.1, 0.25, 0.5, 1, 2, 5, 10, 25, 100];
    if (!values.includes(speed)) values.push(speed);
    values.sort((a, b) => a - b);
    for (const value of values) {
      const option = make('option', value + (value === 1 ? ' tick a second' : ' ticks a second'));
      option.value = String(value);
      option.selected = value === speed;
      select.append(option);
    }
    select.addEventListener('change', () => (speed = Number(select.value)));
  }
  window.addEventListener('hashchange', follow_address);
  window.addEventListener('beforeprint', pause);

  page.dress(draw);
  el('ring').parentElement.hidden = data.view === 'logs';
  el('message').hidden = true;
  el('main').hidden = false;
  document.body.dataset.playing = 'false';
  if (data.story) {
    const arrive = (number) => {
      const scene = data.story.scenes[number];
      now.moment = Math.min(scene.moment, lastMoment);
      now.at = scene.at;
      draw();
    };
    // Plays from the scene before, without its trimmed time.
    const travel = (number) => {
      const scenes = data.story.scenes;
      let at = number > 0 ? scenes[number - 1].at : 0;
      return (millis) => {
        at += millis;
        for (const [from, to] of data.story.trims) if (from <= at && at < to) at = to;
        if (at < scenes[number].at) goTo(at);
        return at < scenes[number].at;
      };
    };
    playLesson(page, { arrive, travel });
  } else if (!follow_address()) {
    now.moment = Math.min(data.at[0], lastMoment);
    now.at = data.at[1];
    draw();
  }
  document.body.dataset.ready = 'true';
})();
