import { expect, test } from 'vitest';
import { inFolder, program } from '../../../support/cli.ts';
import { charges } from '../../../support/modules/scenarios.ts';
import { writeFiles } from '../../../support/write-files.ts';

const writers = [
  'console.log(text.trim())',
  'new console.Console(process.stdout).log(text.trim())',
  'new Promise((done) => process.stdout.write(text, done))',
  'process.stderr.write(Buffer.from(text))',
  'savedWrite(text)',
  'fs.writeSync(1, Buffer.from("--" + text), 2)',
  'promisify(fs.write)(1, text)',
  'promisify(fs.writev)(2, [Buffer.from(text)])',
  'fs.appendFileSync("/dev/stdout", text)',
  'fs.promises.writeFile("/dev/stderr", text)',
  'stream.write(text)',
  'new Promise((done) => fs.createWriteStream("/dev/stdout").end(text, done))',
];

const source = String.raw`
import fs from 'node:fs';
import { promisify } from 'node:util';
const savedWrite = process.stdout.write.bind(process.stdout);
const stream = fs.createWriteStream('', { fd: 1 });
const writers = [${writers.map((writer) => `(text) => ${writer}`)}];
console.log('import');
process.on('exit', () => fs.writeSync(1, 'exit\n'));
export const billing = async ({ pool }) => {
  for (const [index, write] of writers.entries()) await write(index + '\n');
  return async ({ value, commitOffset }) => {
    await pool.query('UPDATE accounts SET balance = balance + $1', [value.amount]);
    await commitOffset();
  };
};`;

test('no way of logging is real I/O, or reaches standard output', { tags: 'posix' }, () =>
  inFolder(async (cwd) => {
    writeFiles(cwd, { 'charges.yaml': charges, 'logs.mjs': source });
    const run = async (...command: string[]) => {
      const flags = ['charges.yaml', '--module', 'logs.mjs', '--format', 'json'];
      const { code, out, err } = await program([...command, ...flags], { cwd });
      return { code, lines: [...new Set(err.trim().split('\n'))], report: out && typeof JSON.parse(out) };
    };
    const numbers = Object.keys(writers);
    expect(await run('run')).toEqual({ code: 0, lines: ['import', ...numbers, 'exit'], report: 'object' });
    expect(await run('explore', '--quick', '--faults', 'none')).toEqual({
      code: 0,
      lines: ['import', 'exit'],
      report: 'object',
    });
  }),
);
