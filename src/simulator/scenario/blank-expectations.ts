import { isMap, isNode, isScalar, type Node, type Pair, visit } from 'yaml';
import type { Span } from '../../common/model/diagnostic.ts';
import { parseUnexpanded } from '../../common/yaml/syntax.ts';

const expectationKeys: readonly unknown[] = ['expect', 'check', 'end'];
/** Keys whose child keys are user-defined names. */
const setupKeys: readonly unknown[] = ['databases', 'topics', 'groups', 'events', 'actors', 'processes'];

const keyOf = ({ key }: Pair) => (isScalar(key) ? key.value : undefined);
const contains = (outer: Span, { start }: Span) => outer.start <= start && start < outer.end;

/** Blanks out each expectation that holds one of the `errors`. All other text keeps its line and column. */
export function blankExpectations(source: string, errors: readonly Span[]): string {
  let text = source;
  const { document, diagnostics: syntaxErrors } = parseUnexpanded(text);
  if (!document || syntaxErrors.length > 0) return text;
  const blankOut = ({ start, end }: Span, placeholder = '') => {
    const blanks = text.slice(start, end).replace(/[^\n]/g, ' ');
    text = text.slice(0, start) + blanks.replace(' '.repeat(placeholder.length), placeholder) + text.slice(end);
  };
  visit(document, {
    Pair(_, pair, path) {
      // The ancestors of a top-level pair are the document and its root mapping.
      const isTopLevel = path.length === 2;
      if (isTopLevel && setupKeys.includes(keyOf(pair))) return visit.SKIP;
      const { value } = pair;
      if (!expectationKeys.includes(keyOf(pair)) || !isNode(value)) return undefined;
      const errorsInValue = errors.filter((error) => contains(spanOf(value), error));
      if (errorsInValue.length === 0) return undefined;
      const entries = isMap(value) ? value.items.map((entry) => spanOfEntry(entry, text)) : [];
      const invalidEntries = entries.filter((entry) => errorsInValue.some((error) => contains(entry, error)));
      if (invalidEntries.length === 0 || invalidEntries.length === entries.length) blankOut(spanOf(value), '{}');
      else for (const entry of invalidEntries) blankOut(entry);
      return visit.SKIP;
    },
  });
  return text;
}

function spanOf({ range }: Node): Span {
  const [start = 0, end = 0] = range ?? [];
  return { start, end };
}

/** Returns a mapping entry's span, including its trailing comma in a flow mapping. */
function spanOfEntry({ key, value }: Pair, text: string): Span {
  const lastNode = value ?? key;
  const start = isNode(key) ? spanOf(key).start : 0;
  const valueEnd = isNode(lastNode) ? spanOf(lastNode).end : 0;
  const comma = /\s*,/y;
  comma.lastIndex = valueEnd;
  return { start, end: comma.test(text) ? comma.lastIndex : valueEnd };
}
