import { describe, expect, test } from 'vitest';
import { createCommandLine } from '../../../src/cli/program.ts';
import { LANGUAGES } from '../../../src/common/model/text.ts';
import { cli } from '../../support/cli.ts';

const commands = createCommandLine(() => {}).commands.map((command) => [command.name()]);
const cyrillic = /\p{sc=Cyrillic}/u;

describe.each([[], ...commands].map((command) => [command]))('the help of inbox-sim %j', (command) => {
  test.each(LANGUAGES)('fits 80 columns in %s', async (language) => {
    const { code, out, err } = await cli([...command, '--help', '--lang', language]);
    expect([code, err, cyrillic.test(out)]).toEqual([0, '', language === 'ru']);
    expect(out.split('\n').filter((line) => line.length > 80)).toEqual([]);
  });

  test('has every heading and entry in Russian', async () => {
    const { out } = await cli([...command, '--lang', 'ru', '--help']);
    const entries = out.replaceAll(/\n {3,}/g, ' ').split('\n');
    expect(
      entries.filter((entry) => entry !== '' && !entry.startsWith('  inbox-sim ') && !cyrillic.test(entry)),
    ).toEqual([]);
    expect(out).not.toMatch(/choices:|default:/);
  });
});

describe('the language of help', () => {
  const env = { INBOX_SIM_LANG: 'ru' };

  test.each([
    ['--lang ru', '--help'],
    ['--lang ru --help', '--help'],
    ['--lang=ru', '--help'],
    ['--lang=ru --help', '--help'],
    ['--lang=ru help run', 'run --help'],
    ['--lang=ru run --help', 'run --help'],
    ['-h --lang=ru', '--help'],
    ['help --lang ru', '--help'],
    ['help run --lang ru', 'run --help'],
    ['--lang ru help run', 'run --help'],
    ['--lang ru run --help', 'run --help'],
    ['run --lang en --help --lang ru', 'run --help'],
  ])('"%s" is "%s" with INBOX_SIM_LANG=ru', async (withFlag, withoutFlag) => {
    const help = await cli(withFlag.split(' '));
    expect(help.out).toMatch(/^Использование: /);
    expect(help).toEqual(await cli(withoutFlag.split(' '), { env }));
  });

  test('--lang overrides the environment', async () => {
    expect(await cli(['--help', '--lang', 'en'], { env })).toEqual(await cli(['--help']));
  });

  test('--lang after "--" is not an option', async () => {
    expect(await cli(['run', '--help', '--', '--lang', 'ru'])).toEqual(await cli(['run', '--help']));
  });

  test('an unknown INBOX_SIM_LANG fails a command but not the help', async () => {
    const options = { env: { INBOX_SIM_LANG: 'de' } };
    expect(await cli(['--help'], options)).toEqual(await cli(['--help']));
    expect((await cli(['list'], options)).code).toBe(2);
  });
});

test.each([
  ['rnu', "неизвестная команда 'rnu'\n(Может быть, run?)"],
  ['lest', "неизвестная команда 'lest'\n(Может быть, list, test?)"],
  ['run', "не указан обязательный аргумент 'scenario'"],
  ['run a b', "лишние аргументы у команды 'run': нужно 1, передано 2: a, b."],
  ['run a --fromat', "неизвестная опция '--fromat'\n(Может быть, --format?)"],
  ['run a --out', "не указано значение опции '--out <file>'"],
  ['run a --step --predict', "опцию '--step' нельзя использовать вместе с '--predict'"],
  ['list --lang de', "значение 'de' не подходит для опции '--lang <language>'. Допустимые значения: en, ru."],
  ['test --repeat 0', "значение '0' не подходит для опции '--repeat <n>'. Укажите целое число от 1 до 1000."],
])('the usage error of "%s" in Russian', async (line, message) => {
  const { code, out, err } = await cli(line.split(' '), { env: { INBOX_SIM_LANG: 'ru' } });
  expect([code, out, err]).toEqual([2, '', `ошибка: ${message}\n`]);
});

test('the top-level help explains the exit codes in terms that fit every command', async () => {
  expect((await cli(['--help'])).out.split('\n\n').at(-1)).toBe(`Exit codes:
  0    success: the command finished, and every result was as expected
  1    failure: a check found a problem, or a result was not as expected
  2    usage error, invalid input, or a setup problem
  3    inconclusive: nothing failed, but not everything could be checked
  70   a bug in inbox-sim
  130  interrupted
`);
});

test('the help lists every command in one of three groups', async () => {
  const groups = (await cli(['--help'])).out.split('\n\n').slice(3, 6);
  expect(groups.map((group) => group.match(/^\S.*|(?<=^ {2})\w+/gm)?.join(' '))).toEqual([
    'Learn: menu run open list show explain compare play help',
    'Teach: site results validate new schema',
    'Test your code: check verify serve explore test',
  ]);
  expect(commands).toHaveLength(18);
});
