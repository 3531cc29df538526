// Compose variables: interpolation and env files. Secrets are replaced here, so no later stage can write one.

export type Variables = ReadonlyMap<string, string>;
export type VariableLookup = (name: string, isRequired: boolean) => string | undefined;

export const secretPlaceholder = 'not-copied';

const secretName =
  /PASS|PWD|SECRET|TOKEN|CREDENTIAL|SALT|PEPPER|JAAS|PRIVATE|SIGNATURE|LICENSE|KEYS?(?:_ID|_BASE(?:64)?)?$|(?:^|_)(?:AUTH|AUTHORIZATION|PW|PIN|PAT)$/i;
/** The variable describes a secret instead of holding one, as in TOKEN_TTL. */
const settingName = /_(?:TTL|EXPIR[A-Z_]+|TIMEOUT|LENGTH|ENABLED|ALGORITHM|TOPIC|MINUTES|SECONDS|DAYS|HOURS)$/i;
const identifierName = /(?:DB|DATABASE|NAME|HOST|TOPICS?|GROUP(?:_?ID)?|IMAGE|TAG|VERSION|DIR)$/i;
/** An address is rewritten as a whole later, without its credentials. */
const addressValue = /^[\w+:]+:\/\/\S+$|^(?:[\w.-]*:\d+,? ?)+$|^\d+(?:\.\d+){3}$|\b(?:host|server)=/i;
const plainWord = /^(?:[A-Z]{0,20}|[A-Z]?[a-z]{1,20}(?:[A-Z][a-z]{2,20})*|v?\d{1,7}[a-z]{0,2})$/;
const randomText = /(?=[a-z]*\d)(?=\d*[a-z])[a-z\d]{20}|-----BEGIN/i;
const embeddedSecret = /(?:pass|pwd|secret|token|key)\w*["']?\s*[=:]|\bBearer\s/i;

/** Whether the text consists of ordinary words and small numbers, like a topic name or a duration. */
export const isPlain = (text: string): boolean => text.split(/[-_.,:/ ]/).every((word) => plainWord.test(word));

/** Whether the text contains something like a key or `password=`. */
export const hasSecret = (text: string): boolean => randomText.test(text) || embeddedSecret.test(text);

/** Replaces a secret with the placeholder. A private value, from an env file or the shell, must also look harmless. */
export function conceal(name: string, value: string, isPrivate: boolean): string {
  if (/^(?:|true|false)$/i.test(value) || addressValue.test(value)) return value;
  if (secretName.test(name) && !settingName.test(name)) return secretPlaceholder;
  const isDoubtful = isPrivate && !isPlain(value) && !identifierName.test(name);
  return isDoubtful || (isPrivate && hasSecret(value)) ? secretPlaceholder : value;
}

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
  const alternative = () => conceal(bracedName, interpolate(after.slice(0, end), lookup), false);
  let result = value ?? '';
  if (operator.endsWith('+')) result = isSet ? interpolate(after.slice(0, end), lookup) : '';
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

const assignment =
  /^[ \t]*(?:export[ \t]+)?([\w.-]+)[ \t]*(?:$|[=:][ \t]*(?:'((?:\\'|[^'])*)'|"((?:\\[\s\S]|[^"\\])*)"|(.*)))/gm;
const escapes: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', $: '$$' };

/** Parses an env file. A value can refer to the variables of `lookup`, and to earlier lines. */
export function parseEnvFile(text: string, lookup: VariableLookup, isRaw = false): Variables {
  const variables = new Map<string, string>();
  const expand = (value: string) =>
    interpolate(value, (name, isRequired) => lookup(name, isRequired && !variables.has(name)) ?? variables.get(name));
  for (const [line, name = '', literal, quoted, bare] of text.matchAll(assignment)) {
    let value: string | undefined;
    if (isRaw) value = line.slice(line.indexOf('=') + 1);
    else if (literal !== undefined) value = literal.replaceAll("\\'", "'");
    else if (quoted !== undefined) value = expand(quoted.replace(/\\(.)/g, (_, letter) => escapes[letter] ?? letter));
    else if (bare !== undefined) value = expand(bare.replace(/\s#.*/, '').trim());
    else value = lookup(name, false);
    if (value !== undefined) variables.set(name, conceal(name, value, true));
  }
  return variables;
}

/** Splits a command into words as a shell does, without expanding anything. */
export function splitWords(command: string): string[] {
  const words = command.match(/(?:"(?:\\.|[^"\\])*"|'[^']*'|\\.|[^\s"'\\])+/gs) ?? [];
  const unquote = (_: string, quoted?: string, literal?: string, escaped?: string) =>
    quoted?.replace(/\\(["\\])/g, '$1') ?? literal ?? escaped ?? '';
  return words.map((word) => word.replace(/"((?:\\.|[^"\\])*)"|'([^']*)'|\\(.)/gs, unquote));
}
