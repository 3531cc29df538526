import { assertScenario } from 'inbox-sim';
import { expect, test } from 'vitest';

test('a service without an inbox makes a second row, as the scenario says', async () => {
  await assertScenario('./scenarios/delivered-twice.yaml', { variant: 'no-inbox' });
});

test('the ack of an order is lost', async () => {
  expect(await assertScenario('./scenarios/ack-lost.yaml')).toMatchSnapshot();
});

test('an event is delivered twice', async () => {
  expect(await assertScenario(new URL('./scenarios/delivered-twice.yaml', import.meta.url))).toMatchSnapshot();
});
