// Puts the sections that have most of the searched words first. The theme alone prefers one word in a heading, and whole pages.
// publish.py appends this to the theme's search worker.
{
  const send = self.postMessage.bind(self);

  /** @param {Hit} hit */
  const weighed = (hit) => {
    const words = Object.values(hit.terms).filter(Boolean).length;
    // A whole page has many words by chance.
    const score = hit.score ** 0.25 * 4 ** (hit.location.includes('#') ? words : (words + 1) / 2);
    // Few readers look for the pages beside the code.
    return { ...hit, score: hit.location.startsWith('source/') ? score / 4 : score };
  };

  self.postMessage = (/** @type {{data?: {items?: Hit[][]}}} */ message) => {
    if (message.data?.items) {
      const pages = message.data.items.map((hits) => hits.map(weighed).sort((a, b) => b.score - a.score));
      message.data.items = pages.sort((a, b) => b[0].score - a[0].score);
    }
    send(message);
  };
}
