import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { runScenario } from '../../../../src/index.ts';
import { inFolder } from '../../../support/cli.ts';

export const notes = `
id: notes
databases:
  app:
    schema: CREATE TABLE notes (id serial PRIMARY KEY, note text);
topics:
  orders: { partitions: 1 }
processes:
  worker: { program: poller, database: app, topic: orders }
steps:
  - run: { process: worker, until: idle }
`;

/** On one line, so that the lines of a test's code keep their numbers. */
const prelude = [
  "const pg = require('pg');",
  "const notePool = new pg.Pool({ host: 'db.invalid', max: 1 });",
  "const note = (value, to = notePool) => to.query('INSERT INTO notes (note) VALUES ($1)', [JSON.stringify(value)]);",
].join(' ');

type Files = Readonly<Record<string, string>>;

/** `code` is the body of an async function in `main.cjs`. It has `pg`, and `note(value)`, which stores a row. */
export function withService<Result>(
  code: string,
  files: Files,
  work: (entries: Files) => Promise<Result>,
): Promise<Result> {
  return inFolder(async (folder) => {
    symlinkSync(resolve('node_modules'), join(folder, 'node_modules'), 'junction');
    for (const [name, text] of Object.entries({ ...files, 'main.cjs': `${prelude} (async () => { ${code}\n})();` })) {
      const file = join(folder, 'service', name);
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, text);
    }
    return work({ worker: join(folder, 'service/main.cjs') });
  });
}

/** Returns the values that the service has noted, or the message with which it was stopped. */
export function runService(code: string, files: Files = {}, yaml = notes): Promise<unknown[] | string> {
  return withService(code, files, (entries) => runScenario({ yaml }, { entries })).then(
    ({ trace }) => (trace.final.tables.app?.notes ?? []).map(({ note }) => JSON.parse(String(note))),
    (error: Error) => error.message.replace(/\s+/g, ' '),
  );
}
