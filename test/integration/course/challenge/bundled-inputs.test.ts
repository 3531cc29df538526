// The inputs of the bundled challenges expose designs that are wrong only for some customers or some deliveries.

import { readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { parse } from 'yaml';
import { challengeTemplate } from '../../../../src/cli/new/templates/challenge.ts';
import type { PartTexts } from '../../../../src/course/challenge/edited-challenge.ts';
import { requestTexts } from '../../../../src/simulator/programs/request.ts';
import { listRequiredConditions } from '../../../../src/simulator/scenario/challenge.ts';
import { constantPayload } from '../../../../src/simulator/scenario/grammar/values.ts';
import type { BranchSpec, Scenario } from '../../../../src/simulator/scenario/scenario.ts';
import { bundledChallengeIds, bundledScenario } from '../../../support/bundled.ts';
import { loadValidScenario } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';
import { withSlowRows } from '../../../support/slow.ts';
import { renderFeedback } from './feedback-text.ts';
import { gradePart } from './grade-part.ts';
import { billing, usual, withInbox } from './solutions.ts';

const server = openServer();
afterAll(() => server.close());

const scenarios: Scenario[] = [
  ...bundledChallengeIds().map((id) => bundledScenario(`challenges/${id}`)),
  loadValidScenario(challengeTemplate('template', 'en')),
];
const fixChallenges = scenarios.flatMap((scenario) =>
  scenario.challenge?.kind === 'fix' ? { ...scenario, challenge: scenario.challenge } : [],
);

/** The customer or item of each distinct input. */
function listCustomers({ steps }: BranchSpec): string[] {
  const inputs = steps.flatMap((step) => {
    if (step.action === 'run' && step.request) return requestTexts(step.request);
    return step.action === 'produce' ? JSON.parse(constantPayload(step.record.value) ?? '') : [];
  });
  return [...new Map(inputs.map((input) => [input.event_id, input.customer ?? input.item])).values()];
}

test.each(fixChallenges)('$id races two inputs both for one customer and for two', ({ branches, challenge }) => {
  const races = new Map<string, Set<string>>();
  for (const branch of branches.filter(({ name }) => !challenge.scripted.includes(name ?? ''))) {
    const customers = listCustomers(branch);
    if (customers.length < 2) continue;
    const { instances = [], partitions = null } =
      challenge.searches.find((search) => search.branch === branch.name) ?? {};
    const setup = JSON.stringify({ instances, partitions });
    races.set(setup, new Set(races.get(setup)).add(new Set(customers).size === 1 ? 'one' : 'two'));
  }
  expect([...races].filter(([, kinds]) => kinds.size < 2)).toEqual([]);
});

test.each(fixChallenges)('$id has a replay if the student writes a consumer', (scenario) => {
  const { processes, challenge } = scenario;
  const { parts } = challenge;
  const conditions = listRequiredConditions(scenario, challenge);
  const isEditable = (name: string) => parts.some(({ id, solution }) => id === `code:${name}` && solution !== null);
  const hasConsumer = processes.some(({ name, consumer }) => consumer && isEditable(name));
  expect(conditions.includes('replay') && conditions.includes('backlog')).toBe(hasConsumer);
});

function readSolution(name: string): PartTexts {
  const file: Record<string, Record<string, string>> = parse(
    readFileSync(new URL(`solution-files/${name}.yaml`, import.meta.url), 'utf8'),
  );
  return Object.fromEntries(
    Object.entries(file).flatMap(([kind, texts]) =>
      Object.entries(texts).map(([owner, text]) => [`${kind}:${owner}`, text]),
    ),
  );
}

const noConditions = { outage: undefined, backlog: undefined, replay: undefined };
const onlyReplay = { 'max-faults': 0, outage: undefined, backlog: undefined };

withSlowRows(test, { except: ['inbox-ttl-30m', 'outbox-seq-watermark'] }).each([
  ['inbox-ttl-30m', 'build-it-all', 'main', onlyReplay, 'never-overcharged'],
  ['outbox-seq-watermark', 'build-it-all', 'concurrent-orders-one-customer', noConditions, 'every-order-is-charged'],
  ['cursor-on-serial', 'build-it-all', 'concurrent-orders', noConditions, 'every-order-is-charged'],
  ['key-instead-of-unique', 'build-it-all', 'two-consumers', noConditions, 'never-overcharged'],
  ['optimistic-without-retry', 'build-it-all', 'two-partitions', noConditions, 'every-order-is-charged'],
  ['range-acknowledge', 'mend-the-relay', 'two-customers', noConditions, 'every-order-is-paid'],
  ['quarantine-first-then-delete', 'get-past-the-bad-order', 'main', noConditions, 'only-bad-orders-are-set-aside'],
])('%s loses %s in %s', async (name, id, branch, changes, invariant) => {
  const texts = readSolution(name);
  const result = await gradePart(server, id, texts, [branch], changes);
  expect(result).toMatchObject({ kind: 'lost', violations: [{ invariant }] });
  expect(renderFeedback(result, texts)).toMatchSnapshot();
});

test("a replay does not replace a branch with a producer's duplicate, which has a new offset", {
  tags: 'slow',
}, async () => {
  const texts = billing(usual.with(1, 'INSERT INTO inbox VALUES (:offset) ON CONFLICT DO NOTHING'), withInbox);
  const grade = async (branches: string[]) => (await gradePart(server, 'save-boris', texts, branches, onlyReplay)).kind;
  expect([await grade(['main']), await grade(['main', 'late-duplicate'])]).toEqual(['won', 'lost']);
});
