import { isMap, isNode, isScalar, type Node, type Pair, visit } from 'yaml';
import type { Span } from '../../common/model/diagnostic.js';
import { parseYaml } from '../../common/yaml/syntax.js';

const expectationKeys: readonly unknown[] = ['expect', 'check', 'end'];
/** Keys whose child keys are user-defined names. */
const setupKeys: readonly unknown[] = ['databases', 'topics', 'groups', 'events', 'actors', 'processes'];

const keyOf = ({ key }: Pair) => (isScalar(key) ? key.value : undefined);
const contains = (outer: Span, { start }: Span) => outer.start <= start && start < outer.end;

/** Blanks out each expectation that holds one of the `errors`. All other text keeps its line and column. */
export function blankExpectations(source: string, errors: readonly Span[]): string {
  let text = source;
  const { document, diagnostics: syntaxErrors } = parseYaml(text);
  if (!document || syntaxErrors.length > 0) return text;
  const blank = ({ start, end }: Span, filling = '') => {
    const blanks = text.slice(start, end).replace(/[^\n]/g, ' ');
    text = text.slice(0, start) + blanks.replace(' '.repeat(filling.length), filling) + text.slice(end);
  };
  visit(document, {
    Pair(_, pair, path) {
      if (path.length === 2 && setupKeys.includes(keyOf(pair))) return visit.SKIP;
      const { value } = pair;
      if (!expectationKeys.includes(keyOf(pair)) || !isNode(value)) return undefined;
      const inside = errors.filter((error) => contains(spanOf(value), error));
      if (inside.length === 0) return undefined;
      const entries = isMap(value) ? value.items.map((entry) => spanOfEntry(entry, text)) : [];
      const unfit = entries.filter((entry) => inside.some((error) => contains(entry, error)));
      if (unfit.length === 0 || unfit.length === entries.length) blank(spanOf(value), '{}');
      else for (const entry of unfit) blank(entry);
      return visit.SKIP;
    },
  });
  return text;
}

function spanOf({ range }: Node): Span {
  return { start: range?.[0] ?? 0, end: range?.[1] ?? 0 };
}

/** Returns a mapping entry's span, including its trailing comma in a flow mapping. */
function spanOfEntry({ key, value }: Pair, text: string): Span {
  const [first, last] = [key, value ?? key].map((node) => (isNode(node) ? spanOf(node) : undefined));
  const comma = /\s*,/y;
  comma.lastIndex = last?.end ?? 0;
  return { start: first?.start ?? 0, end: comma.test(text) ? comma.lastIndex : (last?.end ?? 0) };
}
