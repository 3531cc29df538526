// Parses the short scripts that a scenario or a student writes for a program. See
// docs/reference/scenarios/inline-code.md for the language.

import { parseDuration } from '../../../common/base/time.js';
import type { Operation } from '../../../common/model/names.js';
import type { LocalText } from '../../../common/model/text.js';
import type { Token } from '../../../servers/postgres/sql/lexer.js';
import { isWord } from '../../../servers/postgres/sql/split.js';
import { describeStatement } from '../../../servers/postgres/sql/statement.js';
import { codeTexts } from './code-texts.js';
import { effectPattern, failPattern, waitPattern } from './commands.js';
import { type Line, splitInstructions } from './split.js';
import { findUnknownLine, type UnknownLine } from './unknown-lines.js';

/** What triggers the code: a record, a request or a timer. */
export type CodeRole = 'handler' | 'endpoint' | 'poller';

type SavepointCommand = 'savepoint' | 'release' | 'rollback-to';

export type Instruction = { readonly line: number } & (
  | {
      readonly kind: 'sql';
      readonly text: string;
      readonly tokens: readonly Token[];
      readonly savepoint?: SavepointCommand;
    }
  | { readonly kind: 'begin'; readonly modes: string | null }
  | { readonly kind: 'commit' | 'rollback' | 'commit-offset' }
  | { readonly kind: 'fail' }
  /** `key` names the value that becomes the idempotency key. */
  | { readonly kind: 'effect'; readonly name: string; readonly key: string | null }
  /** `milliseconds` is null if the wait has no timeout. */
  | { readonly kind: 'wait'; readonly milliseconds: number | null }
  /** `topic` is null for the process's own topic. `key` names the value that becomes the record's key. */
  | { readonly kind: 'send'; readonly topic: string | null; readonly key: string | null }
  | { readonly kind: 'respond'; readonly status: number }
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
  constructor(
    readonly line: number,
    readonly why: LocalText,
  ) {
    super(why.en);
  }
}

const maxLines = 60;
/** The start of a line that is not SQL. */
const commandWords = /^(?:if|for|on|send|respond|else|end)\b|^commit (?!work$|transaction$|and |prepared)/;
const errorSectionPattern = /^on (duplicate|bad data|any error)$/;
const sqlStateSectionPattern = /^on\s+error\s+(.*?)(?:\s*:|\s+then)?$/i;
const sqlStatePattern = /^(?=.*\d)[0-9A-Z]{5}$/;
const blockStartPattern = /^(?:if (?:no )?rows?|for each row)$/;
const blockEndPattern = /^end(?: if| for)?$/;
/** Also matches `commit-offset`, which the tokenizer splits into three words. */
const commitOffsetPattern = /^commit (?:- )?offset$/;
const sendPattern = /^send(?:\s+to\s+(?<topic>[\w.-]+))?(?:\s+key\s+:(?<key>\w+))?$/i;
const respondPattern = /^respond(?: (?<status>[2-5]\d\d))?$/;
/** The words before the transaction modes, such as `BEGIN WORK` or `START TRANSACTION`. */
const beginKeywordsPattern = /^\w+(?:\s+(?:work|transaction))?\s*/i;
/** Matches a parameter as the code has it, or as it is sent. */
export const placeholderPattern = /\$\d+(?:::text(?=\s+is\s))?|(?<!:):\w+/gi;

interface OpenBlock {
  readonly line: Line;
  readonly outerBody: Instruction[];
  /** The body of the `else` branch; null for a loop, or once `else` has been read. */
  elseBody: Instruction[] | null;
}

