// A student's phone: it joins the room, shows its state, and sends what the student chooses.

const KEPT_AS = 'raftarium.room:' + location.pathname;
const dark = matchMedia('(prefers-color-scheme: dark)');

/** The phone's token outlives a reload, unless the browser has no storage. */
const keptToken = () => { try { return localStorage.getItem(KEPT_AS) ?? ''; } catch { return ''; } };
/** @param {string} text */
const keepToken = (text) => {
  try {
    if (text) localStorage.setItem(KEPT_AS, text);
    else localStorage.removeItem(KEPT_AS);
  } catch { /* a reload will ask for the code */ }
};

let token = keptToken();
/** @type {PhoneState | null} */
let state = null;
/** @type {{question: number, second: boolean, answer: number} | null} The newest vote that the room has not confirmed. */
let unsent = null;
let offline = false, sending = false, drawing = false, chosenNode = 0, remark = '', built = '', pictured = '';
let waiting = new AbortController();

/** @param {number} answer */
const letter = (answer) => String.fromCharCode(65 + answer);

/**
 * Replaces the lower part of the page, unless it shows the same already. So nothing moves under a finger.
 * @param {unknown[]} about what the part depends on
 * @param {() => Node[]} build
 * @param {string} [announcement]
 */
const showBody = (about, build, announcement) => {
  const now = JSON.stringify([inChinese, ...about]);
  if (now === built) return;
  built = now;
  byId('body').replaceChildren(...build());
  if (announcement) put(byId('said'), announcement);
};

/**
 * @param {string} head
 * @param {string} text
 * @param {...Node} more
 */
const showWords = (head, text, ...more) => showBody([head, text, more.map((node) => node.textContent)], () => [
  make('h1', { class: head.length > 60 ? 'long' : '' }, head), make('p', {}, text), ...more], head + ' ' + text);

/**
 * @param {string} kind
 * @param {string} label
 * @param {string} line
 */
const moveButton = (kind, label, line) => make('button', { class: kind, type: 'button', 'data-line': line }, label);

const showDoor = () => {
  showBody(['door'], () => [make('form', {},
    make('h1', {}, make('label', { for: 'digits' }, tr('Type the number on the wall'))),
    make('input', { id: 'digits', inputmode: 'numeric', pattern: '[0-9]{4}', maxlength: '4', autocomplete: 'off', required: '' }),
    make('button', { class: 'primary' }, tr('Join')))]);
  return tr('No name, no account. Nothing is kept after the lecture.');
};

