// Derives likely bugs from a correct text. A mutation's name is stable, because
// test/support/mutants/correct.yaml refers to it.

import { codeTokens } from '../../../servers/postgres/sql/code.ts';
import { spanOfTokens } from '../../../servers/postgres/sql/commands.ts';
import type { Span } from '../../../servers/postgres/sql/lexer.ts';
import { findPhrases, indexOfPhrase, startsWith } from '../../../servers/postgres/sql/phrases.ts';
import { toTree } from '../../../servers/postgres/sql/tree.ts';
import { findBlockRole } from '../../../simulator/programs/inline/commands.ts';
import { type NarrowedKey, narrowKeys } from './keys.ts';
import { type Line, splitCode, splitSchema } from './lines.ts';

interface Edit {
  readonly name: string;
  readonly text: string;
  /** Set if the code may have to follow this change of a schema. */
  readonly adaptCode?: NarrowedKey['adaptCode'];
}

export interface Mutation extends Edit {
  /** The lower it is, the likelier the mutation is a bug that students write. */
  readonly rank: number;
}

const ranks = { missingSafeguard: 0, missingLine: 1, misplacedCommit: 2, wrongValue: 3, oftenHarmless: 4 } as const;

const withRank = (rank: number, edits: readonly Edit[]): Mutation[] => edits.map((edit) => ({ ...edit, rank }));

/** A line after which the outside world can see the work. */
const isCommitPoint = (text: string) => startsWith(codeTokens(text), 'commit|send|effect|respond');
const isCommit = (text: string) => text.toLowerCase() === 'commit';
const parameterPattern = /(?<!:):[a-z_]\w*/gi;
export const errorSections = ['on duplicate', 'on bad data', 'on any error'];
export const startsSection = (text: string) => findBlockRole(text) === 'starts-section';
/** Finds the places of one kind of clause in a line. */
type ClauseFinder = (text: string) => readonly Span[];

function matching(...phrases: readonly string[]): ClauseFinder {
  return (text) => findPhrases(text, ...phrases);
}

/** Such a clause lasts until one that must follow it, or until the end of the parentheses around it. */
function startingWith(keywords: string): ClauseFinder {
  return (text) =>
    findPhrases(text, keywords).map((match) => {
      const following = match.listFollowing();
      const next = indexOfPhrase(following, 'order|limit|for|returning', 'on conflict');
      return { start: match.start, end: (following.slice(0, next < 0 ? undefined : next).at(-1) ?? match).end };
    });
}

const codeClauses = [
  ...['on conflict', 'where', 'and', 'order by', 'returning'].map(startingWith),
  matching('limit <number>'),
  matching('for update skip? locked?'),
  matching('skip locked'),
  startingWith('isolation level'),
];

const keyClause = matching(', primary key (', ', unique (', 'primary key', 'unique');

const columnClauses = [matching('not null'), matching('default <name>|<number>|<string> (?'), matching(',? check (')];

export function mutateCode(code: string, isHandler: boolean): Mutation[] {
  const lines = splitCode(code);
  return [
    ...withRank(ranks.missingLine, deleteLines(lines)),
    ...withRank(ranks.missingSafeguard, deletePairs(lines)),
    ...moveLines(lines),
    ...withRank(ranks.missingSafeguard, dropClauses(lines, codeClauses)),
    ...withRank(ranks.wrongValue, negateConditions(lines)),
    ...withRank(ranks.wrongValue, replaceParameters(lines, isHandler ? [':key', ':offset', ':value'] : [])),
    ...swallowErrors(lines),
  ];
}

export function mutateSchema(schema: string): Mutation[] {
  const lines = splitSchema(schema);
  return [
    ...withRank(ranks.oftenHarmless, deleteLines(lines)),
    ...withRank(ranks.missingLine, dropClauses(lines, [keyClause])),
    ...withRank(ranks.missingLine, dropKeyColumns(lines)),
    ...withRank(ranks.oftenHarmless, dropClauses(lines, columnClauses)),
  ];
}

/** The mutations of a line that do not depend on the other lines. They can also undo a bug. */
export function mutateLine(line: Line, kind: 'code' | 'schema'): string[] {
  const clauses = kind === 'code' ? codeClauses : [keyClause, ...columnClauses];
  return [...dropClauses([line], clauses), ...negateConditions([line])].map(({ text }) => text);
}

/** Turns an atomic increment into a read and a write, which can lose an update, and into a plain assignment. */
export function mutateCounters(code: string): Mutation[] {
  const lines = splitCode(code);
  const edits = lines.flatMap(({ text, label }, at) =>
    findPhrases(text, 'set|, <name> = <name> .? <name>? +|-').flatMap(({ nodes }) => {
      const column = nodes[1]?.text;
      const oldValue = spanOfTokens(nodes.slice(3, -1));
      if (nodes.at(-2)?.value !== nodes[1]?.value) return [];
      const replaceWith = (value: string) => text.slice(0, oldValue.start) + value + text.slice(oldValue.end);
      const overwrite = replaceLine(`overwrite ${column} in ${label}`, lines, at, replaceWith('0'));
      const statement = toTree(codeTokens(text));
      if (!startsWith(statement, 'update')) return overwrite;
      const offsetOf = (keyword: string) => statement[indexOfPhrase(statement, keyword)]?.start ?? text.length;
      const table = text.slice(statement[1]?.start, offsetOf('set')).trimEnd();
      const condition = ` ${text.slice(offsetOf('where'), offsetOf('returning'))}`.trimEnd();
      const read = `SELECT max(${column}) AS old_${column} FROM ${table}${condition}`;
      const readAndWrite = `${read}\n${replaceWith(`:old_${column}`)}`;
      return [replaceLine(`read ${column} before ${label}`, lines, at, readAndWrite), overwrite];
    }),
  );
  return withRank(ranks.missingSafeguard, edits);
}

