// What every page needs: it reads the data, draws shapes, and follows the reader's theme. Returns
// null if the page cannot play. A page's script is this file, lesson.js, and page.js or class.js.
/* exported openPage */
'use strict';
async function openPage() {
  const el = (id) => document.getElementById(id);
  const fail = (text) => {
    el('message').textContent = text;
    el('message').hidden = false;
  };

  function blobOf(base64) {
    const packed = atob(base64);
    // A plain loop: Uint8Array.from asks an iterator for each of a million characters.
    const bytes = new Uint8Array(packed.length);
    for (let i = 0; i < packed.length; i++) bytes[i] = packed.charCodeAt(i);
    return new Blob([bytes]);
  }

  async function read() {
    const stream = blobOf(el('data').textContent.trim()).stream().pipeThrough(new DecompressionStream('deflate'));
    return JSON.parse(await new Response(stream).text());
  }

  if (typeof DecompressionStream === 'undefined') {
    fail('This browser is too old to play the page: it needs DecompressionStream (2023 or later).');
    return null;
  }
  let data;
  let images;
  try {
    data = await read();
    images = await Promise.all(data.images.map((file) => window.createImageBitmap(blobOf(file))));
  } catch (error) {
    fail('The page is damaged: its data cannot be read (' + error + ').');
    return null;
  }

  const put = (node, text) => {
    if (node.textContent !== text) node.textContent = text;
  };
  const make = (name, text, kind) => {
    const node = document.createElement(name);
    if (text !== undefined) node.textContent = text;
    if (kind) node.className = kind;
    return node;
  };

  // ---------------------------------------------------------------- drawing

  const KIND = { rect: 0, circle: 1, path: 2, text: 3, clip: 4, unclip: 5, image: 6 };
  const SANS = 'Inter, system-ui, -apple-system, "Segoe UI", Roboto, "Noto Sans", sans-serif';
  const MONO = '"JetBrains Mono", ui-monospace, "DejaVu Sans Mono", Consolas, monospace';
  const widths = new Map();
  let variant = 0;

  // From where on the numbers of a form are places.
  const places = (form) => (form[0] === KIND.path || form[0] === KIND.image ? 2 : form[0] === KIND.text ? 4 : 1);

  function fit(context, font, text) {
    const key = font + '\n' + text;
    let width = widths.get(key);
    if (width === undefined) {
      context.font = font;
      width = context.measureText(text).width;
      if (widths.size > 20000) widths.clear();
      widths.set(key, width);
    }
    return width;
  }

  function drawShape(c, form, paint) {
    const look = paint < 0 ? null : data.paints[paint][Math.min(variant, data.paints[paint].length - 1)];
    if (form[0] === KIND.text) {
      const text = data.texts[form[1]];
      const mono = form[3] % 10 === 1;
      const font = form[3] - (mono ? 1 : 0) + ' ' + form[2] / 10 + 'px ' + (mono ? MONO : SANS);
      const wide = fit(c, font, text);
      c.font = font;
      c.fillStyle = data.colors[look[0]];
      c.save();
      c.translate(form[4] / 10, form[5] / 10);
      // Whatever font there is: as wide as the picture has room for.
      if (wide > 0) c.scale(form[6] / 10 / wide, 1);
      c.fillText(text, 0, 0);
      c.restore();
      return;
    }
    c.beginPath();
    switch (form[0]) {
      case KIND.rect: {
        const radius = Math.min(form[5], form[3] / 2, form[4] / 2) / 10;
        if (radius > 0.05) c.roundRect(form[1] / 10, form[2] / 10, form[3] / 10, form[4] / 10, radius);
        else c.rect(form[1] / 10, form[2] / 10, form[3] / 10, form[4] / 10);
        break;
      }
      case KIND.circle:
        c.arc(form[1] / 10, form[2] / 10, Math.max(0, form[3] / 10), -Math.PI / 2, 1.5 * Math.PI);
        c.closePath();
        break;
      case KIND.path: {
        let x = 0;
        let y = 0;
        for (let i = 2; i < form.length; i += 2) {
          x += form[i];
          y += form[i + 1];
          if (i === 2) c.moveTo(x / 10, y / 10);
          else c.lineTo(x / 10, y / 10);
        }
        if (form[1] === 1) c.closePath();
        break;
      }
      case KIND.image:
        c.imageSmoothingQuality = 'high';
        c.drawImage(images[form[1]], form[2] / 10, form[3] / 10, form[4] / 10, form[5] / 10);
        return;
      case KIND.clip:
        c.save();
        c.rect(form[1] / 10, form[2] / 10, form[3] / 10, form[4] / 10);
        c.clip();
        return;
      default:
        c.restore();
        return;
    }
    if (look[0] >= 0) {
      c.fillStyle = data.colors[look[0]];
      c.fill();
    }
    if (look.length > 1) {
      c.strokeStyle = data.colors[look[1]];
      c.lineWidth = Math.max(look[2] / 10, 0.8);
      c.lineCap = look[5] === 1 ? 'round' : 'butt';
      c.lineJoin = 'round';
      c.setLineDash(look[3] > 0 ? [look[3] / 10, Math.max(0.5, look[4] / 10)] : []);
      c.stroke();
    }
  }
  // Where differences are kept each is what it adds to the one before.
  const summed = (steps) => {
    let sum = 0;
    return steps.map((step) => (sum += step));
  };
  const forms = summed(data.forms);
  const drawId = (c, id) => drawShape(c, data.geoms[forms[id]], data.looks[id]);

  function between(a, b, share) {
    if (a === b || share <= 0) return a;
    const out = a.slice();
    for (let i = places(a); i < a.length; i++) out[i] = a[i] + (b[i] - a[i]) * share;
    return out;
  }

  let sharpness = 1;
  function prepare(canvas, w, h) {
    const wide = canvas.clientWidth || w;
    const ratio = (window.devicePixelRatio || 1) * sharpness;
    const pixels = Math.max(1, Math.round(wide * ratio));
    const high = Math.max(1, Math.round((pixels * h) / w));
    if (canvas.width !== pixels || canvas.height !== high) {
      canvas.width = pixels;
      canvas.height = high;
    }
    const c = canvas.getContext('2d');
    c.setTransform(pixels / w, 0, 0, pixels / w, 0, 0);
    c.clearRect(0, 0, w, h);
    return c;
  }

  // ---------------------------------------------------------------- looks

  let redraw = () => {};
  function dress() {
    const theme = data.themes[variant];
    for (const [name, color] of Object.entries(theme)) {
      if (name !== 'name') document.documentElement.style.setProperty('--' + name, color);
    }
    document.documentElement.style.colorScheme = theme.name === 'light' ? 'light' : 'dark';
    const other = data.themes[(variant + 1) % data.themes.length];
    put(el('theme'), data.story ? data.story.words[other.name] : other.name[0].toUpperCase() + other.name.slice(1));
    el('theme').hidden = data.themes.length < 2;
  }
  function show(wanted) {
    variant = wanted;
    dress();
    redraw();
  }
  const named = (name) => Math.max(0, data.themes.findIndex((theme) => theme.name === name));
  const light = window.matchMedia('(prefers-color-scheme: light)');
  const wish = () => (data.fixed ? 0 : named(light.matches ? 'light' : 'dark'));
  light.addEventListener('change', () => show(wish()));
  // On paper: ink on white, and finer than on a screen.
  let onScreen = 0;
  window.addEventListener('beforeprint', () => {
    onScreen = variant;
    sharpness = 2;
    show(named('light'));
  });
  window.addEventListener('afterprint', () => {
    sharpness = 1;
    show(onScreen);
  });

  el('theme').addEventListener('click', () => show((variant + 1) % data.themes.length));
  window.addEventListener('resize', () => redraw());

  return {
    data, el, make, put, summed, forms, drawShape, drawId, between, prepare,
    still: window.matchMedia('(prefers-reduced-motion: reduce)'),
    theme: () => data.themes[variant],
    setAddress(fragment) {
      try {
        history.replaceState(null, '', fragment);
      } catch {
        // A frame without an address of its own has nothing to remember.
      }
    },
    // Sets the first theme. `draw` is called when the theme or the window's size changes.
    dress(draw) {
      redraw = draw;
      variant = wish();
      dress();
    },
  };
}
