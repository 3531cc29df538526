// Secrets are masked in the report data rather than in the output, where wrapping, truncation and escaping would hide
// them from a search.

import type { TextReport } from '../../output/report/verify/text-report.js';
import { groupBy } from '../../verify/compare/groups.js';
import { listSavedTokens } from '../../verify/service-file/saved-tokens.js';
import type { Service } from '../../verify/service-file/service.js';

/** Replaces each secret in plain data with its template. Objects without secrets keep their identity. */
export type SecretMask = <Data>(data: Data) => Data;

/** A shorter value, such as `1` or `dev`, would match everywhere. */
const minSecretLength = 4;
/** A string of this length does not occur by chance, so it is masked even inside a word or as part of a secret. */
const distinctChars = 8;

/**
 * These keys hold our enum values, which reports use for lookups. A password such as `postgres` must not alter
 * `no-postgres`.
 */
const enumKeys = /^(?:kind|name|how|what|why|fault|event|reason|stoppedBy|server|way|trouble)$/;
const enumValue = /^[a-z]+(?:-[a-z]+)*$/;

/** Masks the values of all `${env.NAME}` in the service file, and the tokens saved up to the time of each call. */
export function secretMask(service: Service, user = process.env): SecretMask {
  const { env, files, processes, helpers, stubs, input, setup } = service;
  const templates = JSON.stringify([
    env,
    files,
    processes,
    helpers,
    stubs,
    input,
    setup.filter(({ kind }) => kind === 'run'),
  ]);
  const labels = new Map<string, string>();
  for (const [, name = ''] of templates.matchAll(/\$\{\s*env\.([\w-]+)\s*\}/g))
    for (const form of secretVariants(user[name] ?? '')) labels.set(form, `\${env.${name}}`);
  let maskText = textMask(labels);
  const knownTokens = new Set<string>();
  // The reports compare some objects by identity.
  const masked = new WeakMap<object, unknown>();
  const mask = (data: unknown, key = ''): unknown => {
    if (typeof data === 'string') return enumKeys.test(key) && enumValue.test(data) ? data : maskText(data);
    if (typeof data !== 'object' || data === null) return data;
    if (!masked.has(data)) masked.set(data, data).set(data, maskObject(data));
    return masked.get(data);
  };
  const maskObject = (data: object): unknown => {
    if (data instanceof Uint8Array) {
      const text = Buffer.from(data).toString();
      return maskText(text) === text ? data : Buffer.from(maskText(text));
    }
    if (Array.isArray(data) || data instanceof Map || data instanceof Set) {
      const items = [...data];
      const after = items.map((item) => mask(item));
      if (after.every((item, at) => item === items[at])) return data;
      if (Array.isArray(data)) return after;
      return data instanceof Set ? new Set(after) : new Map(after as [unknown, unknown][]);
    }
    const entries = Object.entries(data);
    const after = entries.map(([key, value]) => [key, mask(value, key)] as const);
    if (after.every(([, value], at) => value === entries[at]?.[1])) return data;
    return Object.assign(Object.create(Object.getPrototypeOf(data)), Object.fromEntries(after));
  };
  return <Data>(data: Data) => {
    const added = listSavedTokens(input).filter(({ token }) => !knownTokens.has(token));
    for (const { name, token } of added) {
      knownTokens.add(token);
      for (const form of secretVariants(token)) if (!labels.has(form)) labels.set(form, `\${saved.${name}}`);
    }
    if (added.length > 0) maskText = textMask(labels);
    return labels.size === 0 ? data : (mask(data) as Data);
  };
}

/** Masks the arguments of every method, so that a newly added report method cannot leak secrets. */
export function withSecretsMasked(report: TextReport, mask: SecretMask): TextReport {
  return new Proxy(report, {
    get(target, name) {
      const member: unknown = Reflect.get(target, name);
      return typeof member === 'function' ? (...args: unknown[]) => member.apply(target, mask(args)) : member;
    },
  });
}

/**
 * Returns the forms in which a service may print or store a secret: whole, line by line, as a URL password, escaped or
 * encoded.
 */
function secretVariants(value: string): string[] {
  const password = /:\/\/[^:/@\s]*:([^\s/]+)@/.exec(value)?.[1] ?? '';
  const lines = value.split('\n').map((line) => line.trim());
  const inJson = (text: string) => JSON.stringify(text).slice(1, -1);
  return [value.trim(), password, ...lines.filter((line) => line.length >= distinctChars)]
    .filter((part) => part.length >= minSecretLength && !/^(?:true|false)$/i.test(part))
    .flatMap((part) => [
      part,
      inJson(part),
      inJson(inJson(part)),
      encodeURIComponent(part),
      ...(['base64', 'base64url', 'hex'] as const).map((code) => Buffer.from(part).toString(code).replace(/=+$/, '')),
    ]);
}

/** Searches by prefix, because every schedule may add a long token, and one pattern for all of them would be too large. */
function textMask(labels: ReadonlyMap<string, string>): (text: string) => string {
  const forms = [...labels.keys()].sort((one, other) => other.length - one.length);
  const byPrefix = groupBy(forms, (form) => form.slice(0, distinctChars));
  const short = forms.filter((form) => form.length < distinctChars);
  const prefixes = [...byPrefix.keys()].map((prefix) => prefix.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'));
  const anyPrefix = new RegExp(`(?=${prefixes.join('|')})`, 'g');
  const findSecret = (text: string, at: number) => {
    const long = byPrefix.get(text.slice(at, at + distinctChars))?.filter((form) => form.length >= distinctChars) ?? [];
    const isWord = (form: string) => !/[A-Za-z0-9]/.test(text.charAt(at - 1) + text.charAt(at + form.length));
    const whole = [...long, ...short.filter(isWord)].find((form) => text.startsWith(form, at));
    if (whole) return { form: whole, length: whole.length };
    // A log line or response may already have been truncated in the middle of a secret.
    const rest = text.slice(at, ellipsisStart(text));
    const truncated = long.find((form) => form.startsWith(rest));
    return truncated ? { form: truncated, length: rest.length } : null;
  };
  return (text) => {
    let result = '';
    let copiedUpTo = 0;
    for (const { index } of text.matchAll(anyPrefix)) {
      const secret = index < copiedUpTo ? null : findSecret(text, index);
      if (!secret) continue;
      result += text.slice(copiedUpTo, index) + labels.get(secret.form);
      copiedUpTo = index + secret.length;
    }
    return result + text.slice(copiedUpTo);
  };
}

function ellipsisStart(text: string): number | undefined {
  if (text.endsWith('…')) return -1;
  return text.endsWith('...') ? -3 : undefined;
}
