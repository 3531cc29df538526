// Secrets are masked in the report data rather than in the output, where wrapping, truncation and escaping would hide
// them from a search.

import { CannotVerify } from '../model/setup-error.ts';
import type { TextReport } from '../report/text-report.ts';
import { listSavedTokens } from '../service-file/saved-tokens.ts';
import type { Service } from '../service-file/service.ts';

/** Replaces each secret in plain data with its template. Objects without secrets keep their identity. */
export type SecretMask = <Data>(data: Data) => Data;

/** A shorter value, such as `1` or `dev`, would match everywhere. */
const minSecretLength = 4;
/** A string of this length does not occur by chance, so it is masked even inside a word or as part of a secret. */
const distinctiveLength = 8;

/**
 * These keys hold our enum values, which reports use for lookups. A password such as `postgres` must not alter
 * `no-postgres`.
 */
const enumKeys = /^(?:kind|name|how|what|why|fault|event|reason|stoppedBy|server|way|trouble)$/;
const enumValue = /^[a-z]+(?:-[a-z]+)*$/;

const envReference = /\$\{\s*env\.([\w-]+)\s*\}/g;
const urlPassword = /:\/\/[^:/@\s]*:([^\s/]+)@/;
const shortSetting = /^(?:[a-z]{1,7}|[A-Z]{1,7}|\d{1,7})$/;
const booleanText = /^(?:true|false)$/i;
const alphanumeric = /[A-Za-z0-9]/;
const base64Padding = /=+$/;

/** Masks the values of the service file's variables and env files, and the tokens saved up to the time of each call. */
export function createSecretMask(service: Service, userEnv = process.env): SecretMask {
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
  const templateBySecret = new Map<string, string>();
  for (const [, name = ''] of templates.matchAll(envReference))
    for (const form of secretVariants(userEnv[name] ?? '')) templateBySecret.set(form, `\${env.${name}}`);
  for (const [name, value] of listEnvFileSecrets(service))
    for (const form of secretVariants(value)) templateBySecret.set(form, `\${${name}}`);
  let maskText = createTextMask(templateBySecret);
  const knownTokens = new Set<string>();
  // The reports compare some objects by identity.
  const maskedByOriginal = new WeakMap<object, unknown>();
  const mask = (data: unknown, key = ''): unknown => {
    if (typeof data === 'string') return enumKeys.test(key) && enumValue.test(data) ? data : maskText(data);
    if (typeof data !== 'object' || data === null) return data;
    if (!maskedByOriginal.has(data)) {
      // The first entry ends the recursion if the object refers to itself.
      maskedByOriginal.set(data, data);
      maskedByOriginal.set(data, maskObject(data));
    }
    return maskedByOriginal.get(data);
  };
  const maskObject = (data: object): unknown => {
    if (data instanceof Uint8Array) {
      const text = Buffer.from(data).toString();
      return maskText(text) === text ? data : Buffer.from(maskText(text));
    }
    if (Array.isArray(data) || data instanceof Map || data instanceof Set) {
      const items = [...data];
      const maskedItems = items.map((item) => mask(item));
      if (maskedItems.every((item, index) => item === items[index])) return data;
      if (Array.isArray(data)) return maskedItems;
      return data instanceof Set ? new Set(maskedItems) : new Map(maskedItems as [unknown, unknown][]);
    }
    // This list holds enum values too.
    if (data instanceof CannotVerify) maskedByOriginal.set(data.connectedTo, data.connectedTo);
    const entries = Object.entries(data);
    const maskedEntries = entries.map(([key, value]) => [key, mask(value, key)] as const);
    const values = entries.map(([, value]) => value);
    if (maskedEntries.every(([, value], index) => value === values[index])) return data;
    return Object.assign(Object.create(Object.getPrototypeOf(data)), Object.fromEntries(maskedEntries));
  };
  return <Data>(data: Data) => {
    const newTokens = listSavedTokens(input).filter(({ token }) => !knownTokens.has(token));
    for (const { name, token } of newTokens) {
      knownTokens.add(token);
      for (const form of secretVariants(token))
        if (!templateBySecret.has(form)) templateBySecret.set(form, `\${saved.${name}}`);
    }
    if (newTokens.length > 0) maskText = createTextMask(templateBySecret);
    return templateBySecret.size === 0 ? data : (mask(data) as Data);
  };
}

