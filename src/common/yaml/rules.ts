import { isScalar, isSeq, type Node } from 'yaml';
import { parseDuration } from '../base/time.ts';
import type { Help } from '../model/diagnostic.ts';
import type { Expected, NameKind } from '../model/expected.ts';
import { toHyphenated } from '../model/vocabulary.ts';
import { toFlowText } from './flow-text.ts';
import { type Located, type Reader, sourceOf, spanOf } from './reader.ts';

/** Integers of at most 15 digits, which JavaScript represents exactly. */
export const unsignedInteger = /^(0|[1-9]\d{0,14})$/;
export const signedInteger = /^(0|-?[1-9]\d{0,14})$/;

/** A part of a JSON Schema (draft-07). */
export type JsonSchema = Readonly<Record<string, unknown>>;

/**
 * The grammar of one YAML node. `read` returns its value, or undefined after reporting an error. `expects` describes
 * the node for error messages, and `schema` describes it for editors.
 */
export interface Rule<T> {
  readonly expects: Expected;
  readonly schema: JsonSchema;
  read(node: Node, reader: Reader): T | undefined;
}

/** Scalars are read as source text, so editors must accept numbers and booleans as text too. */
const scalarTypes = ['string', 'number', 'boolean'];

/** The source text of a non-empty scalar. */
export const text: Rule<Located<string>> = {
  expects: 'text',
  schema: { type: scalarTypes },
  read: (node, reader) => {
    if (!isScalar(node) || sourceOf(node) === '') return reader.wrongType(node, text.expects, withoutList(node));
    return { value: sourceOf(node), span: spanOf(node) };
  },
};

export function withoutList(node: Node): Help {
  const [item, ...others] = isSeq(node) ? node.items : [];
  return isScalar(item) && others.length === 0 ? { edit: { span: spanOf(node), text: toFlowText(item) } } : {};
}

/** `separator` is the character between the words of such a text. It allows a correction of `maxPollRecords`. */
export function textMatching(pattern: RegExp, expects: Expected, separator?: string): Rule<Located<string>> {
  return {
    expects,
    // Editors do not support the `u` flag, so only the loader checks Unicode patterns.
    schema: pattern.unicode ? text.schema : { type: scalarTypes, pattern: pattern.source },
    read: (node, reader) => {
      if (!isScalar(node) || sourceOf(node) === '') return reader.wrongType(node, expects, withoutList(node));
      const value = sourceOf(node);
      const span = spanOf(node);
      if (pattern.test(value)) return { value, span };
      const help = separator ? { edit: { span, text: toHyphenated(value).replaceAll('-', separator) } } : {};
      return reader.wrongValue(span, expects, value, help);
    },
  };
}

/** An integer from `min` to `max`, inclusive. */
export function integer(min: number, max: number): Rule<Located<number>> {
  const expects: Expected = { is: 'whole', min, max };
  return {
    expects,
    schema: { type: 'integer', minimum: min, maximum: max },
    read: (node, reader) => {
      if (!isScalar(node)) return reader.wrongType(node, expects);
      const source = sourceOf(node);
      const value = signedInteger.test(source) ? Number(source) : Number.NaN;
      if (value >= min && value <= max) return { value, span: spanOf(node) };
      return reader.wrongValue(spanOf(node), expects, source);
    },
  };
}

export function oneOf<T extends string>(nameKind: NameKind, words: readonly T[]): Rule<Located<T>> {
  return {
    expects: { is: 'words', words },
    schema: { enum: words },
    read: (node, reader) => {
      const read = text.read(node, reader);
      if (!read) return undefined;
      const word = words.find((candidate) => candidate === read.value);
      return word === undefined ? reader.unknownName(nameKind, read, words) : { value: word, span: read.span };
    },
  };
}

export const trueOrFalse: Rule<Located<boolean>> = {
  expects: 'boolean',
  schema: { type: 'boolean' },
  read: (node, reader) => {
    if (!isScalar(node)) return reader.wrongType(node, trueOrFalse.expects);
    if (typeof node.value === 'boolean') return { value: node.value, span: spanOf(node) };
    return reader.wrongValue(spanOf(node), trueOrFalse.expects, sourceOf(node));
  },
};

/** A duration such as `5s`, read as milliseconds. */
export const duration: Rule<Located<number>> = {
  expects: 'duration',
  schema: { type: 'string', pattern: '^\\d{1,9}(ms|s|m|min|h|d)$' },
  read: (node, reader) => {
    const read = text.read(node, reader);
    if (!read) return undefined;
    const value = parseDuration(read.value);
    if (value !== null) return { value, span: read.span };
    return reader.wrongValue(read.span, duration.expects, read.value, respellDuration(read));
  },
};

/** Reads `5 minutes` or `30sec`. A bare number gets seconds as an example. */
function respellDuration({ value, span }: Located<string>): Help {
  const [, amount, unit = ''] = /^(\d+) *(ms|[smhd]|$)(?:ec|in|our|r|ay|$)/.exec(value) ?? [];
  return amount ? { edit: { span, text: amount + (unit || 's'), isExample: unit === '' } } : {};
}

/** An empty value or null. */
export const emptyValue: Rule<null> = {
  expects: 'nothing',
  schema: { type: 'null' },
  read: (node, reader) => (isScalar(node) && node.value === null ? null : reader.wrongType(node, emptyValue.expects)),
};

/** An ISO 8601 timestamp in UTC, kept as text. */
export const instant: Rule<Located<string>> = {
  expects: 'instant',
  schema: text.schema,
  read: (node, reader) => {
    const read = text.read(node, reader);
    if (!read) return undefined;
    const isIsoFormat = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,3})?Z$/.test(read.value);
    const milliseconds = isIsoFormat ? Date.parse(read.value) : Number.NaN;
    const wholeSeconds = read.value.slice(0, 'YYYY-MM-DDTHH:MM:SS'.length);
    // 30 February would silently become a day in March.
    const isRealDate = !Number.isNaN(milliseconds) && new Date(milliseconds).toISOString().startsWith(wholeSeconds);
    return isRealDate ? read : reader.wrongValue(read.span, instant.expects, read.value);
  },
};

/** The source text of any scalar. YAML's null (`~`, `null`) means SQL NULL. */
export const sqlValue: Rule<{ readonly sql: string | null }> = {
  expects: 'value-or-null',
  schema: { type: [...scalarTypes, 'null'] },
  read: (node, reader) => {
    if (!isScalar(node)) return reader.wrongType(node, sqlValue.expects);
    return { sql: node.value === null ? null : sourceOf(node) };
  },
};

/** Adds the help text that editors show. */
export function described<T>(description: string, rule: Rule<T>): Rule<T> {
  return { ...rule, schema: { ...rule.schema, description } };
}

/** The type of value that a rule reads, such as `ParsedStep`. Its names are not yet linked. */
export type Read<R> = R extends Rule<infer T> ? T : never;

/** Also accepts an empty value or null, for an operation whose arguments are optional. */
export function orNothing<T>(rule: Rule<T>): Rule<T | null> {
  return {
    expects: { is: 'either', of: [rule.expects, 'nothing'] },
    schema: { oneOf: [rule.schema, { type: 'null' }] },
    read: (node, reader) => (isScalar(node) && node.value === null ? null : rule.read(node, reader)),
  };
}
