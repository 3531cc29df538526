import { afterAll, expect, test } from 'vitest';
import { seededRandom } from '../../../../../src/common/base/random.ts';
import type { Run } from '../../../../../src/simulator/engine/run.ts';
import { play, smallWorld } from '../../../../support/play.ts';
import { openServer } from '../../../../support/server.ts';
import { withSlowRows } from '../../../../support/slow.ts';

const server = openServer();
afterAll(() => server.close());

const seconds = 8;
const timeouts = ['lock_timeout', 'statement_timeout', 'idle_in_transaction_session_timeout', 'transaction_timeout'];

/** Three actors and a consumer want the same row, with random timeouts, losses and delays. */
function randomSteps(random: (count: number) => number): string[] {
  const duration = () => `${1 + random(seconds - 2)}s`;
  const faults = [
    () => `{kind: lost-reply, noticed: ${duration()}}`,
    () => `{delay: ${duration()}}`,
    () => `{late-reply: ${duration()}}`,
  ];
  const steps = ['A', 'B', 'C'].flatMap((actor, index) => {
    const fault = faults[index === 0 ? 0 : random(faults.length + 2)]?.();
    return [
      `${actor}: BEGIN`,
      `${actor}: SET LOCAL ${timeouts[random(timeouts.length)]} = '${duration()}'`,
      `{${actor}: "INSERT INTO inbox VALUES ('e1') RETURNING statement_timestamp()"${fault ? `, fault: ${fault}` : ''}}`,
    ];
  });
  return ['publisher: {produce: e1}', ...steps.toSpliced(3 * (1 + random(3)), 0, 'run: p')];
}

/** The events and their times, without the steps and their expectations. */
function timeline({ trace }: Run): unknown[] {
  let clock = 0;
  return trace.flatMap((event) => {
    if (event.kind === 'clock-advanced') clock = event.clock;
    const isAboutSteps = ['clock-advanced', 'step-began', 'step-ended', 'expectation', 'world-began'].includes(
      event.kind,
    );
    return isAboutSteps ? [] : [{ clock, event }];
  });
}

withSlowRows(test, { except: [0, 1] }).each(Array.from({ length: 12 }, (_, seed) => seed))(
  'splitting an advance changes nothing: seed %i',
  async (seed) => {
    const random = seededRandom(seed);
    const steps = randomSteps(random);
    const playWith = async (parts: readonly number[]) => {
      const all = [...steps, ...parts.map((part) => `advance: ${part}ms`)].map((step) => `  - ${step}`);
      const actors = 'actors: {A: {database: history}, B: {database: history}, C: {database: history}}';
      return timeline(await play(server, smallWorld(all.join('\n'), actors)));
    };
    const whole = await playWith([seconds * 1000]);
    const first = 500 * random(seconds * 2);
    expect(await playWith([first, seconds * 1000 - first])).toEqual(whole);
    expect(await playWith(Array(seconds).fill(1000))).toEqual(whole);
  },
);
