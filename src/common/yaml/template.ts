/** A reference to an actor's variable, written in a scenario as `${name.path}`. */
export interface Reference {
  readonly name: string;
  /** Each segment is `first`, `last`, an index from 0, a column or a JSON member. */
  readonly path: readonly string[];
}

/** Text with references: `order-${inserted.first.id}`. */
export type Template = readonly (string | Reference)[];

/** Null means SQL NULL, or a record's missing key or value. */
export type ValueTemplate = Template | null;

/** The name of the current row or record in a step with `each`. */
export const eachName = 'each';

/** The text between `${` and `}`. */
const referencePattern = /^[\p{L}\p{N}_][\p{L}\p{N}_-]*(\.[\p{L}\p{N}_-]+)*$/u;

export type ParsedTemplate =
  | { readonly kind: 'template'; readonly template: Template }
  /** `text` is the malformed reference. */
  | { readonly kind: 'wrong'; readonly text: string };

/** Splits `text` into literals and references. `$${` is the escape for a literal `${`. */
export function parseTemplate(text: string): ParsedTemplate {
  const parts: (string | Reference)[] = [];
  let rest = text;
  let literal = '';
  for (let start = rest.indexOf('${'); start >= 0; start = rest.indexOf('${')) {
    if (rest[start - 1] === '$') {
      literal += `${rest.slice(0, start - 1)}\${`;
      rest = rest.slice(start + 2);
      continue;
    }
    literal += rest.slice(0, start);
    const end = rest.indexOf('}', start);
    const expression = end < 0 ? rest.slice(start + 2) : rest.slice(start + 2, end);
    if (end < 0 || !referencePattern.test(expression)) return { kind: 'wrong', text: `\${${expression}` };
    if (literal !== '') parts.push(literal);
    literal = '';
    parts.push(parseReference(expression));
    rest = rest.slice(end + 1);
  }
  literal += rest;
  if (literal !== '' || parts.length === 0) parts.push(literal);
  return { kind: 'template', template: parts };
}

function parseReference(expression: string): Reference {
  const [name = '', ...path] = expression.split('.');
  return { name, path };
}

export function referencesOf(template: ValueTemplate): readonly Reference[] {
  return (template ?? []).filter((part) => typeof part !== 'string');
}

export function referenceText({ name, path }: Reference): string {
  return `\${${[name, ...path].join('.')}}`;
}

export function templateText(template: ValueTemplate): string {
  if (template === null) return 'null';
  return template.map((part) => (typeof part === 'string' ? part : referenceText(part))).join('');
}

/** Substitutes `values` for the references in a template. Returns null if any reference has no value. */
export function withValues(text: string, values: Readonly<Record<string, string>> = {}): string | null {
  const parsed = parseTemplate(text);
  if (parsed.kind === 'wrong') return text;
  const parts = parsed.template.map((part) => (typeof part === 'string' ? part : values[referenceText(part)]));
  return parts.includes(undefined) ? null : parts.join('');
}
