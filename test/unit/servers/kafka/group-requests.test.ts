import { describe, expect, test } from 'vitest';
import { Broker } from '../../../../src/servers/kafka/broker/broker.ts';
import { Network } from '../../../../src/servers/kafka/network.ts';
import {
  decodeAssignment,
  decodeSubscribedTopics,
  encodeAssignment,
  encodeSubscription,
} from '../../../../src/servers/kafka/protocol/consumer-protocol.ts';
import { bytesToHex } from '../../../../src/servers/kafka/protocol/record-text.ts';
import { joinRequest, WireClient } from '../../../support/kafka/wire-client.ts';

const bytes = (...values: number[]) => Uint8Array.from(values);
const day = 86_400_000;

function start(delay = 3000) {
  const broker = new Broker({ 'group.initial.rebalance.delay.ms': delay });
  for (const topic of ['t', 'u', 'v']) broker.createTopic(topic, 1);
  const network = new Network(broker);
  return { broker, network, client: (name: string) => new WireClient(broker, name, () => network.now) };
}

describe('the coordinator', () => {
  test('passes metadata to the leader and assignments to the members, whatever the bytes mean', () => {
    const { network, client } = start();
    const a = client('a');
    const b = client('b');
    const joins = [
      a.join({ x: bytes(255) }, { protocolType: 'connect' }),
      b.join({ x: bytes(1, 2) }, { protocolType: 'connect' }),
    ];
    expect(joins).toEqual([[], []]);
    network.tick(6000);
    const [leader, follower] = joins.flat();
    const generation = { errorCode: null, generationId: 1, protocolType: 'connect', protocolName: 'x', leader: 'a-1' };
    const members = [
      { memberId: 'a-1', groupInstanceId: null, metadata: bytes(255) },
      { memberId: 'b-2', groupInstanceId: null, metadata: bytes(1, 2) },
    ];
    expect([leader, follower]).toEqual([
      { ...generation, skipAssignment: false, memberId: 'a-1', members },
      { ...generation, skipAssignment: false, memberId: 'b-2', members: [] },
    ]);
    const waiting = b.sync(follower!);
    expect(waiting).toEqual([]);
    const synced = { errorCode: null, protocolType: 'connect', protocolName: 'x' };
    expect([a.sync(leader!, { 'b-2': bytes(7) }), waiting]).toEqual([
      [{ ...synced, assignment: bytes() }],
      [{ ...synced, assignment: bytes(7) }],
    ]);
  });

  test.each([
    ['the one that all support', ['sticky range', 'roundrobin range'], 'range'],
    ['the one with the most votes', ['range sticky', 'sticky range', 'sticky range'], 'sticky'],
    ["the oldest member's in a tie", ['range sticky', 'sticky range'], 'range'],
  ])('chooses among the protocols %s', (_, offers, chosen) => {
    const { network, client } = start();
    const metadataOf = (name: string) => bytes(name.length);
    const [replies] = offers.map((offer) =>
      client('c').join(Object.fromEntries(offer.split(' ').map((name) => [name, metadataOf(name)]))),
    );
    network.tick(6000);
    const { protocolName, members = [] } = replies?.[0] ?? {};
    expect([protocolName, members.map(({ metadata }) => metadata)]).toEqual([
      chosen,
      offers.map(() => metadataOf(chosen)),
    ]);
  });

  test('rejects a client that shares no protocol with the group, and a SyncGroup for another protocol', () => {
    const { client } = start(0);
    const none = client('x').join({});
    const [joined] = client('a').join({ range: bytes() });
    const replies = [
      none,
      client('b').join({ sticky: bytes() }),
      client('c').join({ range: bytes() }, { protocolType: 'connect' }),
      client('a').sync({ ...joined!, protocolName: 'sticky' }),
    ];
    expect(replies.flat().map(({ errorCode }) => errorCode)).toEqual(Array(4).fill('INCONSISTENT_GROUP_PROTOCOL'));
  });

  test('delays a rebalance until a pending member id expires', () => {
    const { network, client } = start(0);
    const a = client('a');
    a.sync(a.join({ range: bytes() })[0]!);
    const [asked] = client('b').send('JoinGroup', joinRequest({ range: bytes() }));
    const rejoined = a.join({ range: bytes() });
    network.tick(44_999);
    expect([asked?.errorCode, asked?.memberId, rejoined]).toEqual(['MEMBER_ID_REQUIRED', 'b-2', []]);
    network.tick(45_000);
    expect(rejoined.map(({ generationId, members }) => [generationId, members.length])).toEqual([[2, 1]]);
  });

  test.each([
    [9, 'range', { generationId: 1, leader: 's-2', skipAssignment: true }],
    [8, 'range', { generationId: 1, leader: 's-1', skipAssignment: false, members: [] }],
    [9, 'sticky', { generationId: 2, leader: 's-2', skipAssignment: false, protocolName: 'sticky' }],
  ])('answers a restarted static leader of version %d that prefers %s', (version, preferred, expected) => {
    const { client } = start(0);
    const first = client('a');
    first.sync(first.join({ range: bytes(), sticky: bytes() }, { groupInstanceId: 's' })[0]!);
    const request = { ...joinRequest({ [preferred]: bytes() }), groupInstanceId: 's' };
    expect(client('a').send('JoinGroup', request, version)).toMatchObject([expected]);
  });

  test('lets an administrator remove a static member by its instance id', () => {
    const { broker, client } = start(0);
    client('a').join({ range: bytes() }, { groupInstanceId: 's' });
    const members = ['s', 'other'].map((groupInstanceId) => ({ memberId: '', groupInstanceId }));
    const [reply] = client('admin').send('LeaveGroup', { groupId: 'g', members });
    expect([reply?.members.map(({ errorCode }) => errorCode), broker.groups()[0]?.state]).toEqual([
      [null, 'UNKNOWN_MEMBER_ID'],
      'Empty',
    ]);
  });

  test.each([
    ['every topic that a member reads', encodeSubscription(['t', 'u'], bytes(), -1), ['t', 'u']],
    ['all topics if it cannot read the subscription', bytes(9), ['t', 'u', 'v']],
  ])('keeps the offsets of %s', (_, range, kept) => {
    const { network, client } = start(0);
    const a = client('a');
    a.sync(a.join({ range })[0]!);
    const { memberId, generationId } = a;
    for (const topic of ['t', 'u', 'v']) a.commit(1, topic);
    const schedule = { since: 0, interval: 3000 };
    a.send('ImpliedHeartbeats', { groupId: 'g', memberId, generationId, groupInstanceId: null, schedule });
    network.tick(8 * day);
    const [reply] = a.send('OffsetFetch', { groups: [{ groupId: 'g', topics: null }] });
    expect(reply?.groups[0]?.topics.map(({ name }) => name)).toEqual(kept);
  });
});

