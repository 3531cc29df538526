// Secrets are masked in the report data rather than in the output, where wrapping, truncation and escaping would hide
// them from a search.

/** Replaces each secret in plain data with its template. Objects without secrets keep their identity. */
export type SecretMask = <Data>(data: Data) => Data;

/** A shorter value, such as `1` or `dev`, would match everywhere. */
const minSecretLength = 4;
/** A string of this length does not occur by chance, so it is masked even inside a word or as part of a secret. */
const distinctiveLength = 8;

const enumValue = /^[a-z]+(?:-[a-z]+)*$/;
const urlPassword = /:\/\/[^:/@\s]*:([^\s/]+)@/;
const booleanText = /^(?:true|false)$/i;
const alphanumeric = /[A-Za-z0-9]/;
const base64Padding = /=+$/;

/** The values that a user's program gets, and that no report may show. */
export class Secrets {
  readonly #enumKeys: RegExp;
  readonly #values = new Set<string>();
  readonly #templateBySecret = new Map<string, string>();
  #maskText: ((text: string) => string) | null = null;
  /** The reports compare some objects by identity. */
  readonly #maskedByOriginal = new WeakMap<object, unknown>();

  /** Under a key that matches `enumKeys`, a lowercase word is our own value, and is never masked. */
  constructor(enumKeys = /^kind$/) {
    this.#enumKeys = enumKeys;
  }

  /** Reports show `template` in place of the value. A known value keeps its first template. */
  add(value: string, template: string): void {
    if (this.#values.has(value)) return;
    this.#values.add(value);
    for (const form of secretVariants(value))
      if (!this.#templateBySecret.has(form)) this.#templateBySecret.set(form, template);
    this.#maskText = null;
  }

  maskText(text: string): string {
    if (this.#templateBySecret.size === 0) return text;
    this.#maskText ??= createTextMask(this.#templateBySecret);
    return this.#maskText(text);
  }

  mask<Data>(data: Data): Data {
    return this.#templateBySecret.size === 0 ? data : (this.#mask(data, '') as Data);
  }

  #mask(data: unknown, key: string): unknown {
    if (typeof data === 'string') return this.#enumKeys.test(key) && enumValue.test(data) ? data : this.maskText(data);
    if (typeof data !== 'object' || data === null) return data;
    if (!this.#maskedByOriginal.has(data)) {
      // The first entry ends the recursion if the object refers to itself.
      this.#maskedByOriginal.set(data, data);
      this.#maskedByOriginal.set(data, this.#maskObject(data, key));
    }
    return this.#maskedByOriginal.get(data);
  }

  #maskObject(data: object, key: string): unknown {
    if (data instanceof Uint8Array) {
      const text = Buffer.from(data).toString();
      return this.maskText(text) === text ? data : Buffer.from(this.maskText(text));
    }
    if (Array.isArray(data) || data instanceof Map || data instanceof Set) {
      const items = [...data];
      const maskedItems = items.map((item) => this.#mask(item, key));
      if (maskedItems.every((item, index) => item === items[index])) return data;
      if (Array.isArray(data)) return maskedItems;
      return data instanceof Set ? new Set(maskedItems) : new Map(maskedItems as [unknown, unknown][]);
    }
    const entries = Object.entries(data);
    const maskedEntries = entries.map(([name, value]) => [name, this.#mask(value, name)] as const);
    if (maskedEntries.every(([, value], index) => value === entries[index]?.[1])) return data;
    return Object.assign(Object.create(Object.getPrototypeOf(data)), Object.fromEntries(maskedEntries));
  }
}

/**
 * Returns the forms in which a program may print or store a secret: whole, line by line, as a URL password, escaped or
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
