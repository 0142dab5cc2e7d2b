// Lets the search find the other forms of a word: "votes" finds "vote" and "voting".
// The theme's own stemming leaves out the last word of a query. publish.py appends this to the theme's search worker.
{
  const search = lunr.Index.prototype.search;

  /** @param {string} word */
  const stem = (word) => lunr.stemmer(new lunr.Token(word)).toString();

  lunr.Index.prototype.search = function (/** @type {string} */ query) {
    const known = Object.keys(this.invertedIndex).filter((word) => /^[a-z]+$/.test(word));
    const words = [...query.toLowerCase().matchAll(/[a-z]{3,}/g)].map(([word]) => ({
      word,
      forms: known.filter((other) => other[0] === word[0] && other !== word && stem(other) === stem(word)),
    }));
    const results = search.call(this, [...words.flatMap(({ forms }) => forms), query].join(' '));
    for (const { matchData } of results) {
      // The theme would list the word as missing.
      for (const { word, forms } of words) if (forms.some((form) => form in matchData.metadata)) matchData.metadata[word] = {};
    }
    return results;
  };
}
