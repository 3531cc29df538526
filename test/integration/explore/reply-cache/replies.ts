import { assertDefined } from '../../../../src/common/base/assert.ts';
import type { Database, DatabaseServer, Session, SessionResult } from '../../../../src/servers/postgres/database.ts';
import type { Schedule } from '../../../support/random-schedules/schedule.ts';
import { begin } from '../../../support/random-schedules/schema.ts';

/** In place of a statement, this injects an error. */
export const failure = 'fail';

/** `schema` with its initial rows. */
export function definitionOf(schema: string): string {
  return [schema, ...begin(schema).slice(1)].join(';\n').replace(/;\s*;/g, ';');
}

export async function repliesTo(server: DatabaseServer, definition: string, schedule: Schedule): Promise<string[]> {
  await server.reset();
  return repliesIn(await server.createDatabase('d', definition), schedule);
}

/** The replies to a schedule and to a final COMMIT of each session, one per line. */
export async function repliesIn(database: Database, schedule: Schedule): Promise<string[]> {
  const sessions = ['S0', 'S1', 'S2'].map((name) => database.session(name));
  const blocked = new Set<Session>();
  const lines: string[] = [];
  const note = (session: Session, { answer, transaction, changes, resumed }: SessionResult) => {
    if (answer.kind === 'blocked') blocked.add(session);
    for (const statement of resumed) blocked.delete(statement.session);
    const told = [{ session, answer, transaction, changes }, ...resumed].map(({ session: { name }, ...rest }) => [
      name,
      rest,
    ]);
    const notifications = sessions.map((listener) => listener.notifications.splice(0));
    lines.push(
      JSON.stringify([told, notifications], (key, value) =>
        ['message', 'position', 'detail'].includes(key) ? undefined : value,
      ),
    );
  };
  for (const { session: index, text } of schedule) {
    const session = assertDefined(sessions[index], 'session');
    if (!blocked.has(session)) note(session, await (text === failure ? session.raise('53200') : session.execute(text)));
  }
  for (const session of sessions) {
    if (!blocked.has(session)) note(session, await session.execute('COMMIT'));
  }
  return lines;
}
