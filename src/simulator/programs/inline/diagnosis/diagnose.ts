// Finds the likely mistakes in inline code or a schema, without PostgreSQL. It never decides a verdict.

import { findCyrillicLetters } from './alphabets.ts';
import { clauseMistakes, definitionMistakes } from './clauses.ts';
import { findJoinedCommands, findWrongCommands } from './command-lines.ts';
import { foreignClauses, foreignDefinitions, foreignSql } from './dialects.ts';
import { findConstantConditions, findParserError, findUnfinishedWork, findUnknownTopics } from './flow.ts';
import type { CodeHint } from './hint.ts';
import { findMisspelledKeywords, findUnknownNames } from './names.ts';
import { matchPatterns } from './patterns.ts';
import {
  findForeignPlaceholders,
  findMissingColons,
  findMisspelledParameters,
  findQuotedParameters,
} from './placeholders.ts';
import { findForeignComments, findOpenQuote, findUnbalancedBrackets, findWrappedStatements } from './punctuation.ts';
import { type CodeContext, type Finding, type Rule, readSchema, Source } from './source.ts';
import { findAmbiguousColumns, findMisplacedValues, findMisspelledWords, findMisusedColumns } from './values.ts';

const textRules = [findForeignComments, findOpenQuote, findCyrillicLetters, matchPatterns(foreignClauses, 'text')];

/** Each rule may assume that those above it found nothing. */
const codeRules: readonly Rule[] = [
  ...textRules,
  findWrappedStatements,
  findForeignPlaceholders,
  findUnbalancedBrackets,
  findQuotedParameters,
  findWrongCommands,
  findJoinedCommands,
  matchPatterns(foreignSql, 'statement'),
  findMisspelledKeywords,
  matchPatterns(clauseMistakes, 'statement'),
  findMissingColons,
  findUnknownNames,
  findMisspelledParameters,
  findUnknownTopics,
  findParserError,
  findMisusedColumns,
  findAmbiguousColumns,
  findMisplacedValues,
  findMisspelledWords,
  findConstantConditions,
  findUnfinishedWork,
];

const schemaRules: readonly Rule[] = [
  ...textRules,
  findUnbalancedBrackets,
  matchPatterns(foreignDefinitions, 'text'),
  matchPatterns(definitionMistakes, 'statement'),
  findMisspelledKeywords,
];

const maxRounds = 24;
const maxCharacters = 8000;

/**
 * Returns at most one hint for each line, in their order. It fixes each mistake in a copy before it looks for the next,
 * so that it reports no consequence of an earlier one. For that reason, it stops at an error that it cannot fix.
 */
export function diagnoseCode(original: string, context: CodeContext): CodeHint[] {
  if (original.length > maxCharacters) return [];
  const schema = readSchema(context.schema);
  const hints = new Map<number, CodeHint>();
  const unfixedLines = new Set<number>();
  let text = original;
  for (let round = 0; round < maxRounds; round++) {
    const source = new Source(text, context, schema);
    const finding = findNext(source, unfixedLines);
    if (!finding) break;
    const hint = toHint(finding, source);
    text = applyFix(finding, source);
    const isFixed = text !== source.text;
    // A line that stays wrong has no corrected version, so its hint names both causes.
    const earlier = hints.get(hint.line);
    if (!earlier || !isFixed) hints.set(hint.line, earlier ? withCause(earlier, hint) : hint);
    if (isFixed) continue;
    unfixedLines.add(hint.line);
    if (!finding.mayRun) break;
  }
  const originalLines = original.split('\n');
  const fixedLines = text.split('\n').map((line, index) => (line === originalLines[index] ? '' : line.trim()));
  return [...hints.values()]
    .sort((one, other) => one.line - other.line)
    .map((hint) => ({ ...hint, correctedLine: (!unfixedLines.has(hint.line) && fixedLines[hint.line - 1]) || null }));
}

function withCause(hint: CodeHint, { cause }: CodeHint): CodeHint {
  if (cause.en === hint.cause.en) return hint;
  return {
    ...hint,
    cause: { en: `${hint.cause.en} (also: ${cause.en})`, ru: `${hint.cause.ru} (кроме того, ${cause.ru})` },
  };
}

function findNext(source: Source, skippedLines: ReadonlySet<number>): Finding | undefined {
  for (const rule of source.context.role === 'schema' ? schemaRules : codeRules)
    for (const finding of rule(source)) if (!skippedLines.has(toHint(finding, source).line)) return finding;
  return undefined;
}

function toHint({ at, cause, mayRun = false }: Finding, source: Source): CodeHint {
  const start = at.start + Math.max(0, source.slice(at).search(/\S/));
  const [word = ''] = source.text.slice(start, at.end).split('\n', 1);
  const line = countLines(source.text.slice(0, start));
  return {
    line,
    column: start - source.lineStart(start) + 1,
    word: word.trimEnd(),
    cause,
    correctedLine: null,
    mayRun,
  };
}

/** Keeps the numbers of the lines. */
function applyFix({ at, replaces = at, fix }: Finding, source: Source): string {
  const { text } = source;
  if (fix === undefined || countLines(fix) !== countLines(source.slice(replaces))) return text;
  return text.slice(0, replaces.start) + fix + text.slice(replaces.end);
}

function countLines(text: string): number {
  return text.split('\n').length;
}
