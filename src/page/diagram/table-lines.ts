import type { Row } from '../../common/model/sql.ts';
import { databaseId } from '../../simulator/picture/nodes.ts';
import type { Picture, PictureViolation } from '../../simulator/picture/picture.ts';
import { isSameRow, type Scene, type SceneTable, sceneAt } from '../../simulator/picture/scene.ts';

export interface Line {
  readonly values: Row;
  readonly before: Row | null;
  readonly sign: '+' | '~' | '-' | null;
  /** The session that has not committed the row yet. */
  readonly session: string | null;
  /** The moment of the last change. */
  readonly at: number;
  /** The session that has locked the stored row with `FOR UPDATE`. */
  readonly holder?: string | undefined;
  readonly violation?: PictureViolation | undefined;
  /** Set for an uncommitted row at the moment that discards it. */
  readonly isRolledBack?: boolean;
}

/** A line below the rows. */
export type TableNote =
  | { readonly kind: 'violation'; readonly violation: PictureViolation }
  | { readonly kind: 'wait'; readonly waiter: string; readonly holders: readonly string[] };

const maxLines = 6;
const noteCharacters = 32;

/** Lists the committed rows, including those deleted at this moment, followed by each session's uncommitted changes. */
export function buildTableLines(scene: Scene, table: SceneTable): Line[] {
  const isNew = (at: number) => at > 0 && at === scene.at;
  const deleted = new Set(table.deleted.filter(({ at }) => isNew(at)));
  const locks = scene.transactions.flatMap(({ database, locks }) =>
    database === table.database ? locks.filter((lock) => lock.table === table.name) : [],
  );
  const lines = [...table.rows, ...deleted]
    .sort((one, other) => one.id - other.id)
    .map((row): Line => {
      const writeSign = row.before ? '~' : '+';
      const sign = deleted.has(row) ? '-' : writeSign;
      const holders = locks
        .filter(({ rows }) => rows.some((lockedRow) => isSameRow(lockedRow, row.values)))
        .map(({ session }) => session);
      return {
        values: row.values,
        before: row.before,
        sign: isNew(row.at) ? sign : null,
        session: null,
        at: row.at,
        holder: [...new Set(holders)].join(', ') || undefined,
        violation: table.breaches.get(row.id),
      };
    });
  for (const { database, session, rows } of scene.transactions) {
    if (database !== table.database) continue;
    for (const { table: name, before, after } of rows) {
      if (name !== table.name) continue;
      // A row that the transaction changes twice gets one line.
      const index = before ? lines.findIndex((line) => line.session === session && isSameRow(line.values, before)) : -1;
      const [earlier] = index < 0 ? [] : lines.splice(index, 1);
      const original = earlier ? earlier.before : before;
      const wasInsertedThenDeleted = earlier && !original && !after;
      if (wasInsertedThenDeleted) continue;
      const writeSign = original ? '~' : '+';
      const sign = after ? writeSign : '-';
      lines.push({ values: after ?? original ?? ['TRUNCATE'], before: original, sign, session, at: scene.at });
    }
  }
  return lines;
}

/** Lists the uncommitted rows that the scene's last moment discarded. */
export function listRolledBackLines(picture: Picture, { at }: Scene, table: SceneTable): Line[] {
  const changes = (picture.moments[at - 1]?.changes ?? []).filter(
    (change) => 'database' in change && change.database === table.database,
  );
  const sessions = changes.flatMap((change) =>
    change.kind === 'transaction' && !change.rows?.length ? change.session : [],
  );
  if (sessions.length === 0 || changes.some(({ kind }) => kind === 'row')) return [];
  return buildTableLines(sceneAt(picture, at - 1), table)
    .filter(({ session }) => session !== null && sessions.includes(session))
    .map((line) => ({ ...line, at, isRolledBack: true }));
}

/**
 * Returns the notes below a table. A lock wait is shown if its statement names the table and a blocking session holds
 * rows in it.
 */
export function buildTableNotes(scene: Scene, { database, name, rows, breaches }: SceneTable): TableNote[] {
  const lockHolders = scene.transactions
    .filter(
      (transaction) =>
        transaction.database === database &&
        [...transaction.rows, ...transaction.locks].some(({ table }) => table === name),
    )
    .map(({ session }) => session);
  const waits = [...scene.waits.values()].flatMap(
    ({ actor, message: { to, request, blockedBy = [] } }): TableNote[] => {
      const holders = blockedBy.filter((session) => lockHolders.includes(session));
      const requestWords = request.toLowerCase().split(/[^\p{L}\d_]+/u);
      const isAboutThisTable = to === databaseId(database) && requestWords.includes(name.toLowerCase());
      return isAboutThisTable && holders.length > 0 ? [{ kind: 'wait', waiter: actor, holders }] : [];
    },
  );
  const violations = withoutRepeats(rows.flatMap(({ id }) => breaches.get(id) ?? []));
  return [...waits, ...violations.map((violation) => ({ kind: 'violation', violation }) as const)];
}

/** Picks the visible lines: the most recently changed ones and their nearest neighbors. */
export function selectVisibleLines(lines: readonly Line[]): Line[] {
  const latestMoment = lines.reduce((max, { at }) => Math.max(max, at), 0);
  const focusIndex = lines.findLastIndex(({ at }) => at === latestMoment);
  const distance = (line: Line, index: number) =>
    Math.abs(index - focusIndex) + (line.at === latestMoment || line.violation ? 0 : lines.length);
  return lines
    .map((line, index) => ({ line, index, distance: distance(line, index) }))
    .sort((one, other) => one.distance - other.distance)
    .slice(0, maxLines)
    .sort((one, other) => one.index - other.index)
    .map(({ line }) => line);
}

/** Returns the height in text lines, including the session headings and the note about hidden rows. */
export function measureHeight(lines: readonly Line[]): number {
  const shown = selectVisibleLines(lines);
  const sessions = new Set(shown.flatMap(({ session }) => session ?? []));
  return Math.max(1, shown.length + sessions.size + Number(shown.length < lines.length));
}

/** Estimates the text lines that the violations' notes take in a narrow card, in the longer language. */
export function countNoteLines(violations: readonly PictureViolation[]): number {
  return violations.reduce(
    (sum, { text }) => sum + Math.ceil(Math.max(text.en.length, text.ru.length) / noteCharacters),
    0,
  );
}

/** Keeps the last violation with each message. */
export function withoutRepeats(violations: readonly PictureViolation[]): PictureViolation[] {
  return [...new Map(violations.map((violation) => [violation.text.en, violation])).values()];
}
