// Structural edits to a scenario's YAML that preserve its comments.

import { isMap, parseDocument, Scalar } from 'yaml';
import { normalizeSource } from './normalize-source.js';
import { pairsOf, spanOf, valueNode } from './reader.js';

type Path = readonly string[];

/** Writes each text as a literal block scalar at its path. */
export function withBlocks(source: string, blocks: readonly (readonly [Path, string])[]): string {
  const document = parseDocument(normalizeSource(source));
  for (const [path, text] of blocks) {
    for (const depth of path.keys()) {
      const parent = document.getIn(path.slice(0, depth));
      if (isMap(parent)) parent.flow = false;
    }
    document.setIn(path, Object.assign(new Scalar(text), { type: 'BLOCK_LITERAL' }));
  }
  return document.toString({ lineWidth: 0 });
}

/** Sets top-level keys. A null value deletes the key. */
export function withKeys(source: string, values: Readonly<Record<string, unknown>>): string {
  const document = parseDocument(source);
  for (const [key, value] of Object.entries(values)) {
    if (value === null) document.delete(key);
    else document.set(key, value);
  }
  return document.toString({ lineWidth: 0 });
}

/** Appends an item to the list at `path`, which is created if necessary. */
export function withItem(source: string, path: Path, item: unknown): string {
  const document = parseDocument(source);
  if (document.hasIn(path)) document.addIn(path, item);
  else document.setIn(path, [item]);
  return document.toString({ lineWidth: 0 });
}

/** Cuts one entry and its comments out of the mapping at `path`, without reformatting the rest. */
export function withoutEntry(source: string, path: Path, name: string): string {
  const text = normalizeSource(source);
  const parent = parseDocument(text).getIn(path);
  if (!isMap(parent)) return source;
  const pair = pairsOf(parent).find(({ key }) => String(key) === name);
  if (!pair) return source;
  const before = text.slice(0, spanOf(pair.key).start);
  const valueEnd = text.slice(0, spanOf(valueNode(pair)).end).trimEnd().length;
  const after = text.slice(valueEnd);
  const commentsAndComma = /^(?:\s|#.*)*,?/;
  if (parent.flow) return before + after.replace(commentsAndComma, '');
  const lines = before.split('\n');
  const indent = lines.pop()?.length ?? 0;
  // A line with deeper indentation belongs to the previous entry.
  const commentAboveEntry = new RegExp(`^ {0,${indent}}#`);
  while (commentAboveEntry.test(lines.at(-1) ?? '')) lines.pop();
  const trailingComments = new RegExp(`^.*(?:\\s*\\n {${indent + 1},}#.*)*`);
  return lines.join('\n') + after.replace(trailingComments, '');
}

export function readScalar(source: string, path: Path): string {
  return String(parseDocument(source).getIn(path));
}

/** Returns the source range of the scalar at `path`. */
export function findSourceRange(source: string, path: Path): readonly [start: number, end: number] {
  const [start = 0, end = 0] = (parseDocument(source).getIn(path, true) as Scalar).range ?? [];
  return [start, end];
}
