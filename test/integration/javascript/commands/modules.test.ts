import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, test } from 'vitest';
import { bin } from '../../../support/built.ts';
import { type CliResult, cli, ended, inFolder, program } from '../../../support/cli.ts';
import { charges } from '../../../support/modules/scenarios.ts';
import { writeFiles } from '../../../support/write-files.ts';

const createInbox = (sql: string) => `export const billing = ({ pool }) => async ({ value, commitOffset }) => {
  await pool.query('${sql}', [value.event_id, value.customer, value.amount]);
  await commitOffset();
};`;
const mark = 'WITH mark AS (INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING RETURNING 1)';
const add = 'UPDATE accounts SET balance = balance + $3 WHERE customer = $2';

const files = {
  'charges.yaml': charges,
  'good.mjs': createInbox(`${mark} ${add} AND EXISTS (SELECT FROM mark)`),
  'bad.mjs': createInbox(`${mark} ${add}`),
  'pays-once.mjs': createInbox(`${mark} INSERT INTO payments SELECT $1, $2, $3 FROM mark`),
  'pays-twice.mjs': createInbox('INSERT INTO payments VALUES ($1, $2, $3)'),
  'leak.cjs': 'module.exports = { billing: ({ pool }) => async () => void (await pool.connect()) };',
  'other.mjs': 'export const biling = () => {};',
  'spin.mjs': "export const billing = () => () => {\n  console.log('spinning');\n  for (;;);\n};",
  'typed.ts': 'export enum Kind { A }',
  'zone.mjs': 'export const billing = () => () => console.log(new Date().toTimeString().slice(0, 17));',
};

function withFiles<T>(use: (run: (command: string) => Promise<CliResult>, cwd: string) => Promise<T>): Promise<T> {
  return inFolder((cwd) => {
    writeFiles(cwd, files);
    return use((command) => cli(command.split(' '), { cwd }), cwd);
  });
}

test('explore prints a command that replays the counterexample', () =>
  withFiles(async (run) => {
    const search = await run('explore charges.yaml --quick --module bad.mjs --faults lost-reply');
    const replay = /^Replay: .*? (run .*)$/m.exec(search.out)?.[1] ?? '';
    const replayed = await run(replay);
    expect([search.code, replayed.code]).toEqual([1, 0]);
    expect(replayed.out).toContain('(bad.mjs:2)');
    expect(replayed.out).toContain('balance is 17');
  }));

test('a pass names its assumptions', () =>
  withFiles(async (run) => {
    const { code, out } = await run('explore charges.yaml --quick --module good.mjs --faults none --format json');
    expect([code, JSON.parse(out).assumptions]).toEqual([
      0,
      [
        'a module gets each reply before the next operation runs',
        'an instance of a module gets one record or request at a time',
        'PostgreSQL does not restart, so reconnecting is not tested; the condition "outages" tests it',
      ],
    ]);
  }));

test('run, test and validate take a module', () =>
  withFiles(async (run) => {
    const codes: Record<string, unknown> = {};
    for (const command of ['run', 'test', 'validate'])
      for (const module of ['good.mjs', 'leak.cjs'])
        codes[`${command} ${module}`] = (await run(`${command} charges.yaml --module ${module}`)).code;
    expect(codes).toEqual({
      'run good.mjs': 0,
      'run leak.cjs': 1,
      'test good.mjs': 0,
      'test leak.cjs': 1,
      'validate good.mjs': 0,
      'validate leak.cjs': 0,
    });
  }));

test('a module that cannot be used is a usage error', () =>
  withFiles(async (run) => {
    const readError = async (command: string) => {
      const { code, err } = await run(command);
      return `${code} ${err.trim()}`;
    };
    expect([
      await readError('run charges.yaml --module none.mjs'),
      await readError('explore charges.yaml --quick --module other.mjs'),
      await readError('run mend-the-relay --module good.mjs'),
      await readError('run save-boris --module good.mjs --solution .'),
    ]).toEqual([
      '2 inbox-sim: --module: there is no file none.mjs',
      '2 inbox-sim: --module: no export has the name of a handler, an endpoint or a poller; the exported functions are: biling',
      '2 inbox-sim: --module: this challenge does not let you change the code of billing',
      '2 inbox-sim: --module grades one solution; it cannot be used with a folder of solutions, or with the options for one',
    ]);
  }));

test('a fix challenge grades a module', { tags: 'slow' }, () =>
  withFiles(async (run) => {
    const lost = await run('run save-boris --module pays-twice.mjs');
    const won = await run('run save-boris --module pays-once.mjs');
    expect([lost.code, won.code]).toEqual([1, 0]);
    expect(lost.out).toContain('(pays-twice.mjs:');
  }),
);

test('TypeScript that Node cannot import gets advice', { tags: 'slow' }, () =>
  withFiles(async (_, cwd) => {
    const { code, err } = await program(['run', 'charges.yaml', '--module', 'typed.ts'], { cwd });
    expect([code, err]).toEqual([2, expect.stringContaining('Compile it and pass the .js file, or install tsx')]);
  }),
);

test('a module runs in UTC', { tags: ['slow', 'posix'] }, () =>
  withFiles(async (_, cwd) => {
    const { err } = await program(['run', 'charges.yaml', '--module', 'zone.mjs'], { cwd, env: { TZ: 'Asia/Tokyo' } });
    expect(err.split('\n')[0]).toBe('09:00:00 GMT+0000');
  }),
);

test('a loop that never yields ends by itself, or at Ctrl-C', { tags: ['slow', 'posix'] }, () =>
  withFiles(async (_, cwd) => {
    const args = ['run', 'charges.yaml', '--module', 'spin.mjs'];
    const unattended = program(args, { cwd });
    const child = spawn(process.execPath, [bin, ...args], { cwd });
    const interrupted = ended(child);
    await once(child.stderr, 'data');
    const pressing = setInterval(() => child.kill('SIGINT'), 300);
    const { signal } = await interrupted.finally(() => clearInterval(pressing));
    const { code, err } = await unattended;
    expect([signal, code, err.split('\n').slice(1)]).toEqual([
      'SIGINT',
      1,
      [expect.stringMatching(/^inbox-sim: a module ran for 10s .* endless loop \(spin\.mjs:3\)$/), ''],
    ]);
  }),
);