/** @param {PhoneState} now */
const showJoined = (now) => {
  const address = make('code', {}, now.address.replace(/^https?:\/\//, ''));
  showWords(tr('You are in. Look at the front.'), tr('The next question appears here by itself.'),
    make('div', { class: 'card door' }, make('span', {}, tr('For your neighbour'), address), make('b', {}, now.code)));
  return '';
};

/**
 * @param {PhoneState} now
 * @param {Question} question
 */
const showQuestion = (now, question) => {
  const long = question.text.length > 70 || question.answers.some((answer) => answer.length > 40);
  showBody([now.slide.lecture, question.id, question.text, question.second], () => [
    make('fieldset', { class: long ? 'long' : '' }, make('legend', {}, question.text),
      ...question.answers.map((answer, i) => make('label', { class: 'choice' }, make('input', { type: 'radio', name: 'answer', value: String(i) }),
        make('b', { class: 'letter' }, letter(i)), make('span', {}, answer), make('small', {}))))], question.text);
  const sent = question.second ? now.second : now.first;
  const chosen = unsent?.question === question.id && unsent.second === question.second ? unsent.answer : sent;
  byId('body').querySelectorAll('input').forEach((input, i) => {
    input.checked = i === chosen;
    const label = /** @type {HTMLElement} */ (input.parentElement);
    label.classList.toggle('chosen', i === chosen);
    put(/** @type {HTMLElement} */ (label.lastElementChild), i === chosen && i === sent ? tr('sent') : '');
  });
  byId('body').firstElementChild?.toggleAttribute('disabled', question.stand !== 'open');
  if (question.stand !== 'open') return tr('The vote is closed.');
  if (sent !== null && chosen === sent) return tr('{1} is sent. You can still change it.', letter(sent));
  return question.second ? tr('Talk it over, then vote again.') : tr('Tap one. You can change it later.');
};

/**
 * @param {PhoneState} now
 * @param {Question} question
 */
const showResult = (now, question) => {
  /** @type {(name: string, text: string) => HTMLElement} */
  const row = (name, text) => make('div', {}, make('dt', {}, name), make('dd', {}, text));
  /** @param {number | null} answer */
  const own = (answer) => (answer === null ? '–' : `${question.right.includes(answer) ? '✓' : '✗'} ${letter(answer)} · ${question.answers[answer]}`);
  const rows = question.second ? [row(tr('Your first answer'), own(now.first)), row(tr('Your second answer'), own(now.second))]
    : [row(tr('Your answer'), own(now.first))];
  if (now.class_votes > 0) rows.push(row(tr('The class'), tr('{1} of {2} were right', now.class_right, now.class_votes)));
  const last = question.second ? now.second ?? now.first : now.first;
  const right = question.right.map((answer) => question.answers[answer]).join(' / ');
  if (last === null || question.right.includes(last)) {
    showWords(right, question.reason, make('dl', { class: 'card' }, ...rows));
  } else {
    const comment = question.comments?.[last] ?? '', verdict = `${tr('Not quite.')} ${own(last)}`;
    showBody([verdict, comment, right, question.reason, rows.map((one) => one.textContent)], () => [
      make('h1', { class: 'long wrong' }, verdict), make('p', {}, comment),
      make('h2', {}, tr('The right answer: {1}', right)), make('p', {}, question.reason),
      make('dl', { class: 'card' }, ...rows.slice(question.second ? 0 : 1))], `${verdict} ${tr('The right answer: {1}', right)}`);
  }
  return question.by_run ? tr('The cluster decided this, not an answer key.') : '';
};

/** @param {Game} game */
const showMoves = (game) => {
  const own = game.offers.filter((offer) => chosenNode !== 0 && offer.node === chosenNode);
  const links = own.filter((offer) => offer.peer !== 0);
  const [first, ...more] = own.filter((offer) => offer.peer === 0);
  const others = [...more, ...game.offers.filter((offer) => offer.node === 0)];
  /** @type {(kind: string, offers: Offer[]) => HTMLElement} */
  const row = (kind, offers) => make('div', { class: kind }, ...offers.map((offer) => moveButton('plain', offer.label, offer.line)));
  const none = chosenNode === 0 ? tr('Tap a node.') : tr('n{1} cannot be crashed now.', chosenNode);
  showBody([game.id, chosenNode, own, others], () => [make('div', { class: 'moves' },
    first ? moveButton('primary', first.label, first.line) : make('p', {}, none), row('row wide', others),
    ...(links.length > 0 ? [make('p', {}, tr('or cut the link from n{1} to', chosenNode)), row('row', links)] : []))]);
};

/**
 * @param {PhoneState} now
 * @param {Game} game
 */
const showGame = (now, game) => {
  const gremlins = game.kind === 'gremlins';
  if (game.outcome) showWords(game.outcome, tr('Look at the front.'));
  else if (gremlins && now.did) showWords(now.did, tr('Look at the front.'));
  else if (gremlins || now.steers) showMoves(game);
  else if (now.steered) showWords(tr('One of you steers the cluster'), tr('Look at the front.'));
  else showWords(tr('Who wants to steer?'), tr('The first phone that takes over gets the cluster.'), moveButton('primary', tr('Take over'), 'take over'));
  if (game.offers.length === 0) return '';
  return gremlins ? tr('You have one go. Tap a node to choose it.') : tr('Tap a node to choose it.');
};

/** @param {Game | null} game */
const showClock = (game) => {
  const timed = game?.kind === 'gremlins';
  byId('game').hidden = !game || Boolean(game.outcome) || !(timed || state?.steers);
  if (!game) return;
  put(byId('game-name'), timed ? tr('Break one thing') : tr('You steer the cluster'));
  const clock = timed ? '0:' + String(game.seconds_left).padStart(2, '0') : '';
  if (timed && byId('clock').textContent !== clock && [30, 10, 0].includes(game.seconds_left)) put(byId('said'), tr('{1} seconds left', game.seconds_left));
  put(byId('clock'), clock);
  const bar = /** @type {HTMLProgressElement} */ (byId('left'));
  bar.hidden = !timed;
  bar.value = timed ? game.seconds_left / game.seconds : 0;
};

/** The picture shrinks first, and gives way if it would be too small to read. */
const fitPicture = () => {
  const picture = state?.slide.picture;
  const space = byId('space'), cluster = byId('cluster');
  const scale = picture?.width ? Math.min(space.clientWidth / picture.width, space.clientHeight / picture.height) : 0;
  cluster.hidden = !picture || !pictured || scale * picture.height < 110;
  if (!picture) return;
  cluster.style.width = scale * picture.width + 'px';
  cluster.style.height = scale * picture.height + 'px';
  byId('ring').setAttribute('alt', picture.sentence);
  const places = state?.slide.game?.offers.length ? picture.places : [];
  space.style.minHeight = places.length > 0 ? '220px' : '';
  const nodes = byId('nodes');
  if (nodes.children.length !== places.length) nodes.replaceChildren(...places.map(() => make('button', { type: 'button' })));
  places.forEach((place, i) => {
    const button = /** @type {HTMLElement} */ (nodes.children[i]);
    button.dataset.node = String(place.node);
    button.setAttribute('aria-label', 'n' + place.node);
    button.setAttribute('aria-pressed', String(place.node === chosenNode));
    button.style.left = scale * place.x + 'px';
    button.style.top = scale * place.y + 'px';
  });
};

/* eslint-disable require-atomic-updates */ // `drawing` and `sending` let only one of each run, and the newest token counts.

/** The picture is an image, so nothing in it can run. */
const fetchPicture = async () => {
  const theme = dark.matches ? 'dark' : 'light', wanted = `${state?.picture} ${theme}`;
  if (drawing || !state?.slide.picture.width || wanted === pictured) return;
  drawing = true;
  try {
    const response = await fetch('picture?theme=' + theme, { headers: { Authorization: 'Bearer ' + token } });
    if (!response.ok) throw new Error(response.statusText);
    const ring = /** @type {HTMLImageElement} */ (byId('ring')), old = ring.src;
    ring.src = URL.createObjectURL(await response.blob());
    URL.revokeObjectURL(old);
    pictured = wanted;
  } catch {
    pictured = '';  // an old picture would show a wrong state
    await pause(2000);
  }
  drawing = false;
  fitPicture();
  fetchPicture();
};

/** @param {PhoneState} now */
const showInside = (now) => {
  const { game, question } = now.slide;
  if (game) return showGame(now, game);
  if (question) return question.stand === 'decided' ? showResult(now, question) : showQuestion(now, question);
  if (!now.home) return showJoined(now);
  showWords(tr('Take this run home'), tr('It opens in your browser. Keep its address.'), make('a', { class: 'primary', href: now.home }, tr('Open the run')));
  return '';
};

const show = () => {
  speak(state?.slide.language ?? '');
  document.body.classList.toggle('outside', !state);
  put(byId('title'), state?.slide.title || 'Raftarium');
  put(byId('room'), state ? tr('room') : '');
  put(byId('code'), state?.code ?? '');
  showClock(state?.slide.game ?? null);
  let line = '';
  if (state) line = showInside(state);
  else if (!token) line = showDoor();
  if (state?.away) line = tr('The lecturer is not connected. This may be out of date.');
  if (offline) line = unsent ? tr('No connection. Your answer will be sent later.') : tr('No connection. The phone keeps trying.');
  put(byId('line'), offline ? line : remark || line);
  fitPicture();
  fetchPicture();
};

/** @param {{status: number, answer: any}} reply */
const hear = ({ status, answer }) => {
  offline = status === 0 || status >= 500;
  if (status === 401) {
    if (state) remark = tr('The room is closed.');
    keepToken(token = '');
    state = unsent = null;
  }
  // Answers to two requests may overtake each other.
  const older = state && status === 200 && answer.token === state.token && (answer.version < state.version || answer.changes < state.changes);
  if (status === 200 && !older) {
    if (answer.slide.question?.id !== state?.slide.question?.id || answer.slide.game?.id !== state?.slide.game?.id) {
      remark = '';
      chosenNode = 0;
    }
    state = answer;
  }
  show();
};

/** Sends votes one after the other, so that the last tap counts. */
const sendVotes = async () => {
  if (sending) return;
  sending = true;
  while (unsent) {
    const vote = unsent;
    const reply = await askRoom('vote', token, vote);
    const again = reply.status === 0 || reply.status === 429 || reply.status >= 500;
    if (!again && unsent === vote) unsent = null;
    if (reply.status === 409) remark = tr('Too late: your last tap did not count.');
    hear(reply);
    if (again) await pause(1000);
  }
  sending = false;
};

/** @param {number} answer */
const vote = (answer) => {
  const question = state?.slide.question;
  if (!question || question.stand !== 'open' || answer < 0 || answer >= question.answers.length) return;
  unsent = { question: question.id, second: question.second, answer };
  remark = '';
  show();
  sendVotes();
};

/** @param {string} line */
const act = async (line) => {
  const reply = await askRoom('act', token, { game: state?.slide.game?.id ?? 0, line });
  remark = reply.status === 409 ? tr('Somebody else was faster.') : '';
  hear(reply);
};

/** @param {string} code */
const join = async (code) => {
  const reply = await askRoom('join', token, { code });
  if (reply.status === 200) keepToken(token = reply.answer.token);
  /** @type {Record<number, string>} */
  const refusals = {
    403: tr('That is not the number of this room.'),
    429: tr('Too many wrong numbers were typed. Scan the QR code, or wait a minute.'),
    503: tr('The room is full.'),
  };
  remark = refusals[reply.status] ?? '';
  hear(remark ? { status: 400, answer: null } : reply);
  return reply.status;
};

/** Waits for the room's news, for as long as the page is open. */
const follow = async () => {
  for (;;) {
    const asked = token;
    waiting = new AbortController();
    const reply = asked ? await askRoom('state' + (state && !offline ? '?seen=' + state.version : ''), asked, undefined, waiting) : null;
    if (waiting.signal.reason === 'again') continue;
    if (reply && asked === token) hear(reply);
    if (reply?.status !== 200) await pause(reply ? 1000 + 1000 * Math.random() : 200);
  }
};

const joinByAddress = async () => {
  while (location.hash.length > 1 && await join(location.hash.slice(1, 40)) === 0) await pause(2000);
};

const startPhone = async () => {
  byId('body').addEventListener('change', (event) => {
    if (event.target instanceof HTMLInputElement && event.target.type === 'radio') vote(Number(event.target.value));
  });
  byId('body').addEventListener('submit', (event) => {
    event.preventDefault();
    join(/** @type {HTMLInputElement} */ (byId('digits')).value);
  });
  addEventListener('click', (event) => {
    const button = event.target instanceof Element ? event.target.closest('button') : null;
    if (button?.dataset.line) act(button.dataset.line);
    if (!button?.dataset.node) return;
    chosenNode = Number(button.dataset.node);
    remark = '';
    show();
  });
  addEventListener('keydown', (event) => {
    if (event.key.length === 1 && !event.ctrlKey && !event.metaKey && !event.altKey) vote(event.key.toUpperCase().charCodeAt(0) - 65);
  });
  // A sleeping phone loses its connection without noticing.
  document.addEventListener('visibilitychange', () => waiting.abort('again'));
  addEventListener('online', () => waiting.abort('again'));
  addEventListener('hashchange', joinByAddress);
  dark.addEventListener('change', fetchPicture);
  new ResizeObserver(fitPicture).observe(byId('space'));
  if (location.hash.length <= 1) show();
  await joinByAddress();
  follow();
};
startPhone();
