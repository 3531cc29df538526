import { expect, test } from 'vitest';
import type { BrokerEvent } from '../../../src/servers/kafka/broker/broker-event.ts';
import { encodeAssignment } from '../../../src/servers/kafka/protocol/consumer-protocol.ts';
import { internalClientId } from '../../../src/servers/wire/kafka/internal-client.ts';
import { ReadPositions } from '../../../src/verify/harness/read-positions.ts';
import { findSkippedRecord } from '../../../src/verify/model/policy.ts';
import type { OffsetJump } from '../../../src/verify/model/resumption.ts';
import { shop } from '../../support/verify/shop.ts';

const place = { topic: 'in', partition: 0 };

/** Runs steps such as `fetch 1`. A second argument names the group or the connection, which are both `g` by default. */
function findJumps(steps: string): OffsetJump[] {
  const positions = new ReadPositions();
  const connections = new Map<string, object>();
  const groups = new Set<string>();
  const apply = (event: object) => positions.apply({ ...place, clientId: 'app', ...event } as unknown as BrokerEvent);
  const append = (baseOffset: number, transaction?: number) => {
    const batch = { baseOffset, records: [{ offsetDelta: 0 }] };
    apply({ kind: 'batch-appended', clientId: internalClientId, batch, transaction });
  };
  const join = (group: string, clientId: string) => {
    const members = [{ clientId, assignment: encodeAssignment(new Map([['in', [0]]])) }];
    groups.add(group);
    apply({ kind: 'group-changed', group, state: 'Stable', protocolType: 'consumer', members });
  };
  const disconnect = () => {
    for (const connection of connections.values()) positions.onClose(connection);
    connections.clear();
    for (const group of groups) apply({ kind: 'group-changed', group, state: 'Empty', members: [] });
  };
  for (const step of steps.split(', ')) {
    const [verb = '', value = '', name = 'g', clientId = 'app'] = step.split(' ');
    const offset = Number(value);
    const connection = connections.get(name) ?? {};
    connections.set(name, connection);
    const actions: Record<string, () => void> = {
      start() {
        join(name, clientId);
        positions.onFetch(connection, clientId, { ...place, offset });
      },
      kill() {
        positions.onStop();
        disconnect();
      },
      disconnect,
      join: () => join(value, clientId),
      fetch: () => positions.onFetch(connection, clientId, { ...place, offset }),
      append: () => append(offset),
      'append-in-transaction': () => append(offset, 1),
      end: () => apply({ kind: 'transaction-ended', transaction: 1, outcome: value }),
      deliver: () => positions.onDelivery(connection, { ...place, offset }),
      work: () => positions.onWork(),
      commit: () => apply({ kind: 'offset-committed', group: name, offset }),
      expire: () => apply({ kind: 'log-start-moved', to: offset }),
      compact: () => apply({ kind: 'log-compacted', removed: [{ offset }] }),
      reset: () => positions.reset(() => false),
    };
    actions[verb]!();
  }
  return positions.findJumps();
}

const firstRecord = 'start 0, append 0, deliver 0, work, commit 1, fetch 1';
const jump: OffsetJump = {
  ...place,
  group: 'g',
  offset: 1,
  resumedAt: 2,
  committed: 1,
  commitsOffsets: true,
  isDelivered: false,
  mayBeProcessed: false,
};

test.each<[string, string, Partial<OffsetJump>]>([
  ['was never delivered', `${firstRecord}, kill, append 1, start 2`, {}],
  ['was in flight', `${firstRecord}, append 1, deliver 1, kill, start 2`, { isDelivered: true }],
  [
    'was followed by work',
    `${firstRecord}, append 1, deliver 1, work, kill, start 2`,
    { isDelivered: true, mayBeProcessed: true },
  ],
  [
    'was followed by a commit that arrived after the kill',
    `${firstRecord}, append 1, deliver 1, kill, work, start 2`,
    { isDelivered: true, mayBeProcessed: true },
  ],
  [
    'was followed only by the work of another restarted consumer',
    `${firstRecord}, append 1, deliver 1, kill, start 2 h other, work, start 2`,
    { isDelivered: true },
  ],
  ['was committed by a seek', `${firstRecord}, kill, append 1, join g, commit 2, fetch 2`, {}],
  ['arrived during a rebalance', `${firstRecord}, append 1, start 2`, {}],
  ['is in a committed transaction', `${firstRecord}, kill, append-in-transaction 1, end commit, start 2`, {}],
  ['another client received', `${firstRecord}, kill, append 1, start 2, start 1 h other, deliver 1 h`, {}],
  ['a group without members reads', 'fetch 0, append 0, deliver 0, commit 1, kill, append 1, fetch 2', {}],
  [
    'precedes the first commit',
    'start 0, kill, append 0, start 1',
    { offset: 0, resumedAt: 1, committed: null, commitsOffsets: false },
  ],
  [
    'survived retention',
    `${firstRecord}, kill, append 1, expire 2, append 2, start 1, fetch 3`,
    { offset: 2, resumedAt: 3, committed: null },
  ],
])('a jump past a record that %s is found', (_, steps, changed) => {
  expect(findJumps(steps)).toEqual([{ ...jump, ...changed }]);
});

test.each([
  ['resumes at its committed offset', `${firstRecord}, append 1, deliver 1, kill, start 1, deliver 1`],
  ['commits while it shuts down', `${firstRecord}, append 1, deliver 1, disconnect, commit 2, kill, start 2`],
  ['seeks back', `${firstRecord}, kill, append 1, start 2, fetch 1, deliver 1`],
  ['reconnects and keeps its records in memory', `${firstRecord}, append 1, deliver 1, disconnect, start 2`],
  ['passes an aborted record', `${firstRecord}, kill, append-in-transaction 1, end abort, start 3`],
  ['passes a transaction marker', `${firstRecord}, kill, start 2`],
  ['passes a deleted record', `${firstRecord}, kill, append 1, expire 2, start 2`],
  ['passes a compacted record', `${firstRecord}, kill, append 1, compact 1, start 2`],
  ['passes the records of an earlier schedule', `${firstRecord}, append 1, reset, kill, start 2`],
  ['passes the records from before its first start', 'append 0, start 1, kill, start 1'],
  ['joins a new group at every start', `${firstRecord}, kill, append 1, start 2 new`],
  ['shares its client id with a new group', `${firstRecord}, kill, append 1, join g, start 2 new, fetch 1, deliver 1`],
  [
    'is stuck, while another group with its client id is at the end',
    `${firstRecord}, append 1, kill, join g, start 2 new, kill, join g, start 2 newer`,
  ],
])('a consumer that %s makes no jump', (_, steps) => {
  expect(findJumps(steps)).toEqual([]);
});

test('a record counts as skipped only if the service cannot have processed it', () => {
  const inFlight = { ...jump, isDelivered: true };
  const jumps = [jump, inFlight, { ...inFlight, mayBeProcessed: true }];
  const services = [
    shop(''),
    shop('', { elsewhere: { relay: false, offsets: true } }),
    shop('', { parallel: false }),
    shop('', { intended: ['skips-records'] }),
  ];
  expect(services.map((service) => jumps.filter((candidate) => findSkippedRecord([candidate], service)))).toEqual([
    [jump, inFlight],
    [jump],
    [jump],
    [],
  ]);
});
