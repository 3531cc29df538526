import { isMap, isScalar, isSeq, type Node } from 'yaml';
import type { Span } from '../model/diagnostic.ts';
import type { Expected } from '../model/expected.ts';
import { LANGUAGES, type LocalText } from '../model/text.ts';
import { findOurWord, type WordContext } from '../model/vocabulary.ts';
import { toFlowText } from './flow-text.ts';
import { findSimilarNames } from './nearest.ts';
import {
  isRestOfText,
  type Located,
  type NodePair,
  pairsOf,
  type Reader,
  sourceOf,
  spanOf,
  valueNode,
} from './reader.ts';
import { type JsonSchema, type Rule, text, withoutList } from './rules.ts';

export function list<T>(item: Rule<T>): Rule<T[]> {
  const expects: Expected = 'list';
  return {
    expects,
    schema: { type: 'array', items: item.schema },
    read: (node, reader) => {
      if (!isSeq(node)) {
        const isOneItem = isScalar(node) ? node.value !== null : pairsOf(node).length === 1;
        const help = isOneItem ? { edit: { span: spanOf(node), text: `[${toFlowText(node)}]` } } : {};
        return reader.wrongType(node, expects, help);
      }
      return node.items.map((child) => item.read(child as Node, reader)).filter((value) => value !== undefined);
    },
  };
}

/** A list, or a single item as shorthand for a list of one. */
export function oneOrMore<T>(item: Rule<T>): Rule<T[]> {
  const listRule = list(item);
  return {
    expects: { is: 'one-or-more', of: item.expects },
    schema: { oneOf: [item.schema, listRule.schema] },
    read: (node, reader) => {
      if (isSeq(node)) return listRule.read(node, reader);
      const value = item.read(node, reader);
      return value === undefined ? undefined : [value];
    },
  };
}

export interface Entry<T> {
  readonly name: Located<string>;
  readonly value: T;
}

/** A mapping whose keys the author chooses. `expects` describes it in error messages. */
export function entries<T>(
  key: Rule<Located<string>>,
  value: Rule<T>,
  expects: Expected = 'mapping',
): Rule<Entry<T>[]> {
  const { pattern } = key.schema;
  return {
    expects,
    schema: {
      type: 'object',
      additionalProperties: value.schema,
      ...(pattern === undefined ? {} : { propertyNames: { pattern } }),
    },
    read: (node, reader) => {
      if (!isMap(node)) return reader.wrongType(node, expects);
      return pairsOf(node).flatMap((pair) => {
        if (isRestOfText(pair, node)) return reportUnquotedText(pair, reader);
        const name = key.read(pair.key, reader);
        const errorsBefore = reader.errorCount;
        const read = value.read(valueNode(pair), reader);
        // Mark the name as broken, to avoid follow-up errors.
        if (name && (read === undefined || reader.errorCount > errorsBefore)) reader.markBroken(name.value);
        return name && read !== undefined ? [{ name, value: read }] : [];
      });
    },
  };
}

export interface Field<T, Required extends boolean> {
  readonly rule: Rule<T>;
  readonly required: Required;
  /** Replaces a required value that is missing or invalid. */
  readonly fallback?: T;
}

/**
 * Declares a required field. A missing or invalid value is always reported; with a `fallback`, the rest of the mapping
 * is still linked.
 */
export function required<T>(rule: Rule<T>, fallback?: T): Field<T, true> {
  return fallback === undefined ? { rule, required: true } : { rule, required: true, fallback };
}

export function optional<T>(rule: Rule<T>): Field<T, false> {
  return { rule, required: false };
}

export type Fields = Readonly<Record<string, Field<unknown, boolean>>>;
type ValueOf<F> = F extends Field<infer T, boolean> ? T : never;
export type FieldValues<F extends Fields> = {
  readonly [K in keyof F as F[K]['required'] extends true ? K : never]: ValueOf<F[K]>;
} & {
  readonly [K in keyof F as F[K]['required'] extends true ? never : K]?: ValueOf<F[K]> | undefined;
};

/**
 * A mapping with only these keys. Reads as undefined if a required field without a fallback is missing or invalid.
 * `context` selects the vocabulary for an unknown key.
 */
export function mapping<F extends Fields>(
  fields: F,
  context?: WordContext,
): Rule<FieldValues<F> & { readonly span: Span }> & { readonly fields: F } {
  const names = Object.keys(fields);
  const expects: Expected = { is: 'mapping-with', keys: names };
  return {
    fields,
    expects,
    schema: buildMappingSchema(fields),
    read: (node, reader) => {
      if (!isMap(node)) return reader.wrongType(node, expects, withoutList(node));
      const values = new Map<string, unknown>();
      const unknownKeys: Span[] = [];
      const misspelledKeys = new Set<string>();
      for (const pair of pairsOf(node)) {
        const key = text.read(pair.key, reader);
        if (!key) continue;
        const field = Object.hasOwn(fields, key.value) ? fields[key.value] : undefined;
        if (field) {
          values.set(key.value, field.rule.read(valueNode(pair), reader));
          continue;
        }
        if (isRestOfText(pair, node)) {
          reader.report('unquoted-text', key.span, { rest: key.value });
          continue;
        }
        reader.unknownKey(key, names, context, (name) => !node.has(name));
        const ourKey = context && findOurWord(key.value, context, names);
        if (ourKey && !fields[ourKey]?.required) reader.markGuess(key.span, valueNode(pair));
        reader.markNamesBroken(valueNode(pair));
        if (!ourKey) unknownKeys.push(key.span);
        for (const name of ourKey ? [ourKey] : findSimilarNames(key.value, names)) misspelledKeys.add(name);
      }
      let isComplete = true;
      for (const [name, field] of Object.entries(fields)) {
        if (!field.required || values.get(name) !== undefined) continue;
        // A misspelled key has already been reported as unknown.
        if (!values.has(name) && !misspelledKeys.has(name)) reader.missingKey(name, startOf(node), unknownKeys.shift());
        if (field.fallback === undefined) isComplete = false;
        else values.set(name, field.fallback);
      }
      // A list item, such as an invariant, defines its name with this key.
      if (!isComplete && node.has('name')) reader.markBroken(String(node.get('name')));
      if (!isComplete) return undefined;
      return { ...Object.fromEntries(values), span: spanOf(node) } as FieldValues<F> & { readonly span: Span };
    },
  };
}

