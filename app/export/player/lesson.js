// Plays the steps and questions of a lesson. `stage.arrive(n)` shows the picture of scene n.
// `stage.travel(n)` returns a function that plays some milliseconds of the way there, and returns
// false at its end.
/* exported playLesson */
function playLesson({ data, el, make, put, still, setAddress }, stage) {
  const story = data.story;
  // Slides count as in the lesson's deck, where the title is slide 1.
  const firstSlide = 2;
  const lesson = { scene: 0, chosen: new Map(), trip: 0 };
  // A text is a string, or a list of spans with their styles.
  const spansOf = (text) => (typeof text === 'string' ? [{ text }] : text);
  const plain = (text) => spansOf(text).map((span) => span.text).join('');
  function styled(name, text, kind) {
    const whole = make(name, undefined, kind);
    for (const span of spansOf(text)) {
      let inner = whole;
      // A click on an option chooses it, so an option has no links.
      if (span.link && name !== 'button') {
        inner = inner.appendChild(Object.assign(make('a'), { href: span.link, target: '_blank', rel: 'noopener' }));
      }
      for (const style of ['strong', 'em', 'code']) if (span[style]) inner = inner.appendChild(make(style));
      inner.append(span.text);
    }
    return whole;
  }
  function tableOf(rows) {
    const frame = Object.assign(make('div', undefined, 'table'), { tabIndex: 0 });
    const table = frame.appendChild(make('table'));
    for (const row of rows) {
      const cellOf = (cell) => styled(row === rows[0] ? 'th' : 'td', cell.text, ['', 'centred', 'flush-right'][cell.align]);
      table.insertRow().append(...row.map(cellOf));
    }
    return frame;
  }
  function optionButton(scene, option, i, arrived) {
    const button = styled('button', option.text, arrived && scene.answer && option.right ? 'right' : '');
    button.type = 'button';
    button.disabled = scene.answer;
    button.setAttribute('aria-pressed', String(lesson.chosen.get(scene.question) === i));
    button.addEventListener('click', () => {
      lesson.chosen.set(scene.question, i);
      turn(1);
    });
    return button;
  }
  function verdicts(scene) {
    const chosen = scene.options[lesson.chosen.get(scene.question)];
    const right = scene.options.find((option) => option.right);
    if (!chosen) return [right.comment];
    const told = [[{ text: story.words[chosen.right ? 'right' : 'wrong'] + ' ' }, ...spansOf(chosen.comment)]];
    return chosen.right || plain(chosen.comment).includes(plain(right.comment)) ? told : [...told, right.comment];
  }
  // A step is read while its run moves. A question and an answer wait until the run has arrived.
  function partsOf(scene, arrived) {
    const waits = !arrived && scene.options.length > 0;
    if (waits && !scene.answer) return [make('h2', story.words.watch)];
    const parts = [styled('h2', scene.title), ...scene.options.map((option, i) => optionButton(scene, option, i, arrived))];
    if (waits) return parts;
    if (scene.answer) parts.push(...verdicts(scene).filter(Boolean).map((text) => styled('p', text, 'verdict')));
    return [...parts, ...scene.text.map((text) => (text.rows ? tableOf(text.rows) : styled('p', text)))];
  }
  function showScene(arrived) {
    const scene = story.scenes[lesson.scene];
    const words = el('scene');
    const parts = partsOf(scene, arrived);
    const hadFocus = words.contains(document.activeElement);
    // A screen reader would read a step's words a second time.
    const same = scene.options.length === 0 && words.textContent === parts.map((part) => part.textContent).join('');
    if (!same) {
      words.replaceChildren(...parts);
      words.scrollTop = 0;
    }
    document.body.classList.toggle('asks', scene.options.length > 0 && !scene.answer);
    if (arrived) stage.arrive(lesson.scene);
    const verdict = words.querySelector('.verdict');
    if (hadFocus) {
      const first = verdict || words.firstChild;
      first.tabIndex = -1;
      first.focus({ preventScroll: true });
    }
    if (verdict) verdict.scrollIntoView({ block: 'nearest' });
    put(el('scene-place'), scene.place);
    el('scene-back').disabled = lesson.scene === 0;
    el('scene-next').disabled = arrived && lesson.scene === story.scenes.length - 1;
    document.body.dataset.playing = String(!arrived);
  }
  function playScene() {
    const trip = ++lesson.trip;
    const pass = stage.travel(lesson.scene);
    if (still.matches || !pass(0)) return showScene(true);
    let last = performance.now();
    const move = (time) => {
      if (trip !== lesson.trip) return;
      if (!pass((Math.max(0, time - last) * data.speed) / 1000)) return showScene(true);
      last = Math.max(last, time);
      requestAnimationFrame(move);
    };
    showScene(false);
    requestAnimationFrame(move);
  }
  function turn(by) {
    const moving = document.body.dataset.playing === 'true';
    const wanted = lesson.scene + (moving && by > 0 ? 0 : by);
    if (wanted < 0 || wanted >= story.scenes.length) return;
    lesson.scene = wanted;
    setAddress('#slide=' + (wanted + firstSlide));
    lesson.trip++;
    if (by > 0 && !moving) playScene();
    else showScene(true);
  }
  function followAddress() {
    const named = Number(/^#slide=(\d+)$/.exec(location.hash)?.[1] ?? firstSlide);
    lesson.scene = Math.min(Math.max(named - firstSlide, 0), story.scenes.length - 1);
    lesson.trip++;
    showScene(true);
  }
  // At an open question, an arrow key only moves the focus among the options. Returns false if it
  // has no use for the key.
  function moveFocus(key) {
    const options = [...el('scene').querySelectorAll('button:enabled')];
    const by = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[key];
    const at = options.indexOf(document.activeElement);
    if (options.length === 0 || !by || (at < 0 && by < 0)) return false;
    options[(at + by + options.length) % options.length].focus();
    return true;
  }

  document.addEventListener('keydown', (e) => {
    if (e.ctrlKey || e.metaKey || e.altKey || (e.key === ' ' && e.target.tagName === 'BUTTON')) return;
    // The arrow keys scroll a table that is too wide.
    if (e.key.startsWith('Arrow') && e.target.className === 'table' && e.target.scrollWidth > e.target.clientWidth) return;
    const by = { ' ': 1, ArrowRight: 1, PageDown: 1, ArrowLeft: -1, PageUp: -1 }[e.key];
    if (!moveFocus(e.key)) {
      if (!by) return;
      turn(by);
    }
    e.preventDefault();
  });
  window.addEventListener('hashchange', followAddress);
  document.body.classList.add('lesson');
  el('lesson').hidden = false;
  put(el('about'), story.goal);
  for (const [name, act] of [['back', () => turn(-1)], ['again', playScene], ['next', () => turn(1)]]) {
    put(el('scene-' + name), story.words[name]);
    el('scene-' + name).addEventListener('click', act);
  }
  followAddress();
}
