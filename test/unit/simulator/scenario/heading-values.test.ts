import { afterAll, expect, test } from 'vitest';
import { stepType } from '../../../../src/simulator/scenario/steps/registry.ts';
import { eventsOf } from '../../../../src/simulator/trace/steps.ts';
import { copySteps, kafkaWorld, produce } from '../../../support/kafka-services.ts';
import { play } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

const { init, begin } = copySteps;
const commit = 'C: { commit-offset: "${r.last.next}" }';
const send = 'C: { send-offsets: "${r.last.next}" }';
const keyed = 'C: { produce: { topic: out, key: "key-${r.first.key}", value: v } }';

test('a heading has the values of expressions, or leaves them out, even if nothing reaches the broker', async () => {
  const steps = [
    produce(1),
    produce(2),
    init,
    '{ C: fetch, as: r }',
    begin,
    keyed,
    `{ ${send}, fault: { kind: lost-request, retries: fail } }`,
    `{ ${commit}, fault: crash-before }`,
    commit,
    send,
    keyed,
    'C: { seek: { offset: "${r.last.next}" } }',
    'restart: C',
    '{ C: fetch, as: r }',
    '{ C: { commit-offset: "${each.next}" }, each: r, fault: crash-before }',
  ];
  const { trace } = await play(server, kafkaWorld('drained', steps));
  const headings = eventsOf(trace, 'step-began').flatMap((began) => {
    const { action, subject } = began;
    if (action === 'drain' || action === 'arrivals' || !JSON.stringify(subject).includes('${')) return [];
    const from = trace.indexOf(began);
    const events = trace.slice(
      from,
      trace.findIndex(({ kind }, at) => at > from && kind === 'step-ended'),
    );
    return stepType(action).heading(subject, { began, events }).en;
  });
  expect(headings).toEqual([
    'sends out key-k',
    'adds offset 2 to the transaction',
    'commits offset 2',
    'commits an offset',
    'adds an offset to the transaction',
    'sends out',
    'seeks in partition 0',
    'commits offset 1, 2',
  ]);
});
