import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { generateQuestions, type Question } from '../../../../src/course/quiz/question.ts';
import type { DatabaseServer } from '../../../../src/servers/postgres/database.ts';
import { QUESTION_KINDS } from '../../../../src/simulator/messages/question-kinds.ts';
import { runAllBranches } from '../../../../src/simulator/suite/run-all-branches.ts';
import { bundledScenarios } from '../../../support/bundled.ts';
import { runCached } from '../../../support/cached-run.ts';
import { loadValidScenario, smallWorld } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';

let server: DatabaseServer;
beforeAll(() => {
  server = openServer({ limits: { scenarioMilliseconds: 3_600_000 } });
});
afterAll(() => server.close());

function line({ step, kind, actor, subject, options, right }: Question): string {
  return `${step} ${kind} ${actor} ${subject}: ${options.map((option) => (option === right ? `[${option}]` : option)).join(' ')}`;
}

describe('what can be predicted', () => {
  test('in the bundled scenarios', { tags: 'slow', timeout: 120_000 }, async () => {
    const lines: string[] = [];
    const kinds = new Set<string>();
    for (const scenario of bundledScenarios()) {
      const runs = await runCached(scenario, null, server);
      for (const [index, questions] of generateQuestions(runs).entries()) {
        lines.push(
          [scenario.id, runs[index]?.branch.name].filter(Boolean).join(' · '),
          ...questions.map((question) => `  ${line(question)}`),
        );
        for (const question of questions) {
          kinds.add(question.kind);
          expect(question.options).toContain(question.right);
          expect(new Set(question.options).size).toBe(question.options.length);
          expect(question.options.length).toBeGreaterThan(1);
        }
      }
    }
    expect([...kinds].sort()).toEqual([...QUESTION_KINDS].sort());
    await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot(fileURLToPath(new URL('predict.txt', import.meta.url)));
  });

  test('every turn, if the scenario has no questions or faults', async () => {
    const source = smallWorld('  - publisher: {produce: e1}\n  - run: p\n  - run: p');
    const [questions] = generateQuestions(await runAllBranches(loadValidScenario(source), server));
    expect(questions?.map(line)).toEqual([
      '2 rows p history.history_events: 0 [1] 2',
      '3 rows p history.history_events: [1] 2 3',
    ]);
  });
});
