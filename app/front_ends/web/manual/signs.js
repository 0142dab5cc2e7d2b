// Lets the search find options, positions, endings and Chinese: --html, tick:20, .raftrec, 快照.
// publish.py puts this before the theme's search worker, so that this listener is the first to get each message.
self.addEventListener('message', ({ data: message }) => {
  // Chinese has no blanks, so each character is a word.
  const spaced = (/** @type {string} */ text) => text.replace(/\p{Script=Han}/gu, ' $& ');
  if (typeof message.data === 'string') {
    // Lunr would read a sign as an operator. A plus stays, because the theme makes those of a quoted phrase.
    message.data = spaced(message.data).replace(/[^\p{L}\p{N}_+]+/gu, ' ').replace(/\+(?![\p{L}\p{N}])/gu, '').trim();
    return;
  }
  // The other message brings the pages. Lunr's own trimmer would remove all letters but English ones.
  const split = lunr.tokenizer;
  lunr.tokenizer = Object.assign((/** @type {string | undefined} */ text) => split(spaced(text ?? '')), split);
  lunr.trimmer = (token) => token.update((word) => word.replace(/^[^\p{L}\p{N}]+|[^\p{L}\p{N}]+$/gu, ''));
  lunr.Pipeline.registerFunction(lunr.trimmer, 'any-letters');
});
