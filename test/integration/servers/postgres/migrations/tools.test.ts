import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { parse } from 'yaml';
import { parseServiceFile } from '../../../../../src/verify/api/load-service.ts';
import { type Databases, openDatabases } from '../../../../../src/verify/database/databases.ts';
import { cli, inFolder } from '../../../../support/cli.ts';
import { sharedServer } from '../../../../support/embedded-server.ts';
import { writeFiles } from '../../../../support/write-files.ts';

interface MigrationFolder {
  readonly tool: string;
  readonly shows: string;
  readonly files: Record<string, string>;
  readonly tables: string;
}

const folders: MigrationFolder[] = parse(readFileSync(new URL('folders.yaml', import.meta.url), 'utf8'));

const listTables = `SELECT string_agg(name, ' ' ORDER BY name) FROM (
  SELECT table_schema || '.' || table_name || '(' || string_agg(column_name, ',' ORDER BY ordinal_position) || ')' AS name
  FROM information_schema.columns WHERE table_schema IN ('public', 'app') GROUP BY table_schema, table_name) AS tables`;

/** Writes the files as Windows saves them. */
function inProject({ files }: MigrationFolder, use: (cwd: string) => Promise<void>): Promise<void> {
  return inFolder((cwd) => {
    const saved = Object.entries(files).map(([name, text]) => [`db/${name}`, `\ufeff${text.replaceAll('\n', '\r\n')}`]);
    writeFiles(cwd, Object.fromEntries(saved));
    return use(cwd);
  });
}

let databases: Databases;
beforeAll(async () => {
  databases = await openDatabases((await sharedServer()).url, { ownsServer: true });
  return () => databases.close();
});

test.each(folders)('a scenario follows $tool: $shows', (folder) =>
  inProject(folder, async (cwd) => {
    const steps = [{ A: listTables, expect: { rows: [[folder.tables]] } }];
    const scenario = { id: 's', databases: { d: { schema: './db' } }, actors: { A: { database: 'd' } }, steps };
    writeFiles(cwd, { 's.yaml': JSON.stringify(scenario) });
    const { code, out, err } = await cli(['run', 's.yaml'], { cwd });
    expect(code, out + err).toBe(0);
  }),
);

test.each(folders)('verify follows $tool: $shows', (folder) =>
  inProject(folder, async (cwd) => {
    const text = 'setup: [./db]\nprocesses: { api: ./api }\ninput: [{ http: { post: /a } }]';
    const loaded = parseServiceFile({ path: join(cwd, 'service.yaml'), text }, 'run');
    if (loaded.kind !== 'service') throw new Error(JSON.stringify(loaded.diagnostics));
    const database = await databases.create(null);
    await database.runFiles(loaded.service.setup.flatMap((step) => (step.kind === 'sql' ? step.files : [])));
    const rows = await (await sharedServer()).ask(listTables, database.name);
    await database.drop();
    expect(rows).toEqual([[folder.tables]]);
  }),
);
