import { afterAll, describe, expect, test } from 'vitest';
import { defaultFaults } from '../../../../src/common/model/fault.ts';
import { violatedInvariants } from '../../../../src/explore/violations.ts';
import { explored } from '../../../support/explore.ts';
import { openServer } from '../../../support/server.ts';
import { verdictTexts } from '../../../support/shop.ts';

const server = openServer();
afterAll(() => server.close());

const deleted = '{"op": "d"}';
const noTombstone = (event: string) =>
  `${event} of tickets.outbox is in Kafka, but its tombstone for the key k is not.`;
const noSecond = 'e1 of tickets.outbox becomes 2 records, but record 2 is not in Kafka.';

function relay(payloads: readonly string[], programOptions: string, steps: readonly string[], topic = ''): string {
  const rows = payloads.map((payload, at) => `{ event_id: e${at + 1}, ticket_id: k, payload: '${payload}' }`);
  return `id: relay
databases: { tickets: { schema: tickets, rows: { outbox: [${rows.join(', ')}] } } }
topics: { t: { partitions: 2, ${topic} } }
processes: { relay: { program: relay, database: tickets, topic: t, ${programOptions} } }
actors: { W: { database: tickets } }
invariants: [no-lost-event, no-phantom-event]
steps: [${[...steps, 'restart: relay', 'run: { process: relay, until: idle }'].join(', ')}]`;
}

const fault = (text: string) => `{ run: relay, fault: { ${text} } }`;
const crashAfterMark = fault('mark: crash-after');
const secondSendFails = fault('produce: { kind: lost-request, retries: fail, occurrence: 2 }');

describe.each([
  ['a tombstone', 'with-tombstone', deleted, noTombstone('e1')],
  ['a record of a fan-out', 'fan-out', '[{"n": 1}, {"n": 2}]', noSecond],
  ['one of two equal records', 'fan-out', '[1, 1]', noSecond],
  ['a record with its own id and key', 'fan-out', '[{"event_id": "a"}, {"event_id": "b", "ticket_id": "z"}]', noSecond],
])('%s', (_, publishes, payload, loss) => {
  const judge = (programOptions: string, step: string, topic = '') =>
    verdictTexts(server, relay([payload], `publishes: ${publishes}, ${programOptions}`, [step], topic));

  test.each([
    ['mark-after: first-record', crashAfterMark, ''],
    ['mark-after: first-record', crashAfterMark, 'event-id: header.id'],
    ['mark-after: first-record, strategy: id-cursor', crashAfterMark, ''],
    ['mark-after: first-record, strategy: cdc', fault('confirm: crash-after'), ''],
    ['mark: before-send', secondSendFails, ''],
    ['mark: on-enqueue', secondSendFails, ''],
  ])('is lost with %s', async (programOptions, step, topic) => {
    expect(await judge(programOptions, step, topic)).toEqual(['violated', loss, 'holds']);
  });

  test.each([fault('mark: crash-before'), crashAfterMark, secondSendFails])(
    'is kept by a correct relay: %s',
    async (step) => {
      expect(await judge('', step)).toEqual(['holds', 'holds']);
      expect(await judge('', step, 'event-id: value.meta.id')).toEqual(['holds', 'holds']);
    },
  );

  const tags = publishes === 'with-tombstone' ? [] : 'slow';
  test('is lost under explore only by the buggy relay', { tags }, async () => {
    const bound = { faults: defaultFaults, maxFaults: 2, crashes: 1 };
    const search = async (programOptions: string) =>
      violatedInvariants(
        await explored(server, relay([payload], `publishes: ${publishes}, ${programOptions}`, []), { bound }),
      );
    expect([await search(''), await search('mark-after: first-record')]).toEqual([[], ['no-lost-event']]);
  });
});

test('the tombstone of a later row does not replace a lost one', async () => {
  const text = relay([deleted, '{}', deleted], 'publishes: with-tombstone, mark-after: first-record', [crashAfterMark]);
  expect(await verdictTexts(server, text)).toEqual(['violated', noTombstone('e1'), 'holds']);
});

test('two relays that interleave their tombstones lose none', { tags: 'slow' }, async () => {
  const text = relay([deleted, deleted], 'publishes: with-tombstone, strategy: claim, batch: 1', []);
  const bound = { faults: defaultFaults, maxFaults: 1, crashes: 1 };
  expect(violatedInvariants(await explored(server, text, { bound, processes: 2 }))).toEqual([]);
});

test.each([
  [
    'a tombstone that is sent by hand',
    deleted,
    'with-tombstone, mark-after: first-record',
    [crashAfterMark, 'W: { produce: { topic: t, key: k, value: ~ } }'],
  ],
  ['an empty fan-out', '[]', 'fan-out', []],
  ['a payload that changes while it waits', '[1, 2]', 'fan-out', [`W: "UPDATE outbox SET payload = '[1, 3]'"`]],
  [
    'a payload that is cleared afterwards',
    '[1, 2]',
    'fan-out',
    ['run: relay', `W: "UPDATE outbox SET payload = '[]'"`],
  ],
  ['a row that is deleted afterwards', '[1, 2]', 'fan-out', ['run: relay', 'W: DELETE FROM outbox']],
  ['records that retention has deleted', deleted, 'with-tombstone', ['run: relay', 'advance: 30d']],
])('%s does not count as a loss', async (_, payload, publishes, steps) => {
  expect((await verdictTexts(server, relay([payload], `publishes: ${publishes}`, steps)))[0]).toBe('holds');
});

test('clearing the payload does not hide a loss', async () => {
  const steps = [crashAfterMark, `W: "UPDATE outbox SET payload = '[]'"`];
  const text = relay(['[1, 2]'], 'publishes: fan-out, mark-after: first-record', steps);
  expect(await verdictTexts(server, text)).toEqual(['violated', noSecond, 'holds']);
});