describe('the consumer protocol', () => {
  const fromHex = (hex: string) => Uint8Array.from(hex.match(/../g) ?? [], (byte) => Number.parseInt(byte, 16));

  // The hexadecimal texts come from ConsumerProtocol of the Java client 4.4.
  test('is written as the Java client writes it', () => {
    const assignment = encodeAssignment(new Map([['t', [0, 2]]]));
    expect([bytesToHex(encodeSubscription(['t', 'я'], bytes(48), 7)), bytesToHex(assignment)]).toEqual([
      '0002000000020001740002d18f00000001300000000000000007',
      '000000000001000174000000020000000000000002ffffffff',
    ]);
  });

  test('is read in its newest version too', () => {
    expect([
      decodeSubscribedTopics(fromHex('0003000000020001740002d18f00000001300000000000000007000172')),
      decodeAssignment(fromHex('000300000001000174000000020000000000000002ffffffff')),
    ]).toEqual([['t', 'я'], new Map([['t', [0, 2]]])]);
  });

  test.each(['', '00', '0000ffffffff', '0000000000010005'])('finds no topics in the bytes "%s"', (hex) => {
    expect([decodeSubscribedTopics(fromHex(hex)), decodeAssignment(fromHex(hex))]).toEqual([null, new Map()]);
  });
});
