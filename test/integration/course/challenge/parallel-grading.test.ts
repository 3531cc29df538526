import { afterAll, expect, test, vi } from 'vitest';
import { assertDefined } from '../../../../src/common/base/assert.ts';
import { gradeCode } from '../../../../src/course/challenge/grade-code.ts';
import { solutionTexts } from '../../../../src/course/challenge/soundness.ts';
import { loadFile } from '../../../../src/simulator/load/load.ts';
import { readScenario } from '../../../../src/simulator/load/scenario-files.ts';
import { root } from '../../../support/pages.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

const loaded = loadFile(readScenario(`${root}/scenarios/challenges/build-it-all.yaml`), 'en');
const lostUpdate = {
  ...solutionTexts(assertDefined(loaded.scenario.challenge, 'challenge')),
  'code:billing': `BEGIN
INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
if row
  SELECT balance - :amount AS rest FROM accounts WHERE customer = :customer
  UPDATE accounts SET balance = :rest WHERE customer = :customer
end
COMMIT
commit offset`,
};

test('neither more servers nor an early report change the result', { tags: 'slow', timeout: 120_000 }, async () => {
  const alone = await gradeCode(loaded, lostUpdate, server);
  const onLoss = vi.fn();
  const serverCounts: number[] = [];
  const inParallel = await gradeCode(loaded, lostUpdate, server, {
    onLoss,
    openServer: (serverCount) => {
      serverCounts.push(serverCount);
      return serverCount < 3 ? openServer() : null;
    },
  });
  expect(inParallel).toEqual(alone);
  expect(alone).toMatchObject({ kind: 'lost', faults: 0 });
  expect(onLoss).toHaveBeenCalledExactlyOnceWith();
  expect(serverCounts[0], 'the servers that are open when the grader first asks for another').toBe(1);
});
