import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { LANGUAGES } from '../../../../../src/common/model/text.ts';
import { runScenario } from '../../../../../src/index.ts';
import { cli, inFolder } from '../../../../support/cli.ts';

const yaml = `id: story
topics:
  orders: { partitions: 1, config: { retention.ms: 1m } }
actors:
  A: { producer: { retries: 3, transaction.timeout.ms: 5s } }
steps:
  - broker: up
  - A: { produce: { topic: orders, value: { event_id: e1 } } }
    fault: lost-reply
branches:
  first: { steps: [{ advance: 2m }] }
  second:
    steps:
      - postgres: up
end:
  log: { orders: { 0: [e1] } }
`;
const failing = yaml.replace('0: [e1]', '0: []');

function inStory<T>(
  text: string,
  use: (run: (...args: string[]) => ReturnType<typeof cli>, cwd: string) => Promise<T>,
) {
  return inFolder((cwd) => {
    writeFileSync(join(cwd, 'story.yaml'), text);
    return use((...args) => cli(args, { cwd }), cwd);
  });
}

test.each(LANGUAGES)('validate, run and test print the warnings, in %s', (lang) =>
  inStory(yaml, async (run, cwd) => {
    const outputs: string[] = [];
    for (const command of ['validate', 'validate --strict', 'run', 'test -u']) {
      const { code, out, err } = await run(...command.split(' '), 'story.yaml', '--lang', lang);
      outputs.push(`$ ${command}\n${err}${out}exit code ${code}\n`);
    }
    writeFileSync(join(cwd, 'story.yaml'), failing);
    const { code, out } = await run('test', 'story.yaml', '--no-snapshots', '--lang', lang);
    outputs.push(`$ test, with a wrong expectation\n${out}exit code ${code}\n`);
    await expect(outputs.join('\n')).toMatchFileSnapshot(`warnings.${lang}.txt`);
    expect(readFileSync(join(cwd, '__snapshots__/story.txt'), 'utf8')).not.toMatch(/no-effect|changes nothing/);
  }),
);

test('run names the settings that made no difference', () =>
  inStory(failing, async (run) => {
    const { code, out } = await run('run', 'story.yaml', '--lang', 'en');
    expect({ code, lines: out.match(/branch \w+: .* made no difference/g) }).toEqual({
      code: 1,
      lines: ['first', 'second'].flatMap((branch) =>
        ['transaction.timeout.ms of A', 'retention.ms of orders'].map(
          (setting) => `branch ${branch}: ${setting} made no difference`,
        ),
      ),
    });
  }));

test('another format has the warnings on stderr, and not in the trace', () =>
  inStory(yaml, async (run) => {
    const { code, out, err } = await run('run', 'story.yaml', '--format', 'json', '--lang', 'en');
    expect({
      code,
      places: err.match(/^story\S+ warning [\w-]+/gm),
      isInTrace: out.includes('changes nothing'),
    }).toEqual({
      code: 0,
      places: [
        'story.yaml:5:32 warning no-effect',
        'story.yaml:7 warning no-effect',
        'story.yaml:14 warning no-effect',
      ],
      isInTrace: false,
    });
  }));

test('a result of the library has no warning', async () => {
  const result = await runScenario({ yaml });
  expect([result.notes, JSON.stringify(result).includes('no-effect')]).toEqual(['', false]);
});
