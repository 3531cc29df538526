// Keeps what a report needs from a program's log: its errors, and its last lines.

import { format, stripVTControlCharacters } from 'node:util';
import { isJsonObject } from '../../common/model/json.ts';
import { findDirectCaller, isUserLocation, locateCaller } from '../call-stack.ts';
import { isKafkajsFile } from '../kafka/kafkajs-files.ts';
import type { ProgramProcess } from './operation-source.ts';

const maxChars = 240;
/** A longer entry is cut before it is parsed. */
const maxParsedChars = 100_000;
const maxLastLines = 5;
const maxErrors = 100;
const stackFrame = /^\s+at .*$/gm;
/** A level or a class name, such as `[ERROR]`, `error:` or `TypeError`. */
const errorWord = /\b(?:error|fatal|exception)\b|[a-z]Error\b/i;
/** The level `error` of pino and bunyan. */
const numericErrorLevel = 50;

export class ProgramLog {
  readonly process: ProgramProcess;
  readonly lastLines: string[] = [];

  constructor(process: ProgramProcess) {
    this.process = process;
  }

  /** Call it inside the sandbox, with the arguments of a `console` method, or with the text of a write. */
  add(values: readonly unknown[], isErrorLevel: boolean): void {
    const { world, name } = this.process;
    // A counterexample is an ordinary run.
    if (world.modules?.isSearching) return;
    const { text, isError } = summarize(values);
    if (text === '') return;
    const isFromClient = isKafkajsFile(findDirectCaller().file, 'logger');
    if (isError || !isFromClient) this.lastLines.push(text);
    this.lastLines.splice(0, this.lastLines.length - maxLastLines);
    if (!isError && !isErrorLevel) return;
    const caller = locateCaller();
    const location = isUserLocation(caller) && !isFromClient ? caller : null;
    const { loggedErrors } = world.recorder;
    const known = loggedErrors.find(
      (error) => error.process === name && error.text === text && error.location === location,
    );
    if (known) known.count++;
    else if (loggedErrors.length < maxErrors)
      loggedErrors.push({ process: name, location, text, isFromClient, count: 1 });
  }
}

function summarize(values: readonly unknown[]): { readonly text: string; readonly isError: boolean } {
  const printed = format(
    ...values.map((value) => (value instanceof Error ? `${value.name}: ${value.message}` : value)),
  );
  const plain = stripVTControlCharacters(printed.slice(0, maxParsedChars));
  const entry = parseEntry(plain);
  const line = (entry ? describeEntry(entry) : plain).replace(stackFrame, '').replace(/\s+/g, ' ').trim();
  const hasErrorLevel = entry ? isErrorEntry(entry) : errorWord.test(line);
  return {
    text: line.length > maxChars ? `${line.slice(0, maxChars)}…` : line,
    isError: hasErrorLevel || values.some((value) => value instanceof Error),
  };
}

type Entry = Readonly<Record<string, unknown>>;

/** Returns null unless the text is a structured entry with a message. */
function parseEntry(text: string): Entry | null {
  try {
    const entry: unknown = JSON.parse(text);
    return isJsonObject(entry) && describeEntry(entry) !== '' ? entry : null;
  } catch {
    return null;
  }
}

function isErrorEntry({ level, err, error }: Entry): boolean {
  return Number(level) >= numericErrorLevel || errorWord.test(String(level)) || Boolean(err ?? error);
}

/** Leaves out the time and the other fields, so that a repeated error has the same text. */
function describeEntry({ msg, message, err, error, stack }: Entry): string {
  const cause = err ?? error;
  const causeText = isJsonObject(cause) ? cause.message : cause;
  const parts = [msg ?? message, causeText ?? stack].filter((part) => typeof part === 'string');
  const [first = '', second = ''] = parts;
  return first.includes(second.split('\n', 1)[0] ?? '') ? first : parts.join(': ');
}
