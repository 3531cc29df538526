import { Bug } from '../../common/base/assert.ts';
import { parseTemplate, referencesOf, referenceText } from '../../common/yaml/template.ts';
import type { Template } from './service.ts';

/** Resolves a template name such as `postgres.url`. Returns undefined if it has no value. */
export type Lookup = (name: string) => string | undefined;

export const POSTGRES_PARTS = [
  'url',
  'jdbc',
  'dsn',
  'address',
  'host',
  'port',
  'user',
  'password',
  'database',
] as const;
/** The parts that differ between the databases of a schedule. */
export const DATABASE_PARTS: readonly string[] = ['url', 'jdbc', 'dsn', 'database'];
export const KAFKA_PARTS = ['brokers', 'host', 'port', 'username', 'password'] as const;
export const TLS_CA = 'tls.ca';
export const PROCESS_PARTS = ['url', 'port'] as const;
export const STUB_PARTS = ['url', 'host', 'port'] as const;

/** Whether a name in a stub's response gets its value from the call that is being answered. */
export const dependsOnCall = (name: string): boolean => /^(?:uuid|request\.(?:json|header)\..+)$/.test(name);

/** Escapes text so that it is treated literally in a template. */
export function escapeTemplate(text: string): Template {
  return text.replaceAll('${', () => '$${');
}

/** The names in a template, such as `postgres.url`. */
export function templateNames(template: Template): string[] {
  const parsed = parseTemplate(template);
  return parsed.kind === 'wrong'
    ? []
    : referencesOf(parsed.template).map(({ name, path }) => [name, ...path].join('.'));
}

/** Returns the literal text and substituted values, in order. The loader has already validated the template. */
function expandTemplate(template: Template, lookup: Lookup): (string | { readonly value: string })[] {
  const parsed = parseTemplate(template);
  if (parsed.kind === 'wrong') throw new Bug(`${parsed.text} is not an expression`);
  return parsed.template.map((part) => {
    if (typeof part === 'string') return part;
    const value = lookup([part.name, ...part.path].join('.'));
    if (value === undefined) throw new Bug(`${referenceText(part)} has no value`);
    return { value };
  });
}

/** Whether each name in the template has a value. */
export function canFill(template: Template, lookup: Lookup): boolean {
  const parsed = parseTemplate(template);
  const parts = parsed.kind === 'wrong' ? [] : parsed.template;
  return parts.every((part) => typeof part === 'string' || lookup([part.name, ...part.path].join('.')) !== undefined);
}

export function fillTemplate(template: Template, lookup: Lookup): string {
  return expandTemplate(template, lookup)
    .map((piece) => (typeof piece === 'string' ? piece : piece.value))
    .join('');
}

const shellSafeWord = /^[\w@%+:,./-]+$/;

/**
 * Fills in a command for a POSIX shell. A value with special characters never becomes part of the command's text: the
 * command reads it from one of `variables`, so it stays one word, with or without quotes around the expression.
 */
export function fillCommand(
  template: Template,
  lookup: Lookup,
): { readonly command: string; readonly variables: Readonly<Record<string, string>> } {
  const variables: Record<string, string> = {};
  let command = '';
  for (const piece of expandTemplate(template, lookup)) {
    if (typeof piece === 'string') command += piece;
    else if (shellSafeWord.test(piece.value)) command += piece.value;
    else {
      const name = `INBOX_SIM_VALUE_${Object.keys(variables).length + 1}`;
      variables[name] = piece.value;
      const { quote, isEscaped } = quotingAtEnd(command);
      // Turn a backslash before the expression into a line continuation, so that it escapes nothing.
      if (isEscaped) command += '\n';
      command += quote === '"' ? `\${${name}}` : `${quote}"\${${name}}"${quote}`;
    }
  }
  return { command, variables };
}

/** Returns the quote that is open at the end of a command. `$(` and a backquote start a new, unquoted context. */
function quotingAtEnd(command: string): { readonly quote: '' | '"' | "'"; readonly isEscaped: boolean } {
  // The open quotes and parentheses. A comment is stored as the newline that closes it.
  const openContexts: string[] = [];
  let index = 0;
  for (; index < command.length; index++) {
    const character = command.charAt(index);
    const previous = command.charAt(index - 1);
    const innermost = openContexts.at(-1);
    const closingCharacter = innermost === '(' ? ')' : innermost;
    const isLiteralContext = innermost === "'" || innermost === '\n';
    const opensSubshell = character === '`' || (character === '(' && (innermost !== '"' || previous === '$'));
    const opensComment = character === '#' && /^[\s;&|(]?$/.test(previous);
    if (character === closingCharacter) openContexts.pop();
    else if (isLiteralContext) continue;
    else if (character === '\\') index++;
    else if (opensSubshell) openContexts.push(character);
    else if (innermost === '"') continue;
    else if (character === '"' || character === "'") openContexts.push(character);
    else if (opensComment) openContexts.push('\n');
  }
  const innermost = openContexts.at(-1);
  return { quote: innermost === '"' || innermost === "'" ? innermost : '', isEscaped: index > command.length };
}
