// Adds the diagnosis of inline code and of `losses` to the diagnostics of a scenario file. The loader does not do this itself, because
// `runScenario()` returns its warnings, and users store them.

import type { Diagnostic } from '../../common/model/diagnostic.ts';
import { normalizeSource } from '../../common/yaml/normalize-source.ts';
import { findBlockRole } from '../programs/inline/commands.ts';
import { diagnoseCode } from '../programs/inline/diagnosis/diagnose.ts';
import { type CodeHint, describeHint, locateHint } from '../programs/inline/diagnosis/hint.ts';
import { type CodeBlock, listCodeBlocks } from '../scenario/code-blocks.ts';
import { locateLines } from '../scenario/link/code.ts';
import type { LoadResult } from '../scenario/load.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { diagnoseLosses } from './loss-placeholders.ts';
import { describeScope } from './scope.ts';

/** Returns the known errors and warnings too. A file that was valid stays valid. */
export function diagnoseScenario(
  source: string,
  loaded: LoadResult,
  known = loaded.kind === 'scenario' ? loaded.warnings : loaded.diagnostics,
): readonly Diagnostic[] {
  const text = normalizeSource(source);
  const scenario = loaded.kind === 'scenario' ? loaded.scenario : null;
  const diagnostics = diagnoseBlocks(text, known, scenario);
  const losses = scenario ? diagnoseLosses(text, scenario) : [];
  return losses.length === 0 ? diagnostics : [...diagnostics, ...losses].sort(compareByPosition);
}

/** Adds the diagnosis of inline code. `text` is normalized. */
export function diagnoseBlocks(
  text: string,
  known: readonly Diagnostic[],
  scenario: Scenario | null = null,
): readonly Diagnostic[] {
  let diagnostics = known;
  for (const block of listCodeBlocks(text))
    diagnostics = withHints(diagnostics, diagnoseBlock(block, scenario), block, text);
  return diagnostics;
}

const compareByPosition = (one: Diagnostic, other: Diagnostic) => one.span.start - other.span.start;

function withHints(
  diagnostics: readonly Diagnostic[],
  hints: readonly CodeHint[],
  block: CodeBlock,
  text: string,
): readonly Diagnostic[] {
  if (hints.length === 0) return diagnostics;
  const lines = block.value.split('\n');
  const lineSpans = locateLines(block, { text });
  const isInBlock = ({ span }: Diagnostic) => span.start >= block.span.start && span.start < block.span.end;
  const known = diagnostics
    .filter((found) => found.code === 'wrong-code' || found.code === 'unknown-command')
    .filter(isInBlock);
  const replaced = new Set<Diagnostic>();
  const added = hints.map((hint): Diagnostic => {
    const line = lines[hint.line - 1] ?? '';
    const lineSpan = lineSpans[hint.line - 1] ?? block.span;
    const offset = lineSpan.start - line.search(/\S/);
    const { start, end } = locateHint(hint, line);
    const span = lineSpan === block.span ? lineSpan : { start: offset + start, end: offset + end };
    const earlier = known.find(({ args }) => args.line === hint.line);
    const consequences = known.filter((found) => followsFrom(found, hint, hints, lines));
    for (const found of [...(earlier ? [earlier] : []), ...consequences]) replaced.add(found);
    const isError = [earlier, ...consequences].some((found) => found?.code === 'wrong-code');
    if (!isError)
      return { code: earlier?.code ?? 'suspicious-code', span, args: { line: hint.line, why: describeHint(hint) } };
    const edit =
      hint.correctedLine && lineSpan !== block.span ? { span: lineSpan, text: hint.correctedLine } : undefined;
    return { code: 'wrong-code', span, args: { line: hint.line, why: edit ? hint.cause : describeHint(hint) }, edit };
  });
  return [...diagnostics.filter((found) => !replaced.has(found)), ...added].sort(compareByPosition);
}

/** A line that should have opened a block, such as `try`, causes a problem at its `catch`, `else` or `end`. */
function followsFrom(
  { args: { line } }: Diagnostic<'wrong-code' | 'unknown-command'>,
  hint: CodeHint,
  hints: readonly CodeHint[],
  lines: readonly string[],
): boolean {
  const continuesBlock = /^\W*(?:end|else|catch|except|finally|rescue)\b/i.test(lines[line - 1] ?? '');
  const opensBlock = findBlockRole(hint.correctedLine ?? '') === 'opens' || /^\W*(?:begin )?try\b/i.test(hint.word);
  return opensBlock && continuesBlock && hint.line < line && hints.every((other) => other.line !== line);
}

function diagnoseBlock(
  { value, process, program, topics, schemaOf }: CodeBlock,
  scenario: Scenario | null,
): CodeHint[] {
  const scope = scenario ? describeScope(process, scenario) : undefined;
  const role = scope?.role ?? program;
  if (role !== 'handler' && role !== 'endpoint' && role !== 'poller') return [];
  const declared = scenario?.databases.find(({ name }) => name === scope?.database)?.schema;
  const sql = schemaOf(scope?.database ?? '') ?? (declared?.kind === 'custom' ? declared.sql : null);
  return diagnoseCode(value, { fields: [], topics, ...scope, role, schema: typeof sql === 'string' ? sql : null });
}
