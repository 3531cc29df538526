import { toSpaces } from './blank-out.ts';
import { splitStatements } from './split.ts';

/** One statement of a file that was written for psql. */
export interface ScriptStatement {
  readonly text: string;
  /** The statement's offset in the file. */
  readonly start: number;
  /** The lines after COPY FROM STDIN. */
  readonly data: string;
  /** Whether the statement ends with `\gexec`, which runs each value in its result as a statement. */
  readonly runsResult: boolean;
}

interface SkippedCommand {
  readonly kind: 'client' | 'database';
  readonly statement: string;
}

/** The groups are the COPY FROM STDIN statement, the rest of its line, the data, and the `\.` that ends the data. */
const copyBlock = /^([ \t]*COPY\s[^;]*?\sFROM\s+STDIN\b[^;]*;)([^\n]*\n)([\s\S]*?)(^\\\.\r?$|(?![\s\S]))/gim;

/**
 * The psql meta-commands that are safe to skip: they only affect psql's output or switch databases. Any other is sent
 * to the server, which rejects it.
 */
const skippedMetaCommands =
  /^[ \t]*\\(?:c|connect|restrict|unrestrict|set|unset|echo|qecho|warn|timing|pset|encoding|[xtl]|d[a-zA-Z]*\+?)(?=[\s;]|$).*$/gm;

/** `\connect` or `\set`, with its first argument if that is a plain word. The group is the command's name. */
const reportedMetaCommand = /\\(c|connect|set)\b(?:[ \t]+\w+(?=[\s;]|$))?/;

/** Splits a psql script into statements. Non-SQL text is replaced with spaces, so offsets still refer to `file`. */
export function parsePsqlScript(file: string, onRewrite: (rewrite: SkippedCommand) => void): ScriptStatement[] {
  const dataByEnd = new Map<number, string>();
  const gexecOffsets: number[] = [];
  const sql = file
    .replace(/^\uFEFF/, ' ')
    .replace(copyBlock, (whole: string, copy: string, _rest: string, data: string, _end: string, offset: number) => {
      const withoutSemicolon = copy.slice(0, -1).trimEnd();
      dataByEnd.set(offset + withoutSemicolon.length, data);
      return copy + toSpaces(whole.slice(copy.length));
    })
    .replace(skippedMetaCommands, (line: string) => {
      // Report only the start of the line, because the rest may contain a password. Other meta-commands do not affect
      // the database.
      const [statement, name] = reportedMetaCommand.exec(line) ?? [];
      if (statement && !/ON_ERROR_STOP/i.test(statement))
        onRewrite({ kind: name === 'set' ? 'client' : 'database', statement });
      return toSpaces(line);
    })
    .replace(/\\gexec\b/g, (command: string, offset: number) => {
      gexecOffsets.push(offset);
      return ';'.padEnd(command.length);
    });
  return splitStatements(sql).map(({ start, end }) => ({
    text: sql.slice(start, end),
    start,
    data: dataByEnd.get(end) ?? '',
    runsResult: gexecOffsets.some((offset) => offset >= end && sql.slice(end, offset).trim() === ''),
  }));
}
