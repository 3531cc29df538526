import { FAULT_KINDS, takesValue } from '../../common/model/fault.ts';
import { STEP_MODIFIERS } from '../../common/model/names.ts';
import { allOperations } from '../../simulator/programs/operations.ts';

const modifierKey = `(?:${STEP_MODIFIERS.join('|')}):(?!:)`;
const faultKind = FAULT_KINDS.map((kind) => kind.replace('-', '[- ]')).join('|');
/** The comma or the spaces in front of a modifier. */
const modifierStart = new RegExp(`(?:,\\s*|\\s+)(?=${modifierKey}|(?:fault|with|as|label)\\s|times \\d)`, 'g');
/** Stricter than `modifierStart`: in SQL, a bare `fault`, `label`, `with` or `as` may belong to the statement. */
const modifierStartInSql = new RegExp(
  `(?:,\\s*|\\s+)(?=${modifierKey}|(?:(?:with )?fault|with) (?:\\{|(?:lost|crash|late)-|error \\d|delay \\d))`,
  'g',
);

const freeTextStart = /^(?:say|ask)\b/;
const commaAndKey = /^,\s*[a-z-]+:/;
const nameAndValue = /^([a-z-]+):?\s*(.*)$/s;
const colonWithoutSpace = /:(?=\S)/g;
const sqlStringOrComment = /'[^']*'|"[^"]*"|(\$\w*\$).*?\1|--.*/g;
const yamlStringOrComment = /(?<!\w)'[^']*'|"(?:\\.|[^"\\])*"|\s#.*/g;

/** Splits `run history, fault: {...}` into its action and one line of YAML for each modifier. */
export function splitModifiers(line: string, isSql: boolean): [action: string, ...modifiers: string[]] {
  const parts: string[] = [];
  let partStart = 0;
  const separators = maskNested(line, isSql).matchAll(isSql ? modifierStartInSql : modifierStart);
  for (const match of separators) {
    const { index } = match;
    const [separator] = match;
    const part = line.slice(partStart, index);
    // `say` and `ask` take free text, and "with fault" is one modifier.
    const isInText = freeTextStart.test(part) && !commaAndKey.test(line.slice(index));
    if (isInText || part === 'with') continue;
    parts.push(part);
    partStart = index + separator.length;
  }
  const [action = '', ...modifiers] = [...parts, line.slice(partStart)];
  return [action, ...modifiers.map(modifierYaml)];
}

/** The line with everything in quotes and brackets replaced by `_`. */
function maskNested(line: string, isSql: boolean): string {
  const quoted = isSql ? sqlStringOrComment : yamlStringOrComment;
  let depth = 0;
  return line
    .replaceAll(quoted, (text) => '_'.repeat(text.length))
    .replaceAll(/./g, (character) => {
      const shown = depth > 0 ? '_' : character;
      if ('{[('.includes(character)) depth++;
      if ('}])'.includes(character)) depth--;
      return shown;
    });
}

function modifierYaml(text: string): string {
  const normalized = text.replace(/^with(?: fault)?/, 'fault');
  const [, name, value = ''] = nameAndValue.exec(normalized) ?? [];
  return `${name}: ${name === 'fault' ? faultYaml(value) : value}`;
}

/**
 * Translates `commit lost-reply`, `lost reply on commit 2` or `commit: error 40001`. The scenario grammar validates the
 * names later.
 */
function faultYaml(text: string): string {
  if (text.startsWith('{')) return text.replaceAll(colonWithoutSpace, ': ');
  const words = text
    .replace(new RegExp(`${faultKind}|commit offset`, 'gi'), (name) => name.toLowerCase().replace(' ', '-'))
    .split(/[\s:=]+/)
    .filter((word) => !['on', 'at', 'in', ''].includes(word));
  const kindIndex = words.findIndex((word) => (FAULT_KINDS as readonly string[]).includes(word));
  if (kindIndex < 0) return words.length === 2 ? `{ ${words.join(': ')} }` : JSON.stringify(text);
  const hasDetail = takesValue(words[kindIndex]) && !findOperation(words[kindIndex + 1] ?? '');
  const [kind, detail] = words.splice(kindIndex, hasDetail ? 2 : 1);
  const [operation, occurrence, ...rest] = words;
  if (rest.length > 0) return JSON.stringify(text);
  const fields = [
    detail ? `${kind}: ${detail}` : `kind: ${kind}`,
    ...(occurrence ? [`occurrence: ${occurrence}`] : []),
  ];
  const fault = detail || occurrence ? `{ ${fields.join(', ')} }` : `${kind}`;
  return operation ? `{ ${findOperation(operation) ?? operation}: ${fault} }` : fault;
}

export function findOperation(text: string): string | undefined {
  return allOperations.find((name) => name.toLowerCase() === text.toLowerCase().replace(' ', '-'));
}