function toEdit(name: string, lines: readonly Pick<Line, 'text'>[]): Edit {
  return { name, text: lines.map(({ text }) => text).join('\n') };
}

function replaceLine(name: string, lines: readonly Line[], at: number, text: string): Edit {
  return toEdit(name, [...lines.slice(0, at), { text }, ...lines.slice(at + 1)]);
}

function deleteLines(lines: readonly Line[]): Edit[] {
  return lines.map(({ label }, at) => toEdit(`delete ${label}`, lines.toSpliced(at, 1)));
}

/** Deletes a transaction or a block, but keeps its body. Either line alone is only a syntax error. */
function deletePairs(lines: readonly Line[]): Edit[] {
  const pairs = [
    [(text: string) => startsWith(codeTokens(text), 'begin'), isCommit],
    [(text: string) => findBlockRole(text) === 'opens', (text: string) => findBlockRole(text) === 'closes'],
  ] as const;
  return pairs.flatMap(([opens, closes]) => {
    const open: Line[] = [];
    return lines.flatMap((last) => {
      if (opens(last.text)) open.push(last);
      const first = closes(last.text) ? open.pop() : undefined;
      const rest = lines.filter((line) => line !== first && line !== last);
      return first ? toEdit(`delete ${first.label} and ${last.label}`, rest) : [];
    });
  });
}

function moveLines(lines: readonly Line[]): Mutation[] {
  return lines.flatMap((line, from) =>
    lines.flatMap((other, to) => {
      const name = `move ${line.label} ${to < from ? 'above' : 'below'} ${other.label}`;
      const rank = isCommitPoint(line.text) ? ranks.misplacedCommit : ranks.oftenHarmless;
      return from === to ? [] : { ...toEdit(name, lines.toSpliced(from, 1).toSpliced(to, 0, line)), rank };
    }),
  );
}

function dropClauses(lines: readonly Line[], clauses: readonly ClauseFinder[]): Edit[] {
  return lines.flatMap(({ text, label }, at) =>
    clauses.flatMap((findClauses) =>
      findClauses(text)
        .filter(({ start }) => text[start] === ',' || text[start - 1] === ' ')
        .map(({ start, end }, count) => {
          const found = text.slice(start, end).replace(/^, ?/, '');
          const name = `drop ${found}${count === 0 ? '' : ` (${count + 1})`} from ${label}`;
          return replaceLine(name, lines, at, text.slice(0, start).trimEnd() + text.slice(end));
        }),
    ),
  );
}

function dropKeyColumns(lines: readonly Line[]): Edit[] {
  return lines.flatMap((line, at) =>
    narrowKeys(line).map(({ name, text, adaptCode }) => ({ ...replaceLine(name, lines, at, text), adaptCode })),
  );
}

function negateConditions(lines: readonly Line[]): Edit[] {
  return lines.flatMap(({ text, label }, at) =>
    /^if /i.test(text) ? replaceLine(`negate ${label}`, lines, at, / no /i.test(text) ? 'if row' : 'if no row') : [],
  );
}

/** Replaces each parameter with every other one, which covers wrong deduplication keys and wrong values. */
function replaceParameters(lines: readonly Line[], unused: readonly string[]): Edit[] {
  const findParameters = (text: string) => [...new Set(text.match(parameterPattern))];
  const all = findParameters([...lines.map(({ masked }) => masked), ...unused].join(' '));
  return lines.flatMap(({ text, masked, label }, at) =>
    findParameters(masked).flatMap((old) =>
      all
        .filter((other) => other !== old)
        .map((other) => {
          const changed = text.replace(parameterPattern, (name, index) =>
            name === old && masked[index] === ':' ? other : name,
          );
          return replaceLine(`use ${other} for ${old} in ${label}`, lines, at, changed);
        }),
    ),
  );
}

/** Ignores errors, or reacts to them with the line that reports success, such as `commit offset`. */
function swallowErrors(lines: readonly Line[]): Mutation[] {
  const firstSection = lines.findIndex(({ text }) => startsSection(text));
  const main = firstSection < 0 ? lines : lines.slice(0, firstSection);
  const last = main.findLast(({ text }) => findBlockRole(text) !== 'closes' && !isCommit(text));
  const added = errorSections.flatMap((text) => {
    const empty = { ...toEdit(`add an empty [${text}]`, [...lines, { text }]), rank: ranks.oftenHarmless };
    const rank = text === 'on any error' ? ranks.missingSafeguard : ranks.oftenHarmless;
    return last ? [empty, { ...toEdit(`add [${text}] with ${last.label}`, [...lines, { text }, last]), rank }] : empty;
  });
  const widened = lines.flatMap(({ text, label }, at) =>
    startsSection(text) ? replaceLine(`widen ${label} to any error`, lines, at, 'on any error') : [],
  );
  return [...added, ...withRank(ranks.missingSafeguard, widened)];
}
