// A smoke test for each template, which runs the commands that `new` prints.

import { expect, inject, test } from 'vitest';
import type { ExampleName, TemplateName } from '../../../src/cli/new/templates/template.ts';
import { failedComparison } from '../../support/examples/broken-rules.ts';
import { printedCommands, solveHomework } from '../../support/examples/project.ts';
import { codeBlocks, readText } from '../../support/pages.ts';
import { withSlowRows } from '../../support/slow.ts';
import { User } from '../../support/user.ts';

type Job = (user: User, printed: string) => Promise<void>;

const lesson = 'commit-lost-in-network';

/** Runs all printed commands except the last, and returns that command. */
async function build(user: User, printed: string): Promise<string> {
  const commands = printed.match(/(?<=^ {2}).+/gm)!;
  for (const command of commands.slice(0, -1)) await user.run(command);
  return commands.at(-1)!;
}

const scenario: Job = async (user) => {
  expect(await user.run('inbox-sim test mine.yaml')).toContain('✓ mine');
};

const consumer: Job = async (user, printed) => {
  expect(await user.run(`${await build(user, printed)} ${lesson}`)).toContain(`✓ ${lesson}`);
};

/** The starter code fails, a broken rule fails the unit test, and the example's handler passes both tests. */
function homework(language: ExampleName): Job {
  return async (user, printed) => {
    const { setup, unitTest, check } = printedCommands(printed);
    const expectUnitTestToFail = async () => {
      const { code, out, err } = await user.attempt(unitTest);
      expect([code, out + err]).toEqual([1, expect.stringMatching(failedComparison)]);
    };
    for (const command of setup) await user.run(command);
    await expectUnitTestToFail();
    expect(await user.attempt(`${check} ${lesson}`)).toMatchObject({
      code: 1,
      out: expect.stringContaining('The handler is not written yet'),
    });
    solveHomework(user.path('mine'), language, 'rolls back after a commit');
    if (language === 'typescript') await user.run(setup.at(-1)!);
    await expectUnitTestToFail();
    solveHomework(user.path('mine'), language);
    await consumer(user, printed);
  };
}

/** Three examples have no job of their own, because their solved homework has the same code and commands. */
const templateJobs: Readonly<Record<Exclude<TemplateName, 'typescript' | 'python' | 'java'>, Job>> = {
  code: scenario,
  operations: scenario,
  program: scenario,
  challenge: scenario,
  go: consumer,
  'homework-go': homework('go'),
  'homework-typescript': homework('typescript'),
  'homework-python': homework('python'),
  'homework-java': homework('java'),

  /** The test fails as the guide shows, at the line with the bug, and passes with the guide's fix. */
  async module(user, printed) {
    const testCommand = await build(user, printed);
    const handler = user.read('mine/billing.ts');
    const bugLine = handler.split('\n').findIndex((line) => line.includes('pool.query')) + 1;
    const [, faultTable] = codeBlocks(readText('docs/guide/09-modules.md'), 'console');
    const { code, err } = await user.attempt(testCommand);
    expect(code).toBe(1);
    expect(err).toContain(`INSERT INTO inbox (billing.ts:${bugLine})`);
    expect(err).toContain(faultTable);
    user.write('mine/billing.ts', handler.replace('pool.query', 'client.query'));
    await user.run(testCommand);
  },

  async service(user, printed) {
    const { totals, cases } = JSON.parse(await user.run(`${await build(user, printed)} --yes --reporter json`));
    expect(cases).not.toEqual([]);
    expect(totals).toMatchObject({ passed: cases.length, failed: 0, inconclusive: 0, notRun: 0 });
  },

  /** Its workflow installs the tarball that the course carries. */
  async course(user) {
    const runner = new User(user.path('mine'));
    for (const command of runner.read('.github/workflows/course.yml').match(/(?<=- run: ).+/g)!)
      await runner.run(command);
    expect(runner.read('public/lost-reply.html')).toContain('assets/lab-');
  },
};

withSlowRows(test, { except: ['code', 'program'] }).each(Object.entries(templateJobs))(
  'the template %s does its job',
  async (name, job) => {
    const author = new User(inject('emptyProject')).inFolder(`template-${name}`);
    await job(author, await author.run(`inbox-sim new mine --template ${name}`));
  },
);
