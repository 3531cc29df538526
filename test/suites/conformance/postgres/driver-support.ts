import { expect } from 'vitest';
import type { Answer, DatabaseServer, DriverSession } from '../../../../src/servers/postgres/database.ts';

const schema = `CREATE TABLE inbox(event_id text PRIMARY KEY, at timestamptz);
  CREATE TABLE effects(id serial PRIMARY KEY, event_id text NOT NULL)`;

export async function twoDrivers(server: DatabaseServer, more = ''): Promise<[DriverSession, DriverSession]> {
  const database = await server.createDatabase('d', `${schema}; ${more}`);
  return [database.driverSession('A'), database.driverSession('B')];
}

/** The rows of an answer, or else its tag, its SQLSTATE or `blocked`. */
export function brief({ answer }: { readonly answer: Answer }): string {
  if (answer.kind !== 'done') return answer.kind === 'error' ? answer.failure.code : answer.kind;
  return answer.result.rows.join(';') || answer.result.tag;
}

/** Each line is `statement => answer`. `between` runs after each statement. */
export async function expectAnswers(
  session: DriverSession,
  script: string,
  between?: () => Promise<unknown>,
): Promise<void> {
  const lines = script.split('\n').map((line) => line.trim());
  const found: string[] = [];
  for (const line of lines) {
    const [text = ''] = line.split(' => ');
    found.push(`${text} => ${await session.execute(text).then(brief, (error: Error) => error.message)}`);
    await between?.();
  }
  expect(found).toEqual(lines);
}
