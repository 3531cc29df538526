// Parses a solution file, and maps errors to its lines.

import { assertDefined } from '../../common/base/assert.ts';
import { decodeText } from '../../common/base/encoding.ts';
import type { Diagnostic } from '../../common/model/diagnostic.ts';
import type { Language } from '../../common/model/text.ts';
import { listPlainTexts, openDocument, reportOddCharacters, sortAndDeduplicate } from '../../common/yaml/document.ts';
import { normalizeSource } from '../../common/yaml/normalize-source.ts';
import { findOddCharacters, findSwallowedSyntax } from '../../common/yaml/odd-characters.ts';
import { pairsOf } from '../../common/yaml/reader.ts';
import { withKeys } from '../../common/yaml/rewrite.ts';
import type { LoadedScenario } from '../../simulator/load/load.ts';
import { type CodeHint, describeHint } from '../../simulator/programs/inline/diagnosis/hint.ts';
import { diagnosticSentence } from '../../simulator/report/errors/diagnostics.ts';
import { LineIndex } from '../../simulator/report/errors/line-index.ts';
import type { Challenge, Solution } from '../../simulator/scenario/challenge.ts';
import { type ParsedSolution, solution as solutionGrammar } from '../../simulator/scenario/grammar/challenge.ts';
import { linkSolution } from '../../simulator/scenario/link/solution.ts';
import { expandUnnamedParts } from '../../simulator/scenario/unnamed-parts.ts';
import type { PartHint } from './diagnose-parts.ts';
import type { DiagnosedResult } from './diagnose-verdict.ts';
import type { MovesResult } from './grade-moves.ts';
import { findChallengeId } from './solution-format.ts';
import { solutionMessages } from './solution-texts.ts';

export interface SolutionError {
  /** The 1-based line in the solution file; null if the error has no place in it. */
  readonly line: number | null;
  readonly message: string;
  /** The parts of the message, with the text that they refer to. Only for the text report. */
  readonly details?: { readonly hint: CodeHint; readonly text: string };
}

interface PartLocation {
  /** The key above the text, as the file spells it. */
  readonly name: string;
  readonly keyLine: number;
  /** How the text's lines relate to the file's: one to one, joined by YAML, or written as escapes in quotes. */
  readonly lines: 'same' | 'joined' | 'escaped';
}

export interface SolutionFile extends Solution {
  readonly source: LineIndex;
  /** The texts for an editor. Those in `texts` start with empty lines, to match the file's line numbers. */
  readonly unpaddedTexts: Solution['texts'];
  /** By part id. */
  readonly locations: ReadonlyMap<string, PartLocation>;
  readonly moveLines: readonly number[];
}

export interface InvalidSolution {
  readonly source: LineIndex;
  readonly errors: readonly SolutionError[];
  /** Further suspicious lines. */
  readonly hints?: readonly SolutionError[];
  /** A file of the correct shape, if this one does not resemble a solution at all. */
  readonly example?: string;
  /** The id of the other challenge that the file was saved for. */
  readonly savedFor?: string;
}

/** Changes no part. */
export const emptySolution: SolutionFile = {
  source: new LineIndex(''),
  texts: {},
  unpaddedTexts: {},
  locations: new Map(),
  moves: [],
  moveLines: [],
  schedule: [],
};

export function toUnreadableSolution(message: string): InvalidSolution {
  return { source: new LineIndex(''), errors: [{ line: null, message }] };
}

export function parseSolutionFile(bytes: Uint8Array, loaded: LoadedScenario): SolutionFile | InvalidSolution {
  const text = decodeText(bytes);
  if (text === null) return toUnreadableSolution(solutionMessages.notText[loaded.lang]);
  return parseSolution(new LineIndex(normalizeSource(text)), loaded);
}

function parseSolution(source: LineIndex, { scenario, lang }: LoadedScenario): SolutionFile | InvalidSolution {
  const challenge = assertDefined(scenario.challenge, 'challenge');
  // Challenges share the names of their parts, so the keys alone do not reveal a mix-up.
  const savedId = findChallengeId(source.text);
  if (savedId !== null && savedId !== scenario.id) {
    const message = solutionMessages.otherChallenge(savedId, scenario.id)[lang];
    return { source, errors: [{ line: 1, message }], savedFor: savedId };
  }
  const toInvalidSolution = (diagnostics: readonly Diagnostic[]) => ({
    source,
    errors: sortAndDeduplicate(diagnostics).map((diagnostic) => ({
      line: source.at(diagnostic.span.start).line,
      message: diagnosticSentence(diagnostic, lang),
    })),
  });
  const opened = openDocument(source.text);
  const keys = Object.keys(solutionGrammar.fields);
  const mentionsKey = keys.some((key) => source.text.includes(key));
  if (opened.kind === 'diagnostics') {
    // YAML errors would not help someone who passed bare SQL.
    const isMeantAsYaml = opened.diagnostics[0]?.code !== 'empty' && mentionsKey;
    return isMeantAsYaml ? toInvalidSolution(opened.diagnostics) : explainShape(source, challenge, lang);
  }
  const { root, reader } = opened;
  const oddCharacters = listPlainTexts(root).flatMap((span) => findSwallowedSyntax(source.text, span) ?? []);
  if (mentionsKey && oddCharacters.length > 0) return toInvalidSolution(oddCharacters);
  if (!pairsOf(root).some(({ key }) => keys.includes(String(key)))) {
    const causes = mentionsKey ? findOddCharacters(source.text) : [];
    return causes.length > 0 ? toInvalidSolution(causes) : explainShape(source, challenge, lang);
  }
  expandUnnamedParts(root, challenge.parts, reader);
  const parsed = reader.errorCount === 0 && solutionGrammar.read(root, reader);
  const solution = parsed && reader.errorCount === 0 && linkSolution(parsed, challenge, scenario, reader);
  if (solution && reader.errorCount === 0) return locateSolution(solution, parsed, source);
  reportOddCharacters(source.text, reader);
  // Such a character in an indentation also causes an error on the line above.
  const causes = reader.diagnostics.filter(({ code }) => code === 'odd-character');
  return toInvalidSolution(causes.length > 0 ? causes : reader.diagnostics);
}

