// Parses the short scripts that a scenario or a student writes for a program. See
// docs/reference/scenarios/inline-code.md for the language.

import type { Operation } from '../../../common/model/names.ts';
import type { LocalText } from '../../../common/model/text.ts';
import type { Token } from '../../../servers/postgres/sql/lexer.ts';
import { isWord } from '../../../servers/postgres/sql/split.ts';
import { describeStatement } from '../../../servers/postgres/sql/statement.ts';
import { codeTexts } from './code-texts.ts';
import {
  type Action,
  type ActionTrait,
  type CodeRole,
  type Command,
  commandList,
  commands,
  firstWordOf,
  isAction,
  reservedWords,
} from './commands.ts';
import { type InstructionSource, splitInstructions } from './split.ts';
import { findUnknownLine, type UnknownLine } from './unknown-lines.ts';

type SavepointCommand = 'savepoint' | 'release' | 'rollback-to';

export type Instruction = { readonly line: number } & (
  | {
      readonly kind: 'sql';
      readonly text: string;
      readonly tokens: readonly Token[];
      readonly savepoint?: SavepointCommand;
    }
  | { readonly kind: 'begin'; readonly modes: string | null }
  | { readonly kind: 'commit' | 'rollback' }
  | Action
  | { readonly kind: 'if'; readonly ifRowBody: Instruction[]; readonly ifNoRowBody: Instruction[] }
  | { readonly kind: 'each'; readonly body: Instruction[] }
);

export type SqlInstruction = Instruction & { readonly kind: 'sql' };

export type ErrorKind = 'duplicate' | 'bad data' | 'any error';

export interface Code {
  readonly main: readonly Instruction[];
  /** The `on` sections. The first one that matches an error handles it. A list holds SQLSTATEs. */
  readonly errorSections: readonly {
    readonly error: ErrorKind | readonly string[];
    readonly body: readonly Instruction[];
  }[];
}

/** An error in program code. `line` is 1-based. */
export class CodeProblem extends Error {
  readonly line: number;
  readonly why: LocalText;

  constructor(line: number, why: LocalText) {
    super(why.en);
    this.line = line;
    this.why = why;
  }
}

const maxInstructions = 60;
/** `commit` is a reserved word, but these forms are SQL. */
const sqlCommitPattern = /^commit(?! )|^commit (?:work$|transaction$|and |prepared)/;
const sqlStatePattern = /^(?=.*\d)[0-9A-Z]{5}$/;
/** The words before the transaction modes, such as `BEGIN WORK` or `START TRANSACTION`. */
const beginKeywordsPattern = /^\w+(?:\s+(?:work|transaction))?\s*/i;
/** Matches a parameter as the code has it, or as it is sent. */
export const placeholderPattern = /\$\d+(?:::text(?=\s+is\s))?|(?<!:):\w+/gi;

interface OpenBlock {
  readonly start: InstructionSource;
  readonly outerBody: Instruction[];
  /** The body of the `else` branch; null for a loop, or once `else` has been read. */
  elseBody: Instruction[] | null;
}

/** @throws CodeProblem */
export function parseCode(text: string, role: CodeRole): Code {
  const main: Instruction[] = [];
  const errorSections: Code['errorSections'][number][] = [];
  const openBlocks: OpenBlock[] = [];
  let body = main;
  let hasBegun = false;
  const requireEnd = () => {
    const [first] = openBlocks;
    if (first) throw new CodeProblem(first.start.line, codeTexts.noEnd(first.start.words));
  };
  for (const [index, source] of splitInstructions(text).entries()) {
    const { line } = source;
    const problem = (why: LocalText) => new CodeProblem(line, why);
    if (index >= maxInstructions) throw problem(codeTexts.tooLong(maxInstructions));
    const { command, groups } = matchCommand(source);
    const errorKind = (groups.error as ErrorKind | undefined) ?? parseSqlStates(groups.sqlStates);
    const block = openBlocks.at(-1);
    if (errorKind) {
      requireEnd();
      body = [];
      errorSections.push({ error: errorKind, body });
    } else if (command === commands.if || command === commands.each) {
      const innerBody: Instruction[] = [];
      const elseBody: Instruction[] = [];
      const ifRowBody = groups.negation ? elseBody : innerBody;
      const ifNoRowBody = groups.negation ? innerBody : elseBody;
      const isLoop = command === commands.each;
      body.push(isLoop ? { line, kind: 'each', body: innerBody } : { line, kind: 'if', ifRowBody, ifNoRowBody });
      openBlocks.push({ start: source, outerBody: body, elseBody: isLoop ? null : elseBody });
      body = innerBody;
    } else if (command === commands.else) {
      if (!block?.elseBody) throw problem(codeTexts.strayElse);
      body = block.elseBody;
      block.elseBody = null;
    } else if (command === commands.end) {
      // `end` is optional after an `on` section.
      if (!block && errorSections.length === 0) throw problem(codeTexts.strayEnd);
      body = openBlocks.pop()?.outerBody ?? body;
    } else if (isAction(command)) {
      if (command.only && command.only.role !== role) throw problem(command.only.why);
      const action = command.parse(groups);
      if (!action) throw problem(codeTexts.wrongForm(firstWordOf(command)));
      body.push({ line, ...action });
    } else {
      const instruction = parseStatement(source);
      hasBegun ||= instruction.kind === 'begin';
      if (!hasBegun && (instruction.kind === 'commit' || instruction.kind === 'rollback'))
        throw problem(codeTexts.noBegin(instruction.kind.toUpperCase()));
      body.push(instruction);
    }
  }
  requireEnd();
  return { main, errorSections };
}

