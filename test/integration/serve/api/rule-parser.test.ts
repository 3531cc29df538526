import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { serve } from '../../../../src/serve/messages/serve.en.ts';
import { ruleText, type ServeRule } from '../../../../src/serve/report/rule-text.ts';
import { parseRule } from '../../../../src/serve/rule-parser.ts';
import type { FaultRule } from '../../../../src/servers/wire/kafka/faults/fault-rule.ts';

const parse = (text: string) => parseRule(text, serve.wrongRule);

test('a fetch gets only the authorization error that a broker returns for it', () => {
  expect(ruleText(parse('fetch: error GROUP_AUTHORIZATION_FAILED'))).toBe('fetch: error TOPIC_AUTHORIZATION_FAILED');
  expect(ruleText(parse('join: error GROUP_AUTHORIZATION_FAILED'))).toBe('join: error GROUP_AUTHORIZATION_FAILED');
  expect(() => parse('fetch: error X')).toThrow(/can return: (?!.*GROUP_)/);
});

test.each<[string, ServeRule]>([
  ['commit: delay', { operation: 'commit', fault: { kind: 'delay', milliseconds: null } }],
  [
    'commit to shop.payments: error 40P01 2 times',
    { operation: 'commit', table: 'shop.payments', fault: { kind: 'error', code: '40P01' }, times: 2 },
  ],
  ['commit-offset past 1: lost-reply', { operation: 'commit-offset', pastOffset: 1, fault: { kind: 'lost-reply' } }],
  [
    'produce to orders: error NOT_ENOUGH_REPLICAS',
    { operation: 'produce', topic: 'orders', fault: { kind: 'error', code: 'NOT_ENOUGH_REPLICAS' } },
  ],
  [
    'fetch from orders: delay 5s',
    { operation: 'fetch', topic: 'orders', fault: { kind: 'delay', milliseconds: 5000 } },
  ],
  [
    'produce to orders partition 1: partition-error MESSAGE_TOO_LARGE 2 times',
    {
      operation: 'produce',
      topic: 'orders',
      partition: 1,
      fault: { kind: 'partition-error', code: 'MESSAGE_TOO_LARGE' },
      times: 2,
    },
  ],
  [
    'fetch: error NOT_LEADER_OR_FOLLOWER',
    { operation: 'fetch', fault: { kind: 'error', code: 'NOT_LEADER_OR_FOLLOWER' } },
  ],
  ['leave: late-reply 2 times', { operation: 'leave', fault: { kind: 'late-reply', milliseconds: null }, times: 2 }],
  [
    'join group "a: \\"b\\"" client past: lost-request',
    { operation: 'join', group: 'a: "b"', clientId: 'past', fault: { kind: 'lost-request' } },
  ],
  [
    'commit-offset of t partition 0 past 0 group g client "": late-reply 500ms 3 times',
    {
      operation: 'commit-offset',
      topic: 't',
      partition: 0,
      pastOffset: 0,
      group: 'g',
      clientId: '',
      fault: { kind: 'late-reply', milliseconds: 500 },
      times: 3,
    },
  ],
])('%s round-trips through parsing and formatting', (text, rule) => {
  expect(parse(text)).toEqual(rule);
  expect(ruleText(rule)).toBe(text);
});

test('condition order, the choice of topic keyword and whitespace do not matter', () => {
  expect(ruleText(parse('  fetch  client c topic t :delay 60s 1 time'))).toBe('fetch from t client c: delay 1min');
});

test('any name round-trips through formatting and parsing', async () => {
  const name = fc.string({ unit: fc.constantFrom('a', 'я', ' ', ':', '"', '\\', '#') });
  await fc.assert(
    fc.property(name, name, (group, clientId) => {
      const rule: FaultRule = { operation: 'join', group, clientId, fault: { kind: 'lost-reply' } };
      expect(parse(ruleText(rule))).toEqual(rule);
    }),
    { seed: 1 },
  );
});

const produceForm = 'The form is: produce [to TOPIC] [partition N] [client ID]: FAULT [N times]';

test.each([
  [
    '',
    /^A rule begins with an operation: fetch, commit-offset, produce, join, leave, init-transactions, .*, commit\. For example: /,
  ],
  ['commit past 1: delay', /^"past" is not a condition of commit\. The form is: commit \[to TABLE\]/],
  ['commit to: delay', /^"to" needs a name/],
  ['commit: error 00000', /write the SQLSTATE of an error/],
  ['heartbeat: delay', /^A rule begins with an operation/],
  ['produce lost-reply', `A colon must come before the fault. ${produceForm}`],
  ['produce past 1: delay', `"past" is not a condition of produce. ${produceForm}`],
  ['produce orders: delay', `"orders" is not a condition of produce. ${produceForm}`],
  ['produce constructor x: delay', `"constructor" is not a condition of produce. ${produceForm}`],
  ['produce to a topic b: delay', `"topic" repeats a condition. ${produceForm}`],
  ['produce partition -1: delay', `"partition" needs a whole number. ${produceForm}`],
  ['produce to: delay', `"to" needs a name. ${produceForm}`],
  ['produce:', serve.wrongRule.fault],
  ['produce: crash-after', serve.wrongRule.fault],
  ['produce: lost-reply 5s', serve.wrongRule.fault],
  ['produce: delay 5 s', serve.wrongRule.fault],
  ['produce: delay 5', /^Write a duration of at most 1h, such as "delay 5s"/],
  ['produce: delay 0s', /^Write a duration/],
  ['produce: late-reply 2h', /^Write a duration/],
  ['produce: delay 0 times', serve.wrongRule.times],
  ['produce: partition-error MESSAGE_TOO_LARGE', serve.wrongRule.partitionError],
  ['fetch from a: partition-error CORRUPT_MESSAGE', serve.wrongRule.partitionError],
  ['commit: partition-error 40001', serve.wrongRule.partitionError],
  ['produce to a: partition-error MESSAGE_TOO_LARGE now', serve.wrongRule.fault],
  ['produce to a: partition-error', /an error that produce can return: /],
  ['leave: error', /^After "error", write an error that leave can return: COORDINATOR_LOAD_IN_PROGRESS, /],
  ['fetch: error NOT_ENOUGH_REPLICAS', /^After "error", write an error that fetch can return: /],
])('rejects "%s" and shows the correct syntax', (text, message) => {
  expect(() => parse(text)).toThrow(message);
});
