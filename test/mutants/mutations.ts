// Derives likely bugs from a correct text. A mutation's name is stable, because `correct.yaml` refers to it.

import { splitStatements } from '../../src/servers/postgres/sql/split.js';
import { splitInstructions } from '../../src/simulator/programs/inline/split.js';

export interface Mutation {
  readonly name: string;
  readonly text: string;
}

/** An instruction or a statement. */
interface Line {
  readonly text: string;
  /** Its first words, numbered if several lines start with them. */
  readonly label: string;
}

const blockStart = /^(?:if|for each)\b/i;
const sectionStart = /^on (?:duplicate|bad data|any error)/i;
/** Text with balanced parentheses, up to the end of its clause. */
const clauseBody = String.raw`(?:[^()]|\((?:[^()]|\([^()]*\))*\))*?(?= (?:ORDER|LIMIT|FOR|RETURNING|ON CONFLICT)\b|\)|$)`;
const codeClauses = [
  // The lookahead also finds a clause inside another one of its kind.
  ...['ON CONFLICT', 'WHERE', 'AND', 'ORDER BY', 'RETURNING'].map(
    (keyword) => new RegExp(`(?=( ${keyword}\\b${clauseBody}))`, 'gi'),
  ),
  / LIMIT \d+/gi,
  / FOR UPDATE(?: SKIP LOCKED)?/gi,
  / SKIP LOCKED/gi,
  / ISOLATION LEVEL .*/gi,
];
const schemaClauses = [
  /, (?:PRIMARY KEY|UNIQUE) ?\([^)]*\)| (?:PRIMARY KEY|UNIQUE)\b/gi,
  / NOT NULL/gi,
  / DEFAULT [\w']+(?:\(\))?/gi,
  /,? CHECK ?\((?:[^()]|\([^()]*\))*\)/gi,
];

export function mutateCode(code: string, isHandler: boolean): Mutation[] {
  const lines = labelLines(splitInstructions(code).map(({ text }) => text));
  return [
    ...deleteLines(lines),
    ...deletePairs(lines),
    ...moveLines(lines),
    ...dropClauses(lines, codeClauses),
    ...negateConditions(lines),
    ...replaceParameters(lines, isHandler ? [':key', ':offset', ':value'] : []),
    ...swallowErrors(lines),
  ];
}

export function mutateSchema(schema: string): Mutation[] {
  const lines = labelLines(splitStatements(schema).map(({ start, end }) => `${schema.slice(start, end)};`));
  return [...deleteLines(lines), ...dropClauses(lines, schemaClauses)];
}

function labelLines(sources: readonly string[]): Line[] {
  const texts = sources.map((text) => text.replace(/\s+/g, ' '));
  const starts = texts.map((text) => text.split(' ').slice(0, 3).join(' '));
  return texts.map((text, at) => {
    const occurrence = starts.slice(0, at + 1).filter((start) => start === starts[at]).length;
    return { text, label: occurrence === 1 ? `[${starts[at]}]` : `[${starts[at]} (${occurrence})]` };
  });
}

function toMutation(name: string, lines: readonly Pick<Line, 'text'>[]): Mutation {
  return { name, text: lines.map(({ text }) => text).join('\n') };
}

function replaceLine(name: string, lines: readonly Line[], at: number, text: string): Mutation {
  return toMutation(name, lines.with(at, { label: '', text }));
}

function deleteLines(lines: readonly Line[]): Mutation[] {
  return lines.map(({ label }, at) => toMutation(`delete ${label}`, lines.toSpliced(at, 1)));
}

/** Deletes a transaction or a block, but keeps its body. Either line alone is only a syntax error. */
function deletePairs(lines: readonly Line[]): Mutation[] {
  const pairs = [
    [/^BEGIN\b/i, /^COMMIT$/i],
    [blockStart, /^end$/i],
  ] as const;
  return pairs.flatMap(([opening, closing]) => {
    const open: Line[] = [];
    return lines.flatMap((last) => {
      if (opening.test(last.text)) open.push(last);
      const first = closing.test(last.text) ? open.pop() : undefined;
      const rest = lines.filter((line) => line !== first && line !== last);
      return first ? toMutation(`delete ${first.label} and ${last.label}`, rest) : [];
    });
  });
}

function moveLines(lines: readonly Line[]): Mutation[] {
  return lines.flatMap((line, from) =>
    lines.flatMap((other, to) => {
      const name = `move ${line.label} ${to < from ? 'above' : 'below'} ${other.label}`;
      return from === to ? [] : toMutation(name, lines.toSpliced(from, 1).toSpliced(to, 0, line));
    }),
  );
}

function dropClauses(lines: readonly Line[], clauses: readonly RegExp[]): Mutation[] {
  return lines.flatMap(({ text, label }, at) =>
    clauses.flatMap((clause) =>
      [...text.matchAll(clause)].map(({ 0: whole, 1: found = whole, index }, count) => {
        const name = `drop ${found.replace(/^,? /, '')}${count === 0 ? '' : ` (${count + 1})`} from ${label}`;
        return replaceLine(name, lines, at, text.slice(0, index) + text.slice(index + found.length));
      }),
    ),
  );
}

function negateConditions(lines: readonly Line[]): Mutation[] {
  return lines.flatMap(({ text, label }, at) =>
    /^if /i.test(text) ? replaceLine(`negate ${label}`, lines, at, / no /i.test(text) ? 'if row' : 'if no row') : [],
  );
}

/** Replaces each parameter with every other one, which covers wrong deduplication keys and wrong values. */
function replaceParameters(lines: readonly Line[], unused: readonly string[]): Mutation[] {
  const findParameters = (text: string) => [...new Set(text.match(/(?<!:):[a-z_]\w*/gi))];
  const all = findParameters([...lines.map(({ text }) => text), ...unused].join(' '));
  return lines.flatMap(({ text, label }, at) =>
    findParameters(text).flatMap((old) =>
      all
        .filter((other) => other !== old)
        .map((other) => {
          const changed = text.replace(new RegExp(`(?<!:)${old}\\b`, 'g'), other);
          return replaceLine(`use ${other} for ${old} in ${label}`, lines, at, changed);
        }),
    ),
  );
}

/** Ignores errors, or reacts to them with the line that reports success, such as `commit offset`. */
function swallowErrors(lines: readonly Line[]): Mutation[] {
  const firstSection = lines.findIndex(({ text }) => sectionStart.test(text));
  const main = firstSection < 0 ? lines : lines.slice(0, firstSection);
  const last = main.findLast(({ text }) => !/^(?:end|COMMIT)$/i.test(text));
  const added = ['on duplicate', 'on bad data', 'on any error'].flatMap((text) => [
    toMutation(`add an empty [${text}]`, [...lines, { text }]),
    ...(last ? [toMutation(`add [${text}] with ${last.label}`, [...lines, { text }, last])] : []),
  ]);
  const widened = lines.flatMap(({ text, label }, at) =>
    sectionStart.test(text) ? replaceLine(`widen ${label} to any error`, lines, at, 'on any error') : [],
  );
  return [...added, ...widened];
}
