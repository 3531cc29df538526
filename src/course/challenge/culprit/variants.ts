// Changes of one line that do not need a similar line in the author's solution.

import { codeTokens } from '../../../servers/postgres/sql/code.ts';
import { spanOfTokens } from '../../../servers/postgres/sql/commands.ts';
import type { Span } from '../../../servers/postgres/sql/lexer.ts';
import { findPhrases, startsWith } from '../../../servers/postgres/sql/phrases.ts';
import { listItems, toTree } from '../../../servers/postgres/sql/tree.ts';
import type { ChallengePart } from '../../../simulator/scenario/challenge.ts';
import { narrowKeys } from '../mutants/keys.ts';
import type { Line } from '../mutants/lines.ts';
import { errorSections, mutateLine, startsSection } from '../mutants/mutations.ts';

/** Of places in a line, and of texts for one place. Their product is the number of variants. */
const maxChoices = 12;

/** `context` supplies other parameters and filters. */
export function listVariants(line: Line, kind: ChallengePart['kind'], context: readonly Line[]): string[] {
  const replace = (places: readonly Span[], replacements: readonly string[]) =>
    places
      .slice(0, maxChoices)
      .flatMap(({ start, end }) => replacements.map((text) => line.text.slice(0, start) + text + line.text.slice(end)));
  if (kind === 'schema') {
    const narrowed = narrowKeys(line).slice(0, maxChoices);
    return [...narrowed.map(({ text }) => text), ...mutateLine(line, kind)];
  }
  if (startsSection(line.text)) return errorSections;
  const collect = (find: (line: Line) => readonly Span[]) => {
    const texts = context.flatMap((other) => find(other).map(({ start, end }) => other.text.slice(start, end)));
    return [...new Set(texts)].slice(0, maxChoices);
  };
  const filters = collect(findFilters).filter((filter) => !line.masked.includes(filter));
  const addedFilters = filters.map((filter) => `${filter} AND `);
  const conditionStarts = findPhrases(line.text, 'where').map(({ end }) => ({ start: end + 1, end: end + 1 }));
  return [
    ...mutateLine(line, kind),
    ...replace(findFilters(line), filters),
    ...replace(conditionStarts, addedFilters),
    ...replace(findParameters(line), collect(findParameters)),
  ];
}

/** Finds `id = :id` in `WHERE id = :id`. */
function findFilters({ text }: Line): Span[] {
  return findPhrases(text, 'where|and <name> = : <name>').map(({ nodes }) => spanOfTokens(nodes.slice(1)));
}

function findParameters({ text }: Line): Span[] {
  return findPhrases(text, ': <name>');
}

/** Makes an index unique, or one column of a table. The author's solution may have other tables, so it cannot lend its key. */
export function listNewKeys({ text }: Line): string[] {
  const nodes = toTree(codeTokens(text));
  const insertAt = (position = 0) => `${text.slice(0, position)} UNIQUE${text.slice(position)}`;
  if (startsWith(nodes, 'create index')) return [insertAt(nodes[0]?.end)];
  const columns = startsWith(nodes, 'create table') ? listItems(nodes.find(({ children }) => children)) : [];
  return columns.slice(0, maxChoices).map((column) => insertAt(column.at(-1)?.end));
}