function buildMappingSchema(fields: Fields): JsonSchema {
  const fieldEntries = Object.entries(fields);
  const requiredKeys = fieldEntries.filter(([, field]) => field.required).map(([name]) => name);
  return {
    type: 'object',
    properties: Object.fromEntries(fieldEntries.map(([name, { rule }]) => [name, rule.schema])),
    ...(requiredKeys.length > 0 ? { required: requiredKeys } : {}),
    additionalProperties: false,
  };
}

function reportUnquotedText({ key }: NodePair, reader: Reader): [] {
  reader.report('unquoted-text', spanOf(key), { rest: isScalar(key) ? sourceOf(key) : '' });
  return [];
}

/** The first character of a mapping. Errors about missing keys point there. */
function startOf(node: Node): Span {
  const { start, end } = spanOf(node);
  return { start, end: Math.min(end, start + 1) };
}

/** A rule that parses scalars with `first` and all other nodes with `second`. */
export function scalarOr<A, B>(first: Rule<A>, second: Rule<B>): Rule<A | B> {
  return {
    expects: { is: 'either', of: [first.expects, second.expects] },
    schema: { oneOf: [first.schema, second.schema] },
    read: (node, reader): A | B | undefined => (isScalar(node) ? first.read(node, reader) : second.read(node, reader)),
  };
}

/** A mapping with a short form: a scalar sets only the field `name`. */
export function shorthand<F extends Fields, Name extends keyof F & string>(
  name: Name,
  longForm: ReturnType<typeof mapping<F>>,
): Rule<FieldValues<F> & { readonly span: Span }> {
  const rule = longForm.fields[name]?.rule as Rule<unknown>;
  return {
    expects: { is: 'either', of: [rule.expects, longForm.expects] },
    schema: { oneOf: [rule.schema, longForm.schema] },
    read: (node, reader) => {
      if (!isScalar(node)) return longForm.read(node, reader);
      const value = rule.read(node, reader);
      if (value === undefined) return undefined;
      // The other fields are undefined, as if the long form had omitted them.
      return { [name]: value, span: spanOf(node) } as FieldValues<F> & { readonly span: Span };
    },
  };
}

/** A rule that parses lists with `first` and all other nodes with `second`. */
export function listOr<A, B>(first: Rule<A>, second: Rule<B>): Rule<A | B> {
  return {
    expects: { is: 'either', of: [first.expects, second.expects] },
    schema: { oneOf: [first.schema, second.schema] },
    read: (node, reader): A | B | undefined => (isSeq(node) ? first.read(node, reader) : second.read(node, reader)),
  };
}

/** A text for users. `plain` is true if the author gave one text for both languages. */
export interface ReadText extends LocalText {
  readonly span: Span;
  readonly plain: boolean;
}

export function toLocalText({ en, ru }: ReadText): LocalText {
  return { en, ru };
}

/** Reports a mapping that is really an unquoted text with a colon. Returns false for any other node. */
function reportColonInText(node: Node, reader: Reader): boolean {
  const keys = pairsOf(node).flatMap(({ key }) => (isScalar(key) ? sourceOf(key) : []));
  const [key] = keys;
  const hasBraces = reader.text[spanOf(node).start] === '{';
  const hasLanguage = LANGUAGES.some((language) => keys.some((name) => name.toLowerCase() === language));
  // Several keys of one word each are more likely to be misnamed languages.
  const isProse = keys.length === 1 || keys.some((name) => name.includes(' '));
  if (key === undefined || hasBraces || hasLanguage || !isProse) return false;
  reader.report('unquoted-text', spanOf(pairsOf(node)[0]?.key ?? node), { key });
  return true;
}

const translation: typeof text = {
  ...text,
  read: (node, reader) => (reportColonInText(node, reader) ? undefined : text.read(node, reader)),
};

const bothLanguages = mapping({ en: required(translation), ru: required(translation) });

/** One text for both languages, or one for each. */
export const localText: Rule<ReadText> = {
  expects: 'local-text',
  schema: { oneOf: [text.schema, bothLanguages.schema] },
  read: (node, reader) => {
    if (isScalar(node)) {
      const read = text.read(node, reader);
      return read && { en: read.value, ru: read.value, span: read.span, plain: true };
    }
    if (reportColonInText(node, reader)) return undefined;
    const read = bothLanguages.read(node, reader);
    return read && { en: read.en.value, ru: read.ru.value, span: read.span, plain: false };
  },
};

const emptySpan: Span = { start: 0, end: 0 };

/** The fallback for a missing name. */
export const noName: Located<string> = { value: '', span: emptySpan };

/** Adds the span to the value that `rule` reads. */
export function withSpan<T>(rule: Rule<T>): Rule<Located<T>> {
  return {
    ...rule,
    read: (node, reader) => {
      const value = rule.read(node, reader);
      return value === undefined ? undefined : { value, span: spanOf(node) };
    },
  };
}
