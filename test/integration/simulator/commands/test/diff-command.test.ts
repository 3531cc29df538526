import { expect, test } from 'vitest';
import { cli, inFolder } from '../../../../support/cli.ts';
import { writeFiles } from '../../../../support/write-files.ts';

const scenario = (value: number) => `id: sum
databases: { db: { schema: CREATE TABLE t (n int) } }
actors: { A: { database: db } }
steps: [{ A: SELECT ${value}, expect: { rows: [[1]] } }]
`;

test("a snapshot's diff suggests a command that runs the file", () =>
  inFolder(async (cwd) => {
    writeFiles(cwd, { 'lessons/a.yaml': scenario(1) });
    await cli(['test', 'lessons', '-u'], { cwd });
    writeFiles(cwd, { 'lessons/a.yaml': scenario(2) });
    const { out } = await cli(['test', 'lessons', '--full-diff'], { cwd });
    expect(out.match(/inbox-sim run .*/g)).toEqual([expect.stringMatching(/^inbox-sim run lessons.a\.yaml$/)]);
  }));
