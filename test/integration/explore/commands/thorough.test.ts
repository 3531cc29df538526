import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { exploreScenario, type Handler, runScenario } from '../../../../src/index.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { consumer, exploreJson, exploreText, idempotentInsert } from '../../../support/explore-file.ts';

const lostUpdate = readFileSync('test/support/conditions/textbook/lost-update.wrong.yaml', 'utf8');
const racing = `${lostUpdate}survives: [duplicates, races]\n`;
const correct = (rest = '') => consumer(`${idempotentInsert}\ncommit offset`, { rest });

async function summarize(source: string, ...flags: string[]) {
  const { code, conditions = [] } = await exploreJson(source, ...flags);
  return { code, ...Object.fromEntries(conditions.map(({ condition, status }) => [condition, status])) };
}

describe('explore with conditions', () => {
  test.each(['--lang=en', '--lang=ru', '--format=markdown'])('reports a failed condition with %s', async (flag) => {
    expect(await exploreText(racing, flag)).toMatchSnapshot();
  });

  test('repeats a failure with its token and with --save', () =>
    inFolder(async (cwd) => {
      writeFileSync(join(cwd, 'a.yaml'), racing);
      const { code, out } = await cli(['explore', 'a.yaml', '--format', 'json', '--save', 'saved.yaml'], { cwd });
      const { counterexample, conditions } = JSON.parse(out);
      expect([code, counterexample]).toEqual([1, conditions[1].counterexample]);
      for (const args of [['saved.yaml'], ['a.yaml', '--replay', counterexample.token]])
        expect(await cli(['run', ...args], { cwd })).toMatchObject({
          code: 0,
          out: expect.stringMatching(/should\s+be\s+12/),
        });
    }));

  test('passes with the "survives" line that a failure suggests', { tags: 'slow' }, async () => {
    const report = (await exploreText(lostUpdate, '--thorough')).replaceAll(/\s+/g, ' ');
    const [line] = report.match(/survives: \[.*?\]/) ?? [];
    expect(line).toBe('survives: [duplicates, pauses, outages, replay, backlog]');
    expect(await exploreJson(`${lostUpdate}${line}\n`)).toMatchObject({ code: 0 });
  });

  test('names the conditions that a pass left out', async () => {
    const report = await exploreText(correct('survives: [duplicates]'), '--faults', 'error');
    expect(report).toContain('Not tested: races, pauses, outages, replay, backlog.');
    expect(report).toContain('explore a.yaml --thorough --faults error\n');
  });

  test('exits with 3 after a search that has not finished depth 1', async () => {
    expect(await summarize(correct(), '--quick', '--budget', '3')).toEqual({ code: 3 });
    expect(await summarize(correct('survives: races'), '--faults', 'none', '--budget', '3')).toEqual({
      code: 3,
      races: 'incomplete',
    });
  });

  test('exits with 3 for an untestable condition only if it is listed by name', async () => {
    const scripted =
      'id: a\ndatabases: { d: { schema: CREATE TABLE t (n int) } }\nactors: { A: { database: d } }\ninvariants: [{ name: positive, sql: SELECT 1 FROM t WHERE n < 0, message: m }]\nsteps: [A: INSERT INTO t VALUES (1)]\n';
    expect(await summarize(`${scripted}survives: all`)).toMatchObject({ code: 0, races: 'untested' });
    expect(await summarize(`${scripted}survives: races`, '--thorough')).toMatchObject({ code: 3, races: 'untested' });
  });

  test("counts a failed condition in the library's verdict", async () => {
    expect(await exploreScenario({ yaml: lostUpdate }, { thorough: true })).toMatchObject({
      verdict: 'violated',
      violated: ['counter-matches-events'],
      counterexample: { faults: 0 },
    });
  });

  test('rejects if only a condition crashes a module, with a token that repeats it', async () => {
    const starter: Handler<{ event_id: string }> =
      ({ pool }) =>
      async (record) => {
        const { rowCount } = await pool.query(idempotentInsert.replace(':event_id', '$$1'), [record.value.event_id]);
        await record.commitOffset();
        if (rowCount === 0) void Promise.reject(new Error('seen before'));
      };
    const scenario = { yaml: correct('survives: duplicates') };
    const programs = { starter };
    const message = await exploreScenario(scenario, { programs, faults: [] }).then(() => '', String);
    expect(message).toMatch(/seen before.*while testing duplicates.*survives: \[\]/s);
    const [, replay] = message.match(/replay: '(.*?)'/) ?? [];
    await expect(runScenario(scenario, { programs, replay })).rejects.toThrow('seen before');
  });
});
