// A page or section that the theme's search has found. `terms` says which of the searched words it has.
interface Hit {
  location: string;
  score: number;
  terms: Record<string, boolean>;
}
