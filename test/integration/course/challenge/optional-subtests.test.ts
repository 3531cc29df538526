// An optional subtest counts only where the author's solution has passed it.

import { afterAll, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { withKeys } from '../../../../src/common/yaml/rewrite.ts';
import { applyPartTexts, type PartTexts } from '../../../../src/course/challenge/edited-challenge.ts';
import { gradeCode } from '../../../../src/course/challenge/grade-code.ts';
import { GradingRecord } from '../../../../src/course/challenge/grading-record.ts';
import { withoutSolutions } from '../../../../src/course/challenge/public-source.ts';
import { Searcher } from '../../../../src/course/challenge/searcher.ts';
import { checkSubtests } from '../../../../src/course/challenge/skipped-subtests.ts';
import { secondIsCopy } from '../../../../src/explore/conditions/pairs.ts';
import { type LoadedScenario, loadFile, parseFile } from '../../../../src/simulator/load/load.ts';
import { readScenario } from '../../../../src/simulator/load/scenario-files.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

const toFile = (text: string) => ({ target: 'a', path: 'a', name: 'a', text });
const load = (text: string) => loadFile(toFile(text), 'en');

async function grade(loaded: LoadedScenario, texts: PartTexts): Promise<string> {
  const result = await gradeCode(loaded, texts, server);
  return result.kind === 'lost' ? `lost: ${result.condition}` : result.kind;
}

const insert = 'INSERT INTO history VALUES (:event_id) ON CONFLICT DO NOTHING';
const store = `${insert}\ncommit offset\non any error`;
const keepsSending = `${store}
  send to parcels.dlq
  commit offset`;
const sendsOnce = `${store}
  INSERT INTO tries VALUES (:event_id) ON CONFLICT DO NOTHING
  if row
    send to parcels.dlq
  end
  commit offset`;

const writeChallenge = (solution: string) => `id: history
survives: outages
databases: { app: { schema: "CREATE TABLE history (event_id text PRIMARY KEY); CREATE TABLE tries (id text UNIQUE)" } }
topics: { parcels: { partitions: 1, records: [{ value: { event_id: e1 } }] }, parcels.dlq: { partitions: 1 } }
groups: { tracker: { topic: parcels, reset: earliest, dead-letter: parcels.dlq } }
processes: { tracker: { program: handler, database: app, group: tracker, code: commit offset } }
invariants: [once-per-fact: { table: app.history, fact: event_id, topic: parcels }]
steps: [run: tracker]
challenge: { goal: Lose nothing., max-faults: 0, solution: { code: { tracker: ${JSON.stringify(solution)} } } }
`;

test('"added-trials" needs "withheld"', () => {
  const text = withKeys(writeChallenge(keepsSending), { 'added-trials': ['outages/fallbacks'] }, ['challenge']);
  expect(JSON.stringify(parseFile(toFile(text)))).toContain('\\"added-trials\\" needs \\"withheld\\"');
});

describe('grading', { tags: 'slow', timeout: 60_000 }, () => {
  test.each([
    { name: 'passes', solution: keepsSending, addedSubtests: ['outages/fallbacks'], expected: 'lost: outages' },
    { name: 'fails', solution: sendsOnce, addedSubtests: [], expected: 'won' },
  ])("if the author's solution $name a subtest", async ({ solution, addedSubtests, expected }) => {
    const loaded = load(writeChallenge(solution));
    const lists = await checkSubtests(loaded, server);
    const { text } = loaded.file;
    const texts = { 'code:tracker': sendsOnce };
    expect({
      lists,
      original: await grade(loaded, texts),
      published: await grade(load(withoutSolutions(text, loaded.scenario.challenge!, lists)), texts),
      publishedWithoutList: await grade(load(withoutSolutions(text, loaded.scenario.challenge!)), texts),
    }).toEqual({
      lists: { skippedSubtests: [], addedSubtests, storedResults: {} },
      original: expected,
      published: expected,
      publishedWithoutList: 'won',
    });
  });

  test('a second input catches a transaction for the first job of a poll', async () => {
    const { text } = readScenario('outlive-the-lease');
    const { branches, challenge } = parse(text);
    const { goal, solution } = challenge;
    // One worker and one kind of fault keep the controls short.
    const keys = {
      branches: { main: branches['one-worker'] },
      challenge: { goal, solution, faults: ['crash-before'] },
    };
    const loaded = load(withKeys(withKeys(text, keys), { instances: 1 }, ['processes', 'worker']));
    const { code } = challenge['must-lose']['transaction-for-the-first-job-only'];
    const record = new GradingRecord(applyPartTexts(loaded, { 'code:worker': code.worker }), {});
    const subtest = record.plan.subtests.find(({ name }) => name === 'main/pauses/pair 0')!;
    const { outcome } = await new Searcher(record, server, new AbortController().signal).performSubtest(subtest, {});
    expect(outcome).toMatchObject({
      kind: 'failed',
      failure: { violated: ['every-order-ships-once'], situation: [secondIsCopy] },
    });
  });
});

test.each([
  ['outages', `${store}\n  -- log and go on`],
  [
    'races',
    `BEGIN\nSELECT 1 WHERE pg_try_advisory_xact_lock(hashtext(:event_id))\nif row\n${insert}\nend\nCOMMIT\ncommit offset`,
  ],
])('only "strict" adds the newer tests of %s to a challenge', async (condition, code) => {
  const lenient = writeChallenge(`${insert}\ncommit offset`)
    .replace('survives: outages', `survives: ${condition}`)
    .replace('max-faults: 0', 'max-faults: 1');
  const strict = lenient.replace('max-faults: 1', 'strict: true');
  const grades = [
    await grade(load(lenient), { 'code:tracker': code }),
    await grade(load(strict), { 'code:tracker': code }),
  ];
  expect(grades).toEqual(['won', `lost: ${condition}`]);
});