/**
 * An env file also holds ordinary settings, such as `error` or a topic name. Masking them would garble the report, and
 * its `known` entries would not match.
 */
function listEnvFileSecrets({
  envFileValues,
  topics,
  input,
  setup,
  known,
  processes,
  stubs,
}: Service): [string, string][] {
  if (!envFileValues) return [];
  const scripts = setup.flatMap((step) => (step.kind === 'sql' ? step.files : []));
  const publicNames = new Set([
    ...[...topics, ...processes, ...stubs].map(({ name }) => name),
    ...input.flatMap((item) => ('topic' in item ? item.topic : [])),
    ...known.flatMap((bug) => [...bug.in, ...(bug.origin ?? [])]).flatMap((sink) => sink.split('/')),
    ...scripts.flatMap(({ text }) => text.replace(/--.*|'[^']*'/g, '').match(/\w+/g) ?? []),
  ]);
  return [...envFileValues].filter(([, value]) => !shortSetting.test(value) && !publicNames.has(value));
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
  const password = urlPassword.exec(value)?.[1] ?? '';
  const lines = value.split('\n').map((line) => line.trim());
  const escapeForJson = (text: string) => JSON.stringify(text).slice(1, -1);
  return [value.trim(), password, ...lines.filter((line) => line.length >= distinctiveLength)]
    .filter((part) => part.length >= minSecretLength && !booleanText.test(part))
    .flatMap((part) => [
      part,
      escapeForJson(part),
      escapeForJson(escapeForJson(part)),
      encodeURIComponent(part),
      ...(['base64', 'base64url', 'hex'] as const).map((encoding) =>
        Buffer.from(part).toString(encoding).replace(base64Padding, ''),
      ),
    ]);
}

/** Searches by prefix, because every schedule may add a long token, and one pattern for all of them would be too large. */
function createTextMask(templateBySecret: ReadonlyMap<string, string>): (text: string) => string {
  const forms = [...templateBySecret.keys()].sort((one, other) => other.length - one.length);
  const byPrefix = Map.groupBy(forms, (form) => form.slice(0, distinctiveLength));
  const shortForms = forms.filter((form) => form.length < distinctiveLength);
  const prefixes = [...byPrefix.keys()].map((prefix) => RegExp.escape(prefix));
  const anyPrefix = new RegExp(`(?=${prefixes.join('|')})`, 'g');
  const findSecret = (text: string, start: number) => {
    const longForms =
      byPrefix.get(text.slice(start, start + distinctiveLength))?.filter((form) => form.length >= distinctiveLength) ??
      [];
    const isWholeWord = (form: string) => {
      const adjacentCharacters = text.charAt(start - 1) + text.charAt(start + form.length);
      return !alphanumeric.test(adjacentCharacters);
    };
    const fullMatch = [...longForms, ...shortForms.filter(isWholeWord)].find((form) => text.startsWith(form, start));
    if (fullMatch) return { form: fullMatch, length: fullMatch.length };
    // A log line or response may already have been truncated in the middle of a secret.
    const rest = withoutEllipsis(text).slice(start);
    const truncatedMatch = longForms.find((form) => form.startsWith(rest));
    return truncatedMatch ? { form: truncatedMatch, length: rest.length } : null;
  };
  return (text) => {
    let result = '';
    let copiedUpTo = 0;
    for (const { index } of text.matchAll(anyPrefix)) {
      const secret = index < copiedUpTo ? null : findSecret(text, index);
      if (!secret) continue;
      result += text.slice(copiedUpTo, index) + templateBySecret.get(secret.form);
      copiedUpTo = index + secret.length;
    }
    return result + text.slice(copiedUpTo);
  };
}

function withoutEllipsis(text: string): string {
  const ellipsis = ['…', '...'].find((ending) => text.endsWith(ending));
  return ellipsis ? text.slice(0, -ellipsis.length) : text;
}
