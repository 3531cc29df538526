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
  let plain = '';
  for (let at = rest.indexOf('${'); at >= 0; at = rest.indexOf('${')) {
    if (rest[at - 1] === '$') {
      plain += `${rest.slice(0, at - 1)}\${`;
      rest = rest.slice(at + 2);
      continue;
    }
    plain += rest.slice(0, at);
    const end = rest.indexOf('}', at);
    const inside = end < 0 ? rest.slice(at + 2) : rest.slice(at + 2, end);
    if (end < 0 || !referencePattern.test(inside)) return { kind: 'wrong', text: `\${${inside}` };
    if (plain !== '') parts.push(plain);
    plain = '';
    parts.push(parseReference(inside));
    rest = rest.slice(end + 1);
  }
  plain += rest;
  if (plain !== '' || parts.length === 0) parts.push(plain);
  return { kind: 'template', template: parts };
}

function parseReference(inside: string): Reference {
  const [name = '', ...path] = inside.split('.');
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