/** @throws CodeProblem */
export function parseCode(text: string, role: CodeRole): Code {
  const lines = splitInstructions(text);
  const main: Instruction[] = [];
  const errorSections: Code['errorSections'][number][] = [];
  const openBlocks: OpenBlock[] = [];
  let body = main;
  let hasBegun = false;
  const requireEnd = () => {
    const [first] = openBlocks;
    if (first) throw new CodeProblem(first.line.number, codeTexts.noEnd(first.line.words));
  };
  for (const [index, line] of lines.entries()) {
    const { number, words } = line;
    const problem = (why: LocalText) => new CodeProblem(number, why);
    if (index >= maxLines) throw problem(codeTexts.tooLong(maxLines));
    const errorKind = (errorSectionPattern.exec(words)?.[1] as ErrorKind | undefined) ?? parseSqlStates(line.text);
    const block = openBlocks.at(-1);
    if (errorKind) {
      requireEnd();
      body = [];
      errorSections.push({ error: errorKind, body });
    } else if (blockStartPattern.test(words)) {
      const innerBody: Instruction[] = [];
      const elseBody: Instruction[] = [];
      const isNegated = words.includes('no');
      const ifRowBody = isNegated ? elseBody : innerBody;
      const ifNoRowBody = isNegated ? innerBody : elseBody;
      const isLoop = words.startsWith('for');
      body.push(
        isLoop ? { line: number, kind: 'each', body: innerBody } : { line: number, kind: 'if', ifRowBody, ifNoRowBody },
      );
      openBlocks.push({ line, outerBody: body, elseBody: isLoop ? null : elseBody });
      body = innerBody;
    } else if (words === 'else') {
      if (!block?.elseBody) throw problem(codeTexts.strayElse);
      body = block.elseBody;
      block.elseBody = null;
    } else if (blockEndPattern.test(words)) {
      // `end` is optional after an `on` section.
      if (!block && errorSections.length === 0) throw problem(codeTexts.strayEnd);
      body = openBlocks.pop()?.outerBody ?? body;
    } else {
      const instruction = parseInstruction(line, role);
      hasBegun ||= instruction.kind === 'begin';
      if (!hasBegun && (instruction.kind === 'commit' || instruction.kind === 'rollback'))
        throw problem(codeTexts.noBegin(instruction.kind.toUpperCase()));
      body.push(instruction);
    }
  }
  requireEnd();
  return { main, errorSections };
}

/** Reads `on error 40001, 40P01`. */
function parseSqlStates(text: string): string[] | undefined {
  const codes = sqlStateSectionPattern
    .exec(text)?.[1]
    ?.toUpperCase()
    .split(/\s+OR\s+|[\s,]+/);
  return codes?.every((code) => sqlStatePattern.test(code)) ? codes : undefined;
}

function parseInstruction({ number: line, words, text, tokens }: Line, role: CodeRole): Instruction {
  const problem = (why: LocalText) => new CodeProblem(line, why);
  if (commitOffsetPattern.test(words)) {
    if (role !== 'handler') throw problem(codeTexts.noOffset);
    return { line, kind: 'commit-offset' };
  }
  const send = sendPattern.exec(text)?.groups;
  if (send) return { line, kind: 'send', topic: send.topic ?? null, key: send.key?.toLowerCase() ?? null };
  const respond = respondPattern.exec(words)?.groups;
  if (respond) {
    if (role !== 'endpoint') throw problem(codeTexts.noClient);
    return { line, kind: 'respond', status: Number(respond.status ?? 200) };
  }
  const effect = effectPattern.exec(text)?.groups;
  if (effect?.name) return { line, kind: 'effect', name: effect.name, key: effect.key?.toLowerCase() ?? null };
  if (failPattern.test(text)) return { line, kind: 'fail' };
  const wait = waitPattern.exec(text)?.groups;
  if (wait) {
    if (role !== 'poller') throw problem(codeTexts.noPoller);
    const milliseconds = wait.timeout ? parseDuration(wait.timeout.toLowerCase()) : null;
    if (wait.timeout && !milliseconds) throw problem(codeTexts.wrongForm('wait'));
    return { line, kind: 'wait', milliseconds };
  }
  const word = commandWords.exec(words)?.[0].trim();
  if (word !== undefined) throw problem(codeTexts.wrongForm(word));
  if (tokens.some(({ closed }) => !closed)) throw problem(codeTexts.unclosed);
  const { kind, chain, refusal } = describeStatement(text);
  // A misspelled INSERT INTO looks like the INTO of the SELECT above it.
  const unknownLine = refusal && findUnknownLine({ line, text, tokens });
  if (unknownLine) throw new CodeProblem(unknownLine.line, unknownLine.why);
  if (refusal || chain) throw problem(codeTexts.refused(text.slice(refusal?.start ?? 0, refusal?.end)));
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
  if (kind === 'if' || kind === 'each' || kind === 'fail') return null;
  return kind === 'send' ? 'produce' : kind;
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
