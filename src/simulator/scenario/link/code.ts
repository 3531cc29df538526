// Checks the code of a handler, an endpoint or a poller, and maps its lines to the scenario's.

import type { Span } from '../../../common/model/diagnostic.ts';
import type { LocalText } from '../../../common/model/text.ts';
import type { Located, Reader } from '../../../common/yaml/reader.ts';
import { type Code, CodeProblem, findUnknownLines, listInstructions, parseCode } from '../../programs/inline/code.ts';
import { codeTexts } from '../../programs/inline/code-texts.ts';
import type { CodeRole } from '../../programs/inline/commands.ts';
import type { ParsedProcess } from '../grammar/process.ts';
import type { ProcessSpec } from '../setup.ts';
import type { SymbolTable } from './symbol-table.ts';

export type LinkedCode = Pick<ProcessSpec, 'sendsTo' | 'codeLines'>;

export const noCode: LinkedCode = { sendsTo: [], codeLines: [] };

/** Parses the code, and reports a syntax error at its line. */
export function readCode(text: Located<string>, program: string, reader: Reader): Code | undefined {
  try {
    return parseCode(text.value, program as CodeRole);
  } catch (error) {
    if (!(error instanceof CodeProblem)) throw error;
    return reportLine(text, error.line, error.why, reader);
  }
}

function reportLine(text: Located<string>, line: number, why: LocalText, reader: Reader): undefined {
  return reader.report('wrong-code', locateLines(text, reader)[line - 1] ?? text.span, { line, why });
}

export function linkCode(text: Located<string>, process: ParsedProcess, symbols: SymbolTable): LinkedCode {
  const { reader } = symbols;
  const code = readCode(text, process.program.value, reader);
  if (!code) return noCode;
  const lineSpans = locateLines(text, reader);
  for (const unknown of findUnknownLines(code))
    reader.report('unknown-command', lineSpans[unknown.line - 1] ?? text.span, unknown);
  const topics = symbols.topics.map(({ name }) => name);
  const sendsTo = new Set<string>();
  for (const instruction of listInstructions(code)) {
    if (instruction.kind === 'sql')
      reader.sqlTexts.push({ value: instruction.text, span: lineSpans[instruction.line - 1] ?? text.span });
    if (instruction.kind !== 'send') continue;
    const { line, topic: explicitTopic } = instruction;
    const topic = explicitTopic ?? process.topic?.value;
    if (topic === undefined) reportLine(text, line, codeTexts.noTopic(topics), reader);
    else if (explicitTopic === null || topics.includes(explicitTopic) || reader.isBroken(explicitTopic))
      sendsTo.add(topic);
    else reportLine(text, line, codeTexts.unknownTopic(explicitTopic, topics.join(', ') || '-'), reader);
  }
  return { sendsTo: [...sendsTo], codeLines: locateLines(text, reader).map(({ start }) => reader.lineAt(start)) };
}

const blockHeaderPattern = /^[|>].*/;

/** Finds each line of a YAML text in the source. A line that YAML has unescaped or folded gets the whole text's span. */
export function locateLines({ value, span }: Located<string>, reader: Pick<Reader, 'text'>): Span[] {
  const source = reader.text.slice(span.start, span.end);
  // Skip the header of a block scalar, because it may have a comment.
  const [blockHeader = ''] = blockHeaderPattern.exec(source) ?? [];
  let searchStart = blockHeader.length;
  return value.split('\n').map((line) => {
    const trimmedLine = line.trim();
    const lineStart = source.indexOf(trimmedLine, searchStart);
    if (lineStart < 0) return span;
    searchStart = lineStart + trimmedLine.length;
    return { start: span.start + lineStart, end: span.start + searchStart };
  });
}
