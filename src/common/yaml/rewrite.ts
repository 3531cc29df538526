// Changes a scenario's text by its structure, and keeps its comments.

import { isMap, parseDocument, Scalar } from 'yaml';
import { normalizeSource } from './normalize-source.js';

type Path = readonly string[];

/** Each text becomes a literal block under its key. */
export function withBlocks(source: string, blocks: readonly (readonly [Path, string])[]): string {
  const document = parseDocument(normalizeSource(source));
  for (const [path, text] of blocks) {
    for (const length of path.keys()) {
      const parent = document.getIn(path.slice(0, length));
      if (isMap(parent)) parent.flow = false;
    }
    document.setIn(path, Object.assign(new Scalar(text), { type: 'BLOCK_LITERAL' }));
  }
  return document.toString({ lineWidth: 0 });
}

/** Sets top-level keys. Null deletes one. */
export function withKeys(source: string, values: Readonly<Record<string, unknown>>): string {
  const document = parseDocument(source);
  for (const [key, value] of Object.entries(values)) {
    if (value === null) document.delete(key);
    else document.set(key, value);
  }
  return document.toString({ lineWidth: 0 });
}

/** Where the text under a key stands. */
export function rangeOf(source: string, path: Path): readonly [start: number, end: number] {
  const [start = 0, end = 0] = (parseDocument(source).getIn(path, true) as Scalar).range ?? [];
  return [start, end];
}
