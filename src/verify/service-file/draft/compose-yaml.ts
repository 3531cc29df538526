// Parses and merges the YAML of compose files. Every scalar in the result is a string or null.

import { isNode, Pair, parseDocument, type Scalar, visit, YAMLMap } from 'yaml';
import type { LocalText } from '../../../common/model/text.ts';
import { type DraftHost, readText } from './host.ts';
import { draftTexts } from './texts.ts';

/** The compose file cannot be used at all. */
export class ComposeError extends Error {
  readonly text: LocalText;

  constructor(text: LocalText) {
    super(text.en);
    this.text = text;
  }
}

export type Mapping = Readonly<Record<string, unknown>>;
type KeyPath = readonly string[];

export interface ComposeDocument {
  readonly root: Mapping;
  /** The keys with `!reset` or `!override`, which discard the earlier value. */
  readonly replaced: readonly KeyPath[];
}

export const isMapping = (value: unknown): value is Mapping =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
export const toMapping = (value: unknown): Mapping => (isMapping(value) ? value : {});
export const toList = (value: unknown): unknown[] => [value ?? []].flat();
export const toText = (value: unknown): string => (typeof value === 'string' ? value : '');
/** Expands the short syntax of a key, in which a string stands for `{key: string}`. */
export const toLongSyntax = (value: unknown, key: string): Mapping => (isMapping(value) ? value : { [key]: value });

export function mapValues(mapping: unknown, convert: (value: unknown, key: string) => unknown): Mapping {
  return Object.fromEntries(Object.entries(toMapping(mapping)).map(([key, value]) => [key, convert(value, key)]));
}

/** Converts every string that is not a key. */
export function mapTexts(value: unknown, convert: (text: string) => string): unknown {
  if (typeof value === 'string') return convert(value);
  if (Array.isArray(value)) return value.map((item) => mapTexts(item, convert));
  return isMapping(value) ? mapValues(value, (item) => mapTexts(item, convert)) : value;
}

/** @throws ComposeError */
export function parseCompose(path: string, host: DraftHost): ComposeDocument {
  const text = readText(path, host);
  const name = host.values.toReferences(host.relativePath(path));
  if (text === undefined) host.mark(draftTexts.missingFile(name));
  const document = parseDocument(text ?? '', { merge: true, logLevel: 'error' });
  // The parser's message quotes the source, which may contain a secret.
  const error = document.errors.find(({ code }) => code !== 'MULTIPLE_DOCS');
  if (error) throw new ComposeError(draftTexts.invalidYaml(name, error.linePos?.[0].line ?? 1));
  if (document.errors.length > 0) host.mark(draftTexts.severalDocuments(name));
  visit(document, {
    Scalar: (position, node) => {
      if (position === 'key' || node.type !== 'PLAIN' || node.value === null || node.tag?.endsWith(':str')) return;
      const value = formatScalar(node);
      if (value === undefined) host.mark(draftTexts.unquoted(node.source ?? ''));
      node.value = value ?? node.source;
    },
    // Tags do not survive the conversion to plain data, so they become keys.
    Pair: (_, pair) => {
      if (!isNode(pair.value) || !['!reset', '!override'].includes(pair.value.tag ?? '')) return;
      const wrapper = new YAMLMap();
      wrapper.items.push(new Pair(pair.value.tag, pair.value));
      delete pair.value.tag;
      pair.value = wrapper;
    },
  });
  try {
    const replaced: KeyPath[] = [];
    return { root: toMapping(extractTags(document.toJS({ maxAliasCount: 10_000 }), [], replaced)), replaced };
  } catch {
    throw new ComposeError(draftTexts.invalidAlias(name));
  }
}

/** Compose reformats unquoted values: `1.10` becomes `1.1`. Returns undefined for dates and exponential notation. */
function formatScalar({ value, source = '' }: Scalar): string | undefined {
  const digits = source.replace(/(?<=\d)_+/g, '');
  if (/^[-+]?0[0-7]+$/.test(digits)) return String(Number.parseInt(digits, 8));
  if (/^[-+]?\d{1,19}$/.test(digits)) return String(BigInt(digits));
  if (/^\d{4}-\d\d?-\d\d?(?:$|[Tt ]\d\d?:)/.test(source)) return undefined;
  const isExtreme = typeof value === 'number' && value !== 0 && !(Math.abs(value) >= 1e-4 && Math.abs(value) < 1e6);
  return isExtreme ? undefined : String(value);
}

function extractTags(value: unknown, path: KeyPath, replaced: KeyPath[]): unknown {
  if (Array.isArray(value)) return value.map((item) => extractTags(item, path, []));
  if (!isMapping(value)) return value;
  if ('!reset' in value || '!override' in value) {
    replaced.push(path);
    return extractTags(value['!override'], path, replaced);
  }
  const entries = Object.entries(mapValues(value, (item, key) => extractTags(item, [...path, key], replaced)));
  return Object.fromEntries(entries.filter(([, item]) => item !== undefined));
}

export function pathsBelow(paths: readonly KeyPath[], key: string): KeyPath[] {
  return paths.filter(([first]) => first === key).map((path) => path.slice(1));
}

/** Mappings merge by key, and lists are appended, except for commands. */
export function merge(base: Mapping, override: Mapping, replaced: readonly KeyPath[] = []): Mapping {
  const merged = new Map(Object.entries(base));
  for (const [key = '', ...rest] of replaced) if (rest.length === 0) merged.delete(key);
  for (const [key, value] of Object.entries(override)) {
    const earlier = merged.get(key);
    const isAppended = Array.isArray(earlier) && Array.isArray(value) && !['command', 'entrypoint'].includes(key);
    if (isMapping(earlier)) merged.set(key, merge(earlier, toMapping(value), pathsBelow(replaced, key)));
    else merged.set(key, isAppended ? [...earlier, ...value] : value);
  }
  return Object.fromEntries(merged);
}
