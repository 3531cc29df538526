// Env files and variable interpolation, in the syntax of Docker Compose.

export type Variables = ReadonlyMap<string, string>;
export type VariableLookup = (name: string, isRequired: boolean) => string | undefined;

export interface EnvFileScope {
  /** These variables take precedence over the file's earlier lines. */
  readonly outer: (name: string) => string | undefined;
  /** The variables of the files that were read before this one. */
  readonly earlier: Variables;
  /** Keeps quotes and `$` as they are written. */
  readonly isRaw?: boolean;
}

export type EnvFile =
  /** `incomplete` lists the variables whose values use an unset one. */
  { readonly variables: Variables; readonly incomplete: readonly string[] } | { readonly invalidLine: number };

/** Expands `$NAME`, `${NAME}`, `$$` and the nested forms with `-`, `+` and `?`, each with or without a colon. */
export function interpolate(text: string, lookup: VariableLookup): string {
  const reference = /\$(?:\$|([A-Za-z_]\w*)|\{([A-Za-z_]\w*)(:?[-+?]|(?=\})))/.exec(text);
  if (!reference) return text;
  const [opening, bareName, bracedName, operator = ''] = reference;
  const before = text.slice(0, reference.index);
  const after = text.slice(reference.index + opening.length);
  if (bracedName === undefined)
    return before + (bareName ? (lookup(bareName, true) ?? '') : '$') + interpolate(after, lookup);
  const end = findClosingBrace(after);
  if (end < 0) return text;
  const value = lookup(bracedName, !/[-+]/.test(operator));
  const isSet = value !== undefined && (value !== '' || !operator.startsWith(':'));
  const alternative = () => interpolate(after.slice(0, end), lookup);
  let result = value ?? '';
  if (operator.endsWith('+')) result = isSet ? alternative() : '';
  else if (operator.endsWith('-') && !isSet) result = alternative();
  return before + result + interpolate(after.slice(end + 1), lookup);
}

function findClosingBrace(text: string): number {
  let depth = 0;
  for (const { 0: brace, index } of text.matchAll(/[{}]/g)) {
    depth += brace === '{' ? 1 : -1;
    if (depth < 0) return index;
  }
  return -1;
}

const statement =
  /\s+|#.*|(?:export[ \t]+)?([\p{L}\p{N}_.[\]-]+)[ \t]*(?:$|[=:][ \t]*(?:'((?:\\[\s\S]|[^'\\])*)'|"((?:\\[\s\S]|[^"\\])*)"|(?![ \t"'])(.*)))/gmuy;
const rawStatement = /\s+|#.*|([^\s=]+)(?:$|=(.*))/gmy;
const escapes: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  $: '$$',
  '"': '"',
  '\\': '\\',
};

function decodeEscapes(text: string): string {
  return text.replace(/\\(?:0([0-7]{3})|(.))/g, (source, octal?: string, letter = '') =>
    octal ? String.fromCharCode(Number.parseInt(octal, 8)) : (escapes[letter] ?? source),
  );
}

/** One invalid line rejects the whole file, because the lines around it may be parts of a value instead of names. */
export function parseEnvFile(text: string, { outer, earlier, isRaw }: EnvFileScope): EnvFile {
  const variables = new Map<string, string>();
  const incomplete = new Set<string>();
  let end = 0;
  for (const [source, name, literal, quoted, bare] of text.matchAll(isRaw ? rawStatement : statement)) {
    end += source.length;
    if (name === undefined) continue;
    const lookup: VariableLookup = (other, isRequired) => {
      const found = outer(other) ?? variables.get(other) ?? earlier.get(other);
      if (found === undefined && isRequired) incomplete.add(name);
      return found;
    };
    let value: string | undefined;
    if (literal !== undefined) value = isRaw ? literal : literal.replaceAll("\\'", "'");
    else if (quoted !== undefined) value = interpolate(decodeEscapes(quoted), lookup);
    else if (bare !== undefined) value = interpolate(bare.replace(/ #.*/, '').trim(), lookup);
    else value = lookup(name, false);
    if (value !== undefined) variables.set(name, value);
  }
  if (end < text.length) return { invalidLine: text.slice(0, end).split('\n').length };
  return { variables, incomplete: [...incomplete] };
}
