// Paints a slide that app/export/svg.cc has written. A browser could show that as an image, but not with the page's fonts.

/**
 * @param {CanvasRenderingContext2D} pen
 * @param {Element} shape
 */
const paintShape = async (pen, shape) => {
  /** @param {string} name */
  const text = (name) => shape.getAttribute(name) ?? '';
  /** @param {string} name */
  const number = (name) => Number(text(name));
  const x = number('x'), y = number('y'), width = number('width'), height = number('height');
  const outline = new Path2D(text('d'));
  pen.save();
  pen.fillStyle = text('fill').startsWith('#') ? text('fill') : 'transparent';
  if (shape.localName === 'svg') {
    outline.rect(x, y, width, height);
    if (text('width')) pen.clip(outline);
    for (const inner of Array.from(shape.children)) await paintShape(pen, inner);
  } else if (shape.localName === 'image') {
    const image = new Image();
    image.src = text('href');
    await image.decode();
    pen.drawImage(image, x, y, width, height);
  } else if (shape.localName === 'text') {
    const words = shape.textContent ?? '', size = number('font-size');
    pen.font = `${text('font-style')} ${text('font-weight')} ${size}px ${text('font-family') || 'Inter,system-ui,sans-serif'}`;
    pen.fillText(words, x, y);
    if (text('text-decoration')) pen.fillRect(x, y - size / 3, pen.measureText(words).width, size / 14);
  } else {
    if (shape.localName === 'rect') /** @type {any} */ (outline).roundRect(x, y, width, height, number('rx'));
    if (shape.localName === 'circle') outline.arc(number('cx'), number('cy'), number('r'), 0, 2 * Math.PI);
    pen.fill(outline);
    pen.strokeStyle = text('stroke') || 'transparent';
    pen.lineWidth = number('stroke-width');
    pen.lineCap = text('stroke-linecap') ? 'round' : 'butt';
    if (text('stroke-dasharray')) pen.setLineDash(text('stroke-dasharray').split(' ').map(Number));
    pen.stroke(outline);
  }
  pen.restore();
};

/**
 * @param {string} svg
 * @returns {Promise<Blob>}
 */
const pngOfSlide = async (svg) => {
  // Without the fonts, the system's own take their place.
  if (/** @type {any} */ (document.fonts).size === 0) await loadFonts().catch(() => {});
  const slide = new DOMParser().parseFromString(svg, 'image/svg+xml').documentElement;
  const picture = Object.assign(document.createElement('canvas'), { width: 1920, height: 1080 });
  const pen = /** @type {CanvasRenderingContext2D} */ (picture.getContext('2d'));
  const scale = picture.width / Number(slide.getAttribute('viewBox')?.split(' ')[2]);
  pen.scale(scale, scale);
  Object.assign(pen, { lineJoin: 'round', fontKerning: 'none', textRendering: 'geometricPrecision' });
  await paintShape(pen, slide);
  return new Promise((done) => picture.toBlob((png) => done(/** @type {Blob} */ (png))));
};
