// A page or section that the theme's search has found. `terms` says which of the searched words it has.
interface Hit {
  location: string;
  score: number;
  terms: Record<string, boolean>;
}

// What we use of Lunr, the library in the theme's search worker.
declare namespace lunr {
  class Token {
    constructor(word: string);
    update(change: (word: string) => string): Token;
  }
  class Index {
    invertedIndex: Record<string, object>;
    search: (this: Index, query: string) => { matchData: { metadata: Record<string, object> } }[];
  }
  const Pipeline: { registerFunction(step: (token: Token) => Token, name: string): void };
  let tokenizer: (text: string) => Token[];
  let trimmer: (token: Token) => Token;
  function stemmer(token: Token): Token;
}
