// Whole commands, from the start of the process to its end.
import { readdirSync } from 'node:fs';
import { measure, measureCommand, pathOf } from './process.mjs';
import { nodeCommand } from './programs.mjs';

const scenarios = pathOf('../../../scenarios');
const timeOf = async (args, options) => (await measureCommand(args, options)).milliseconds;
const lesson = () => measureCommand(['run', 'duplicate-900']);

async function bareLesson(start) {
  const { archivePath } = await import('../../../src/servers/postgres/pglite/archive.ts');
  const { serverSettings } = await import('../../../src/servers/postgres/pglite/bootstrap.ts');
  return measure([pathOf('bare-lesson.mjs'), ...(start === 'archive' ? [archivePath(), ...serverSettings] : [])]);
}

/** The floor imports modules, which another checkout may lack. A comparison does not show it anyway. */
const lessonAndFloor = async (start, isCompared) => [await lesson(), ...(isCompared ? [] : [await bareLesson(start)])];

export function run({ isCompared, repeat }) {
  return repeat(async () => {
    const both = await lessonAndFloor('archive', isCompared);
    return {
      run: both.map((sample) => sample.milliseconds),
      'run-cpu': [both[0].cpuMilliseconds],
      'run-memory': both.map((sample) => sample.mebibytes),
    };
  });
}

export function runAndInitdb({ isCompared, repeat }) {
  return repeat(async () => ({
    'run-initdb': (await lessonAndFloor('initdb', isCompared)).map((sample) => sample.milliseconds),
  }));
}

export function withoutPostgres({ repeat }) {
  const lessons = readdirSync(scenarios).filter((name) => name.endsWith('.yaml')).length;
  return repeat(async () => {
    const node = (await measure(['-e', '0'])).milliseconds;
    const list = await measureCommand(['list']);
    const help = await timeOf(['--help']);
    return {
      help: [help, node],
      list: [list.milliseconds, node],
      'list-cpu': [list.cpuMilliseconds],
      'usage-error': [await timeOf(['rnu'], { allowExit: [2] }), node],
      validate: [((await timeOf(['validate', scenarios])) - help) / lessons, node],
    };
  });
}

export function workers({ isShort, repeat }) {
  const test = (count) => timeOf(['test', isShort ? 'duplicate-900' : scenarios, '--workers', count]);
  return repeat(async () => ({ workers: [await test('2'), await test('1')] }));
}

export function check({ isShort, repeat }) {
  return repeat(async () => ({ check: [await timeOf(['check', nodeCommand, ...(isShort ? ['duplicate-900'] : [])])] }));
}