export function matchCommand({ words, text }: InstructionSource): {
  command?: Command;
  groups: Partial<Record<string, string>>;
} {
  for (const command of commandList) {
    const match = command.pattern.exec(command.matchesWords ? words : text);
    if (match) return { command, groups: match.groups ?? {} };
  }
  return { groups: {} };
}

/** Reads the list in `on error 40001, 40P01`. */
function parseSqlStates(list: string | undefined): string[] | undefined {
  const codes = list?.toUpperCase().split(/\s+OR\s+|[\s,]+/);
  return codes?.every((code) => sqlStatePattern.test(code)) ? codes : undefined;
}

function parseStatement({ line, words, text, tokens }: InstructionSource): Instruction {
  const problem = (why: LocalText) => new CodeProblem(line, why);
  const [firstWord = ''] = /^\w+/.exec(words) ?? [];
  if (reservedWords.includes(firstWord) && !sqlCommitPattern.test(words)) throw problem(codeTexts.wrongForm(firstWord));
  if (tokens.some(({ closed }) => !closed)) throw problem(codeTexts.unclosed);
  const { kind, chain, unsupported } = describeStatement(text);
  // A misspelled INSERT INTO looks like the INTO of the SELECT above it.
  const unknownLine = unsupported && findUnknownLine({ line, text, tokens });
  if (unknownLine) throw new CodeProblem(unknownLine.line, unknownLine.why);
  if (unsupported || chain) throw problem(codeTexts.refused(text.slice(unsupported?.start ?? 0, unsupported?.end)));
  if (kind === 'commit' || kind === 'rollback') return { line, kind };
  if (kind === 'savepoint' || kind === 'release' || kind === 'rollback-to')
    return { line, kind: 'sql', text, tokens, savepoint: kind };
  if (kind !== 'begin') return { line, kind: 'sql', text, tokens };
  return { line, kind, modes: parseBeginModes(text) };
}

/** What follows the keywords of a BEGIN, such as its isolation level. */
export function parseBeginModes(statement: string): string | null {
  return statement.replace(beginKeywordsPattern, '').replace(/;\s*$/, '') || null;
}

/** Returns all instructions except `if` and loops, including those nested in blocks. */
export function listInstructions({ main, errorSections }: Code): Instruction[] {
  const flatten = (instructions: readonly Instruction[]): Instruction[] =>
    instructions.flatMap((instruction) => {
      if (instruction.kind === 'if') return flatten([...instruction.ifRowBody, ...instruction.ifNoRowBody]);
      return instruction.kind === 'each' ? flatten(instruction.body) : instruction;
    });
  return flatten([...main, ...errorSections.flatMap(({ body }) => body)]);
}

export function findUnknownLines(code: Code): UnknownLine[] {
  return listInstructions(code).flatMap(
    (instruction) => (instruction.kind === 'sql' && findUnknownLine(instruction)) || [],
  );
}

/** Whether `if row` and loops see its result. Transaction, savepoint and channel commands have none. */
export function setsRows(instruction: Instruction): boolean {
  if (instruction.kind !== 'sql' || instruction.savepoint) return false;
  return !isWord(instruction.tokens[0], 'listen', 'unlisten', 'notify');
}

export function lastLineOf(instruction: Instruction): number {
  return instruction.kind === 'sql' ? instruction.line + instruction.text.split('\n').length - 1 : instruction.line;
}

/** The first operation that the instruction sends; null if it sends none. */
export function operationOf({ kind }: Instruction): Operation | null {
  if (kind === 'if' || kind === 'each') return null;
  return isActionKind(kind) ? commands[kind].operation : kind;
}

export function hasTrait({ kind }: Instruction, trait: ActionTrait): boolean {
  return isActionKind(kind) && commands[kind].traits.includes(trait);
}

function isActionKind(kind: Instruction['kind']): kind is Action['kind'] {
  return kind in commands && kind !== 'if' && kind !== 'each';
}

/** Finds the statement that was sent to PostgreSQL as `sentText`. */
export function findStatement(code: Code, sentText: string): SqlInstruction | undefined {
  const withoutParameters = (text: string) => text.replace(placeholderPattern, '?');
  return listInstructions(code)
    .filter((instruction) => instruction.kind === 'sql')
    .find(({ text }) => withoutParameters(text) === withoutParameters(sentText));
}

/** Converts an offset in a sent statement to the offset in the code's statement. */
export function toCodeOffset(codeText: string, sentText: string, sentOffset: number): number {
  const names = codeText.match(placeholderPattern) ?? [];
  const earlierPlaceholders = sentText.slice(0, sentOffset).match(placeholderPattern) ?? [];
  return sentOffset - earlierPlaceholders.join('').length + names.slice(0, earlierPlaceholders.length).join('').length;
}

/** Whether any error-free path through the code ends inside a transaction. */
export function leavesTransactionOpen({ main, errorSections }: Code): boolean {
  const sections = [main, ...errorSections.map(({ body }) => body)];
  return sections.some((section) => mayBeOpenAfter(section, false));
}

function mayBeOpenAfter(instructions: readonly Instruction[], wasOpen: boolean): boolean {
  let isOpen = wasOpen;
  for (const instruction of instructions) {
    switch (instruction.kind) {
      case 'if':
        isOpen = mayBeOpenAfter(instruction.ifRowBody, isOpen) || mayBeOpenAfter(instruction.ifNoRowBody, isOpen);
        break;
      case 'each':
        isOpen ||= mayBeOpenAfter(instruction.body, isOpen);
        break;
      case 'sql':
        isOpen ||= instruction.savepoint === 'rollback-to';
        break;
      case 'begin':
        isOpen = true;
        break;
      case 'commit':
      case 'rollback':
        isOpen = false;
        break;
    }
  }
  return isOpen;
}
