// Node applies source maps only to the files that it has loaded itself.

import { readFileSync } from 'node:fs';
import { SourceMap } from 'node:module';
import { dirname, resolve } from 'node:path';

/** The line and the column start from 1. */
interface Position {
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

const mapComment = /^\/\/[#@] sourceMappingURL=(.+)$/gm;

/** By file, for the entries that are open. Each map leads one step closer to the original source. */
export const sourceMaps = new Map<string, readonly SourceMap[]>();

/** Returns null if the file has no usable map. */
export function readSourceMap(file: string, source: string): SourceMap | null {
  const url = [...source.matchAll(mapComment)].at(-1)?.[1]?.trim();
  if (!url) return null;
  try {
    const bytes = url.startsWith('data:')
      ? Buffer.from(url.slice(url.indexOf(',') + 1), 'base64')
      : readFileSync(resolve(dirname(file), decodeURIComponent(url)));
    return new SourceMap(JSON.parse(bytes.toString()));
  } catch {
    return null;
  }
}

export function findOriginalPosition(generated: Position): Position {
  let position = generated;
  for (const map of sourceMaps.get(generated.file) ?? []) {
    const entry = map.findEntry(position.line - 1, position.column - 1);
    if (!('originalSource' in entry) || !entry.originalSource) break;
    position = { file: entry.originalSource, line: entry.originalLine + 1, column: entry.originalColumn + 1 };
  }
  return position;
}
