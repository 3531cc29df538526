import type { Node } from 'yaml';
import { platform } from '#platform';
import { type Diagnostic, isWarning } from '../model/diagnostic.js';
import { scenario as scenarioRule } from './grammar/scenario.js';
import type { ReadFile } from './link/databases.js';
import { Linker } from './link/scenario.js';
import { readableText } from './readable-text.js';
import type { Scenario } from './scenario.js';
import { addWarnings } from './warnings.js';
import { oddCharacters } from './yaml/odd-characters.js';
import { Reader } from './yaml/reader.js';
import { parseYaml } from './yaml/syntax.js';

export type Loaded =
  | { readonly kind: 'scenario'; readonly scenario: Scenario; readonly warnings: readonly Diagnostic[] }
  | { readonly kind: 'diagnostics'; readonly diagnostics: readonly Diagnostic[] };

/** Without files: whoever has none to give has no scenario that needs one. */
const noFiles: ReadFile = () => ({ problem: 'not-available' });

/**
 * Reads a scenario. All that is wrong with it comes in one go, in the order of the text; nothing is thrown.
 * `readFile` gives the SQL files that the scenario names.
 */
export function loadScenario(source: string, readFile: ReadFile = noFiles): Loaded {
  const text = readableText(source);
  const { document, lines, diagnostics, lost } = parseYaml(text);
  if (diagnostics.length > 0) {
    // What the parser says of the rest follows from them.
    const odd = diagnostics.some(({ code }) => code === 'too-deep') ? [] : oddCharacters(text);
    return { kind: 'diagnostics', diagnostics: inOrder([...(odd.length > 0 ? odd : diagnostics), ...lost]) };
  }
  if (!document?.contents || (document.contents as Node).range?.[0] === (document.contents as Node).range?.[1]) {
    return { kind: 'diagnostics', diagnostics: [{ code: 'empty', args: {}, span: { start: 0, end: 0 } }] };
  }
  const reader = new Reader(text, (offset) => lines.linePos(offset).line);
  const read = scenarioRule.read(document.contents, reader);
  const hashOf = (files: readonly string[]) => platform.sha256([text, ...files].join('\0'));
  const scenario = read && new Linker(read, reader, readFile).link(hashOf);
  const isRight = scenario && reader.diagnostics.every(({ code }) => isWarning(code));
  if (isRight) addWarnings(scenario, read, reader);
  for (const each of lost) if (!isToldAlready(each, reader)) reader.diagnostics.push(each);
  if (!isRight) reportOddCharacters(text, reader);
  const said = inOrder(reader.diagnostics);
  return isRight ? { kind: 'scenario', scenario, warnings: said } : { kind: 'diagnostics', diagnostics: said };
}

/** The same `#` may have cut a statement within its quotes, which is an error. */
function isToldAlready({ span }: Diagnostic, { diagnostics }: Reader): boolean {
  return diagnostics.some((each) => each.code === 'comment-cuts-text' && each.span.start === span.start);
}

/** Of a line with such a character nothing else is said. */
function reportOddCharacters(text: string, reader: Reader): void {
  const odd = oddCharacters(text);
  const lines = new Set(odd.map(({ span }) => reader.lineOf({ span })));
  const others = reader.diagnostics.filter(({ span }) => !lines.has(reader.lineOf({ span })));
  reader.diagnostics.splice(0, Infinity, ...others, ...odd);
}

/** In the order of the text, each once: the steps that branches share are read for each of them. */
function inOrder(diagnostics: readonly Diagnostic[]): Diagnostic[] {
  const different = new Map(diagnostics.map((diagnostic) => [JSON.stringify(diagnostic), diagnostic]));
  return [...different.values()].sort((first, second) => first.span.start - second.span.start);
}
