// Changes of one line that do not need a similar line in the author's solution.

import type { ChallengePart } from '../../../simulator/scenario/challenge.ts';
import { narrowKeys } from '../mutants/keys.ts';
import type { Line } from '../mutants/lines.ts';
import { errorSections, mutateLine, parameterPattern, startsSection } from '../mutants/mutations.ts';
import { splitWords } from './words.ts';

/** Matches `id = :id` in `WHERE id = :id`. */
const filterPattern = /(?<=\b(?:WHERE|AND) )\w+ ?= ?:\w+/gi;
/** Matches the place where the condition of a WHERE starts. */
const conditionStart = /(?<=\bWHERE )/gi;
/** Of places in a line, and of texts for one place. Their product is the number of variants. */
const maxChoices = 12;

/** `context` supplies other parameters and filters. */
export function listVariants(line: Line, kind: ChallengePart['kind'], context: readonly Line[]): string[] {
  const replace = (pattern: RegExp, replacements: readonly string[]) =>
    [...line.masked.matchAll(pattern)]
      .slice(0, maxChoices)
      .flatMap(({ 0: found, index }) =>
        replacements.map((text) => line.text.slice(0, index) + text + line.text.slice(index + found.length)),
      );
  if (kind === 'schema') {
    const narrowed = narrowKeys(line).slice(0, maxChoices);
    return [...narrowed.map(({ text }) => text), ...mutateLine(line, kind)];
  }
  if (startsSection(line.text)) return errorSections;
  const collect = (pattern: RegExp) =>
    [...new Set(context.flatMap(({ masked }) => masked.match(pattern) ?? []))].slice(0, maxChoices);
  const filters = collect(filterPattern).filter((filter) => !line.masked.includes(filter));
  const addedFilters = filters.map((filter) => `${filter} AND `);
  return [
    ...mutateLine(line, kind),
    ...replace(filterPattern, filters),
    ...replace(conditionStart, addedFilters),
    ...replace(parameterPattern, collect(parameterPattern)),
  ];
}

/** Makes an index unique, or one column of a table. The author's solution may have other tables, so it cannot lend its key. */
export function listNewKeys({ text }: Line): string[] {
  const words = splitWords(text);
  const insertAt = (position: number) => `${text.slice(0, position)} UNIQUE${text.slice(position)}`;
  const [create, object] = words;
  if (create?.value !== 'create') return [];
  if (object?.value === 'index') return [insertAt(create.end)];
  if (object?.value !== 'table') return [];
  let depth = 0;
  const columnEnds = words.filter(({ value }) => {
    if (value === '(') depth++;
    else if (value === ')') return --depth === 0;
    return value === ',' && depth === 1;
  });
  return columnEnds.slice(0, maxChoices).map(({ start }) => insertAt(start));
}
