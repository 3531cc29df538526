// Secrets are masked in the report data rather than in the output, where wrapping, truncation and escaping would hide
// them from a search.

import type { Service } from '../../../verify/service-file/service.js';

/** Replaces each secret in plain data with `${env.NAME}`. Objects without secrets keep their identity. */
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

/** Masks the values of all `${env.NAME}` in the service file. */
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
  if (labels.size === 0) return (data) => data;
  const maskText = textMask(labels);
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
      return Array.isArray(data)
        ? after
        : data instanceof Set
          ? new Set(after)
          : new Map(after as [unknown, unknown][]);
    }
    const entries = Object.entries(data);
    const after = entries.map(([key, value]) => [key, mask(value, key)] as const);
    if (after.every(([, value], at) => value === entries[at]?.[1])) return data;
    return Object.assign(Object.create(Object.getPrototypeOf(data)), Object.fromEntries(after));
  };
  return mask as SecretMask;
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
      ...[part, inJson(part), inJson(inJson(part)), encodeURIComponent(part)],
      ...(['base64', 'base64url', 'hex'] as const).map((code) => Buffer.from(part).toString(code).replace(/=+$/, '')),
    ]);
}

function textMask(labels: ReadonlyMap<string, string>): (text: string) => string {
  const forms = [...labels.keys()].sort((one, other) => other.length - one.length);
  const patterns = forms.map((form) => {
    const escaped = form.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
    return form.length < distinctChars ? `(?<![A-Za-z0-9])${escaped}(?![A-Za-z0-9])` : escaped;
  });
  const anyForm = new RegExp(patterns.join('|'), 'g');
  const long = forms.filter((form) => form.length > distinctChars);
  // A log line or response may already have been truncated in the middle of a secret.
  const maskTruncatedEnd = (text: string) => {
    const kept = text.replace(/(?:…|\.{3})$/, '');
    for (const form of long) {
      const start = form.slice(0, distinctChars);
      for (let at = kept.indexOf(start, kept.length - form.length + 1); at >= 0; at = kept.indexOf(start, at + 1))
        if (form.startsWith(kept.slice(at))) return kept.slice(0, at) + labels.get(form) + text.slice(kept.length);
    }
    return text;
  };
  return (text) => maskTruncatedEnd(text.replace(anyForm, (form) => labels.get(form) ?? ''));
}
