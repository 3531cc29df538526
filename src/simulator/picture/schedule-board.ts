// What a student sees in a schedule challenge, in the terminal and in the browser.

import type { Row } from '../../common/model/sql.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { Picture, PictureRowChange } from './picture.ts';
import { type Scene, sceneAt } from './scene.ts';

export interface ProcessPosition {
  readonly name: string;
  readonly code: string;
  /** The line that runs next or is blocked; null once the process has finished. */
  readonly line: number | null;
  /** The processes that hold the lock that it waits for. */
  readonly waitsFor: readonly string[];
}

export interface BoardProcess extends ProcessPosition {
  /** The latest result of each line that ran. */
  readonly results: Readonly<Record<number, LocalText>>;
}

export interface BoardTable {
  readonly name: string;
  readonly columns: readonly string[];
  readonly rows: readonly Row[];
  readonly uncommitted: readonly {
    readonly owner: string;
    readonly change: PictureRowChange['change'];
    readonly row: Row;
  }[];
}

export interface ScheduleBoard {
  readonly processes: readonly BoardProcess[];
  readonly tables: readonly BoardTable[];
  /** The moments of the run's picture that the board shows. */
  readonly at: { readonly processes: number; readonly tables: number };
}

/** The numbers of the last setup step, of the last turn's step, and of the step whose tables are shown. */
interface BoardSteps {
  readonly setup: number;
  readonly lastTurn: number;
  readonly tables: number;
}

const success = { en: '✓', ru: '✓' };

export function canRun({ line, waitsFor }: ProcessPosition): boolean {
  return line !== null && waitsFor.length === 0;
}

export function buildBoard(picture: Picture, positions: readonly ProcessPosition[], steps: BoardSteps): ScheduleBoard {
  const turnMoments = picture.moments.filter(({ step }) => step > steps.setup && step <= steps.lastTurn);
  const processes = positions.map((position) => {
    const results: Record<number, LocalText> = {};
    for (const { actor, code, message } of turnMoments)
      if (actor === position.name && code?.line && message && message.client !== 'waiting')
        results[code.line] = code.result ?? success;
    return { ...position, results };
  });
  const endOf = (lastStep: number) => picture.moments.findLastIndex(({ step }) => step <= lastStep) + 1;
  const at = { processes: endOf(steps.lastTurn), tables: endOf(steps.tables) };
  return { processes, tables: listTables(picture, sceneAt(picture, at.tables)), at };
}

function listTables({ cast }: Picture, scene: Scene): BoardTable[] {
  const databases = cast.filter((node) => node.kind === 'database');
  return databases.flatMap(({ name: database, tables }) =>
    tables.map(({ name, columns }) => {
      const stored = scene.tables.find((table) => table.database === database && table.name === name);
      const transactions = scene.transactions.filter((transaction) => transaction.database === database);
      const uncommitted = transactions.flatMap(({ session, rows }) =>
        rows
          .filter(({ table }) => table === name)
          .map(({ change, before, after }) => ({ owner: session, change, row: after ?? before ?? [] })),
      );
      const rows = stored?.rows.map(({ values }) => values) ?? [];
      return { name: databases.length > 1 ? `${database}.${name}` : name, columns, rows, uncommitted };
    }),
  );
}
