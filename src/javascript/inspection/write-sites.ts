import { readFileSync } from 'node:fs';
import type { Debugger } from 'node:inspector';
import { SourceMap } from 'node:module';
import { basename } from 'node:path';
import type { SourceSite } from '../../common/model/program-module.ts';
import { locatePosition } from '../call-stack.ts';
import type { Inspector, Script } from './inspector.ts';
import type { ReachableCode, ReachedFunction } from './reachable-code.ts';
import { findSourceWrites } from './source-writes.ts';

export interface WriteSite {
  /** The statement or the call that contains the write. */
  readonly position: Debugger.Location;
  /** It may have to read a source map. */
  describe(): SourceSite;
}

/** How far before a write its statement may start. */
const statementChars = 1000;

/** Lists the writes in the user's functions that a program can call. */
export function listWriteSites({ inspector, functions }: ReachableCode): WriteSite[] {
  const sites = functions.flatMap((reached) => (reached.packageName === null ? findSites(inspector, reached) : []));
  // A function may be reached both directly and as part of the one that creates it.
  return [...new Map(sites.map((site) => [JSON.stringify(site.position), site])).values()];
}

function findSites(inspector: Inspector, { source, script, line, readVariables }: ReachedFunction): WriteSite[] {
  const writes = findSourceWrites(source, readVariables());
  if (writes.length === 0) return [];
  const text = inspector.readSource(script);
  const lineStarts = [0, ...[...text.matchAll(/\r\n|[\n\r\u2028\u2029]/g)].map((end) => end.index + end[0].length)];
  const start = text.lastIndexOf(source, (lineStarts[line - script.startLine + 1] ?? text.length) - 1);
  if (start < 0) return [];
  const toPosition = (offset: number) => {
    const index = lineStarts.findLastIndex((lineStart) => lineStart <= offset);
    const columnNumber = offset - (lineStarts[index] ?? 0) + (index === 0 ? script.startColumn : 0);
    return { scriptId: script.scriptId, lineNumber: index + script.startLine, columnNumber };
  };
  return writes.flatMap(({ offset, label }) => {
    // V8 lists only the first 1,000 locations of a range.
    const from = toPosition(start + Math.max(1, offset - statementChars));
    const location = inspector.listLocations(from, toPosition(start + offset + 1)).at(-1);
    // A return belongs to a callback that precedes the write.
    if (!location || location.type === 'return') return [];
    const { type: _type, ...position } = location;
    return { position, describe: () => ({ location: locateInSource(script, position), label }) };
  });
}

function locateInSource(script: Script, { lineNumber, columnNumber = 0 }: Debugger.Location): string {
  const entry = loadSourceMap(script)?.findEntry(lineNumber, columnNumber);
  if (entry && 'originalSource' in entry) return `${basename(entry.originalSource)}:${entry.originalLine + 1}`;
  return locatePosition(script.url, lineNumber, columnNumber) ?? `${basename(script.url)}:${lineNumber + 1}`;
}

/** Returns null if the map is missing or invalid. */
function loadSourceMap({ url, sourceMapURL }: Script): SourceMap | null {
  if (!sourceMapURL) return null;
  try {
    const [, inline] = /^data:[^,]*base64,(.*)/.exec(sourceMapURL) ?? [];
    const bytes = inline ? Buffer.from(inline, 'base64') : readFileSync(new URL(sourceMapURL, url));
    return new SourceMap(JSON.parse(bytes.toString()));
  } catch {
    return null;
  }
}