function explainShape(source: LineIndex, challenge: Challenge, lang: Language): InvalidSolution {
  const { kind, parts, faults } = challenge;
  const starter: Record<string, object> =
    kind === 'break' ? { moves: [{ step: 1, operation: 'commit', fault: faults[0] }] } : {};
  if (kind === 'schedule') starter.schedule = challenge.interleaved;
  for (const part of parts.filter(({ solution }) => solution !== null))
    starter[part.kind] = { ...starter[part.kind], [part.of]: `${part.start}\n` };
  const message = solutionMessages.wrongShape(Object.keys(starter).join(', '))[lang];
  return { source, errors: [{ line: null, message }], example: withKeys('', starter) };
}

/** Pads each text with leading empty lines, so that every message about a line uses its number in the file. */
function locateSolution(solution: Solution, parsed: ParsedSolution, source: LineIndex): SolutionFile {
  const texts = { ...solution.texts };
  const locations = new Map<string, PartLocation>();
  for (const kind of ['schema', 'code'] as const)
    for (const { name, value } of parsed[kind] ?? []) {
      if (!value) continue;
      const id = `${kind}:${name.value}`;
      const rawText = source.text.slice(value.span.start, value.span.end);
      const isBlock = rawText.startsWith('|');
      const lines = lineLayout(rawText, isBlock);
      const writtenName = source.text.slice(name.span.start, name.span.end);
      locations.set(id, { name: writtenName, keyLine: source.at(name.span.start).line, lines });
      // A block's text starts on the line after its `|`.
      const firstLine = source.at(value.span.start).line + (isBlock ? 1 : 0);
      if (lines === 'same') texts[id] = '\n'.repeat(firstLine - 1) + texts[id];
    }
  const moveLines = (parsed.moves?.value ?? parsed.schedule ?? []).map(({ span }) => source.at(span.start).line);
  return { ...solution, texts, unpaddedTexts: solution.texts, source, locations, moveLines };
}

function lineLayout(rawText: string, isBlock: boolean): 'same' | 'escaped' | 'joined' {
  if (isBlock) return 'same';
  if (rawText.includes('\\n')) return 'escaped';
  return rawText.includes('\n') ? 'joined' : 'same';
}

export function locateMoveError(
  { index, why }: MovesResult & { readonly kind: 'mistake' },
  { source, moveLines }: SolutionFile,
  lang: Language,
): InvalidSolution {
  return { source, errors: [{ line: moveLines[index] ?? null, message: why[lang] }] };
}

/** Lines that YAML has joined get no hints, because they are not what the student wrote. */
export function locateHints(hints: readonly PartHint[], file: SolutionFile, lang: Language): SolutionError[] {
  return hints
    .filter(({ part }) => file.locations.get(part)?.lines !== 'joined')
    .flatMap((hint) => locateCodeError({ ...hint, kind: 'mistake', why: describeHint(hint), cause: hint }, file, lang));
}

export function locateCodeError(
  { part, line, why, cause }: DiagnosedResult & { readonly kind: 'mistake' },
  { locations, texts }: SolutionFile,
  lang: Language,
): SolutionError[] {
  const location = locations.get(part ?? '');
  const details = cause && { details: { hint: cause, text: texts[cause.part] ?? '' } };
  if (location?.lines === 'same') return [{ line: line ?? location.keyLine, message: why[lang], ...details }];
  // The error may be in starter code, for example if the solution's schema dropped a table that the code uses.
  const lineSuffix = line === null ? '' : `:${line}`;
  const place = part === null ? '' : `${part.replace(':', '.')}${lineSuffix}: `;
  const error = { line: location?.keyLine ?? null, message: place + why[lang] };
  if (location?.lines !== 'joined') return [error];
  return [
    { line: location.keyLine, message: solutionMessages.joinedLines(location.name)[lang] },
    ...(cause ? [] : [error]),
  ];
}
