import { isMap, isScalar, isSeq, type Node, type Scalar } from 'yaml';
import type { Span } from '../../../common/model/diagnostic.ts';
import type { FoundValue } from '../../../common/model/expected.ts';
import {
  describeNode,
  isRestOfText,
  pairsOf,
  type Reader,
  sourceOf,
  spanOf,
  valueNode,
} from '../../../common/yaml/reader.ts';
import { integer, type Rule, sqlValue, text } from '../../../common/yaml/rules.ts';
import { parseTemplate, type Template, type ValueTemplate } from '../../../common/yaml/template.ts';

function readTemplate(source: string, span: Span, reader: Reader): Template | undefined {
  const parsed = parseTemplate(source);
  if (parsed.kind === 'template') return parsed.template;
  return reader.report('wrong-expression', span, { found: parsed.text, why: 'syntax' });
}

/** A scalar that may contain `${...}` expressions, or null. */
export const value: Rule<{ readonly template: ValueTemplate; readonly span: Span }> = {
  expects: 'template-or-null',
  schema: sqlValue.schema,
  read: (node, reader) => {
    if (!isScalar(node)) return reader.wrongType(node, value.expects);
    const span = spanOf(node);
    if (node.value === null) return { template: null, span };
    const template = readTemplate(sourceOf(node), span, reader);
    return template && { template, span };
  },
};

/** Non-empty text that may contain `${...}` expressions. */
export const template: Rule<{ readonly template: Template; readonly span: Span }> = {
  expects: 'template',
  schema: text.schema,
  read: (node, reader) => {
    const source = text.read(node, reader);
    const parsed = source && readTemplate(source.value, source.span, reader);
    return parsed && { template: parsed, span: source.span };
  },
};

/** Pieces of JSON text and templates. Each template becomes a JSON string or null. */
export interface JsonTemplate {
  readonly json: readonly (string | { readonly template: ValueTemplate })[];
}

/** A record's value: text, null or JSON. */
export type Payload = ValueTemplate | JsonTemplate;

export function isJson(payload: Payload): payload is JsonTemplate {
  return payload !== null && 'json' in payload;
}

export interface ParsedPayload {
  readonly payload: Payload;
  readonly span: Span;
  /** An `event_id` that is not a string. By default, invariants treat such a record as having no event. */
  readonly nonStringEventId?:
    | { readonly span: Span; readonly isNumber: boolean; readonly found: NonNullable<FoundValue> }
    | undefined;
}

/**
 * A record's value: a mapping or list becomes JSON, text stays as it is, and null is a tombstone. A nested number or
 * boolean keeps its type only if JSON spells it the same way: 900 stays a number, 0900 becomes the string "0900".
 */
export const payload: Rule<ParsedPayload> = {
  expects: 'payload',
  schema: { type: ['object', 'array', 'string', 'number', 'boolean', 'null'] },
  read: (node, reader) => {
    if (isScalar(node)) {
      const parsed = value.read(node, reader);
      return parsed && { payload: parsed.template, span: parsed.span };
    }
    const diagnosticsBefore = reader.diagnostics.length;
    const json = jsonParts(node, reader);
    if (reader.diagnostics.length > diagnosticsBefore) return undefined;
    return { payload: { json: mergeLiterals(json) }, span: spanOf(node), nonStringEventId: findNonStringEventId(node) };
  },
};

function findNonStringEventId(node: Node): ParsedPayload['nonStringEventId'] {
  const pair = pairsOf(node).find(({ key }) => isScalar(key) && sourceOf(key) === 'event_id');
  const id = pair && valueNode(pair);
  if (!id || (isScalar(id) && id.value !== null && !isJsonLiteral(id))) return undefined;
  return { span: spanOf(id), isNumber: isScalar(id) && typeof id.value === 'number', found: describeNode(id) };
}

function jsonParts(node: Node, reader: Reader): JsonTemplate['json'] {
  if (isMap(node)) {
    const members = pairsOf(node).map((pair) => {
      const key = text.read(pair.key, reader);
      if (key && isRestOfText(pair, node)) reader.report('unquoted-text', key.span, { rest: key.value });
      return [`${JSON.stringify(key?.value ?? '')}:`, ...jsonParts(valueNode(pair), reader)];
    });
    return ['{', ...withCommas(members), '}'];
  }
  if (isSeq(node)) return ['[', ...withCommas(node.items.map((item) => jsonParts(item as Node, reader))), ']'];
  if (!isScalar(node)) {
    reader.wrongType(node, payload.expects);
    return [];
  }
  if (node.value === null) return ['null'];
  const source = sourceOf(node);
  if (isJsonLiteral(node)) return [source];
  const parsed = readTemplate(source, spanOf(node), reader);
  if (!parsed) return [];
  const [firstPart] = parsed;
  return parsed.length === 1 && typeof firstPart === 'string' ? [JSON.stringify(firstPart)] : [{ template: parsed }];
}

/** Whether the scalar is an unquoted number or boolean that JSON spells the same way. */
export function isJsonLiteral(node: Scalar): boolean {
  return node.type === 'PLAIN' && typeof node.value !== 'string' && JSON.stringify(node.value) === sourceOf(node);
}

function withCommas(items: readonly JsonTemplate['json'][]): JsonTemplate['json'] {
  return items.flatMap((item, index) => (index === 0 ? item : [',', ...item]));
}

function mergeLiterals(parts: JsonTemplate['json']): JsonTemplate['json'] {
  const result: JsonTemplate['json'][number][] = [];
  let literalRun: string[] = [];
  for (const part of parts) {
    if (typeof part === 'string') {
      literalRun.push(part);
      continue;
    }
    if (literalRun.length > 0) result.push(literalRun.join(''));
    literalRun = [];
    result.push(part);
  }
  if (literalRun.length > 0) result.push(literalRun.join(''));
  return result;
}

/** The text of a payload; undefined if it contains expressions. */
export function constantPayload(parsed: Payload): string | null | undefined {
  if (parsed === null) return null;
  const parts = isJson(parsed) ? parsed.json : parsed;
  return parts.every((part) => typeof part === 'string') ? parts.join('') : undefined;
}

/** A line of inline code. Comments and blank lines count too. */
export const codeLineRule = integer(1, 100_000);
