// What the type checker does not know of browsers and of emscripten's program.
declare class DecompressionStream {
  constructor(format: 'gzip');
  readonly readable: ReadableStream<Uint8Array>;
  readonly writable: WritableStream<Uint8Array>;
}
declare class CompressionStream {
  constructor(format: 'gzip');
  readonly readable: ReadableStream<Uint8Array>;
  readonly writable: WritableStream<Uint8Array>;
}
declare namespace WebAssembly {
  const Suspending: new (waits: Function) => Function;
  function promising(exported: Function | undefined): (...values: number[]) => Promise<number>;
}
declare function makeProgram(module: {
  canvas: HTMLCanvasElement;
  page: object;
  room: object;
  programs: object | null;
  instantiateWasm(imports: WebAssembly.Imports, done: (instance: WebAssembly.Instance) => void): object;
}): Promise<any>;
