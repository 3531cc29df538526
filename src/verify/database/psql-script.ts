import { splitStatements } from '../../servers/postgres/sql/split.js';
import type { Rewrite } from '../../servers/wire/postgres-proxy/rewrites.js';

/** One statement of a file that was written for psql. */
export interface ScriptStatement {
  readonly text: string;
  /** Its offset in the file. */
  readonly start: number;
  /** The lines after COPY FROM STDIN. */
  readonly data: string;
  /** It ends with `\gexec`: each value of its result is a statement to run. */
  readonly runsResult: boolean;
}

const copyBlock = /^([ \t]*COPY\s[^;]*?\sFROM\s+STDIN\b[^;]*;)([^\n]*\n)([\s\S]*?)(^\\\.\r?$|(?![\s\S]))/gim;

/** They change only what psql prints, or choose a database, of which there is one. The server refuses all others. */
const idleCommands =
  /^[ \t]*\\(?:c|connect|restrict|unrestrict|set|unset|echo|qecho|warn|timing|pset|encoding|[xtl]|d[a-zA-Z]*\+?)(?=[\s;]|$).*$/gm;

const blank = (text: string) => text.replaceAll(/[^\n]/g, ' ');

/** Offsets stay those of `file`, because what is not SQL is overwritten with spaces. */
export function statementsOf(file: string, tell: (rewrite: Rewrite) => void): ScriptStatement[] {
  const dataByEnd = new Map<number, string>();
  const gexecs: number[] = [];
  const sql = file
    .replace(/^\uFEFF/, ' ')
    .replace(copyBlock, (whole: string, copy: string, _rest: string, data: string, _end: string, at: number) => {
      dataByEnd.set(at + copy.slice(0, -1).trimEnd().length, data);
      return copy + blank(whole.slice(copy.length));
    })
    .replace(idleCommands, (line: string) => {
      // The rest of the line may have a password. The other commands change nothing in the database.
      const [statement, name] = /\\(c|connect|set)\b(?:[ \t]+\w+(?=[\s;]|$))?/.exec(line) ?? [];
      if (statement && !/ON_ERROR_STOP/i.test(statement))
        tell({ kind: name === 'set' ? 'client' : 'database', statement });
      return blank(line);
    })
    .replace(/\\gexec\b/g, (command: string, at: number) => {
      gexecs.push(at);
      return ';'.padEnd(command.length);
    });
  return splitStatements(sql).map(({ start, end }) => ({
    text: sql.slice(start, end),
    start,
    data: dataByEnd.get(end) ?? '',
    runsResult: gexecs.some((at) => at >= end && sql.slice(end, at).trim() === ''),
  }));
}
