// Adds the diagnosis of inline code to the diagnostics of a scenario file. The loader does not do this itself, because
// `runScenario()` returns its warnings, and users store them.

import { isMap, isScalar, type Scalar, visit } from 'yaml';
import type { Diagnostic, Span } from '../../common/model/diagnostic.js';
import { normalizeSource } from '../../common/yaml/normalize-source.js';
import { spanOf } from '../../common/yaml/reader.js';
import { parseUnexpanded } from '../../common/yaml/syntax.js';
import { diagnoseCode } from '../../simulator/programs/inline/diagnosis/diagnose.js';
import { describeHint, locateHint } from '../../simulator/programs/inline/diagnosis/hint.js';
import type { CodeContext } from '../../simulator/programs/inline/diagnosis/source.js';
import { locateLines } from '../../simulator/scenario/link/code.js';
import type { LoadResult } from '../../simulator/scenario/load.js';
import type { Scenario } from '../../simulator/scenario/scenario.js';
import { describeScope } from './scope.js';

interface CodeBlock {
  readonly value: string;
  readonly span: Span;
  readonly context: CodeContext;
}

/** Returns the errors and warnings of `loaded` too. A file that was valid stays valid. */
export function diagnoseScenario(source: string, loaded: LoadResult): readonly Diagnostic[] {
  const text = normalizeSource(source);
  let diagnostics = loaded.kind === 'scenario' ? loaded.warnings : loaded.diagnostics;
  for (const block of listCodeBlocks(text, loaded.kind === 'scenario' ? loaded.scenario : null))
    diagnostics = withHints(diagnostics, block, text);
  return diagnostics;
}

function withHints(diagnostics: readonly Diagnostic[], block: CodeBlock, text: string): readonly Diagnostic[] {
  const hints = diagnoseCode(block.value, block.context);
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
    if (earlier) replaced.add(earlier);
    return { code: earlier?.code ?? 'suspicious-code', span, args: { line: hint.line, why: describeHint(hint) } };
  });
  return [...diagnostics.filter((found) => !replaced.has(found)), ...added].sort(
    (one, other) => one.span.start - other.span.start,
  );
}

/** Finds the code of the processes, of the branches and of a challenge's solutions. */
function listCodeBlocks(text: string, scenario: Scenario | null): CodeBlock[] {
  const document = text.includes('code') ? parseUnexpanded(text).document : null;
  if (!document) return [];
  const blocks: CodeBlock[] = [];
  const add = (process: string, code: unknown, schemas?: unknown) => {
    const scope = scenario ? describeScope(process, scenario) : undefined;
    const role = scope?.role ?? document.getIn(['processes', process, 'program']);
    if (!isText(code) || (role !== 'handler' && role !== 'endpoint' && role !== 'poller')) return;
    const declared = scenario?.databases.find(({ name }) => name === scope?.database)?.schema;
    const replacement = isMap(schemas) ? schemas.get(scope?.database) : undefined;
    const sql = replacement ?? (declared?.kind === 'custom' ? declared.sql : null);
    const schema = typeof sql === 'string' ? sql : null;
    blocks.push({ value: code.value, span: spanOf(code), context: { fields: [], topics: [], ...scope, role, schema } });
  };
  visit(document, {
    Pair: (_, { key, value }) => {
      // These solutions are wrong on purpose.
      if (String(key) === 'must-lose' || String(key) === 'steps') return visit.SKIP;
      if (!isMap(value)) return undefined;
      const code: unknown = value.get('code', true);
      if (!isMap(code)) add(String(key), code);
      else for (const pair of code.items) add(String(pair.key), pair.value, value.get('schema'));
      return undefined;
    },
  });
  return blocks;
}

function isText(node: unknown): node is Scalar<string> {
  return isScalar(node) && typeof node.value === 'string';
}
