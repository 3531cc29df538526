// Structural edits to a scenario's YAML that preserve its comments.

import { type Document, isMap, parseDocument, Scalar, stringify, visit } from 'yaml';
import { expandAliases } from './anchors.ts';
import { normalizeSource } from './normalize-source.ts';
import { keepNumberText } from './number-text.ts';
import { pairsOf, spanOf, valueNode } from './reader.ts';
import { parseYaml } from './syntax.ts';

type Path = readonly string[];

/** Aliases are expanded first, so that an edit changes only its own path and never removes an anchor in use. */
export function parseExpanded(source: string, schema: 'core' | 'failsafe' = 'core'): Document {
  const document = parseDocument(source, { schema, customTags: keepNumberText });
  expandAliases(document);
  return document;
}

/** Writes each text as a literal block scalar at its path. */
export function withBlocks(source: string, blocks: readonly (readonly [Path, string])[]): string {
  const document = parseExpanded(normalizeSource(source));
  for (const [path, text] of blocks) {
    for (const depth of path.keys()) {
      const parent = document.getIn(path.slice(0, depth));
      if (isMap(parent)) parent.flow = false;
    }
    document.setIn(path, Object.assign(new Scalar(text), { type: 'BLOCK_LITERAL' }));
  }
  return document.toString({ lineWidth: 0 });
}

/** Sets keys of the mapping at `path`, by default the top level. A null value deletes the key. */
export function withKeys(source: string, values: Readonly<Record<string, unknown>>, path: Path = []): string {
  const document = parseExpanded(source);
  for (const [key, value] of Object.entries(values)) {
    if (value === null) document.deleteIn([...path, key]);
    else document.setIn([...path, key], value);
  }
  return document.toString({ lineWidth: 0 });
}

/** Writes plain data on one line. */
export function toFlowText(value: unknown): string {
  return stringify(value, { collectionStyle: 'flow', lineWidth: 0 }).trim();
}

/** Removes YAML comments, but not the comments inside a text such as SQL. */
export function withoutYamlComments(source: string): string {
  const document = parseExpanded(normalizeSource(source));
  const noComments = { comment: null, commentBefore: null };
  visit(Object.assign(document, noComments), { Node: (_, node) => void Object.assign(node, noComments) });
  return document.toString({ lineWidth: 0 });
}

/** Appends an item to the list at `path`, which is created if necessary. */
export function withItem(source: string, path: Path, item: unknown): string {
  const document = parseExpanded(source);
  if (document.hasIn(path)) document.addIn(path, item);
  else document.setIn(path, [item]);
  return document.toString({ lineWidth: 0 });
}

/**
 * Cuts one entry and its comments out of the mapping at `path`. The rest is reformatted only if it depends on the entry
 * through an alias or a merge key.
 */
export function withoutEntry(source: string, path: Path, name: string): string {
  const text = normalizeSource(source);
  const cutText = cutEntry(source, path, name);
  if (!/&|<</.test(text) || !parseYaml(text).document) return cutText;
  // The failsafe schema keeps numbers as they are written.
  const expandedText = cutEntry(parseExpanded(text, 'failsafe').toString({ lineWidth: 0 }), path, name);
  const toJson = (yaml: string) => JSON.stringify(parseYaml(normalizeSource(yaml)).document);
  return toJson(cutText) === toJson(expandedText) ? cutText : expandedText;
}

function cutEntry(source: string, path: Path, name: string): string {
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
  return String(parseExpanded(source).getIn(path));
}

/** Returns the source range of the node at `path`. */
export function findSourceRange(source: string, path: Path): readonly [start: number, end: number] {
  const [start = 0, end = 0] = (parseExpanded(source).getIn(path, true) as Scalar | undefined)?.range ?? [];
  return [start, end];
}
