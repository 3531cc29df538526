// The scenarios that told an untrue story in release 0.12.0. Their checks pin the results of that release.

import { readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { LANGUAGES } from '../../../../../src/common/model/text.ts';
import { original, pathOf } from '../../../../compat/stored.ts';
import { type Edit, edited, runStory } from './stories.ts';

const folder = 'v0.12.0/scenarios';
const read = (name: string, ...edits: Edit[]) => edited(original(`${folder}/${name}.yaml`), edits);
const passes = { verdict: 'as-expected', warnings: [] };

test('each scenario gets its warnings, and the others get none', async () => {
  const lines: string[] = [];
  for (const file of readdirSync(pathOf(folder)).sort()) {
    const name = file.replace('.yaml', '');
    lines.push(name);
    for (const language of LANGUAGES)
      lines.push(...(await runStory(read(name), language)).warnings.map((warning) => `  ${warning}`));
  }
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('reported-stories.txt');
});

describe('a wrong result is corrected', () => {
  test.each<[string, ...Edit[]]>([
    ['acks0-actor', ['{ error: TimeoutException }', '{ client: ok, server: done }']],
    ['acks0-lost-request', ['0: [e1]', '0: []']],
    ['retries-actor-lost-request', ['0: []', '0: [e1]']],
    ['idempotent-relay-lost-reply', ['[e1, e1]', '[e1]']],
    ['max-poll-records-actor', ['e1-2, e1-3, e1-4, e1-5]', 'e1-2]']],
    ['auto-commit-no-batch', ['{ 0: 1 }', '{ 0: 3 }']],
    ['idle-before-join', ['payments: []', 'payments: [[e1]]']],
    ['idempotent-delay', ['0: [e2]', '0: [e1, e2]']],
  ])('%s', async (name, ...edits) => {
    expect(await runStory(read(name, ...edits))).toMatchObject(passes);
  });
});

describe('the line in the changelog restores the old story', () => {
  test.each<[string, ...Edit[]]>([
    ['acks0-actor', ['acks: 0', 'acks: 1, retries: 0']],
    ['acks0-late-reply', ['acks: 0', 'acks: 1']],
    ['acks0-lost-reply', ['acks: 0', 'acks: 1']],
    ['acks0-lost-request', ['acks: 0', 'acks: 1']],
    ['retries-actor-lost-request', ['fault: lost-request', 'fault: { kind: lost-request, retries: fail }']],
    ['idempotent-relay-lost-reply', ['produce: lost-reply', 'produce: { kind: lost-reply, retries: fail }']],
    ['retries-0-ack-twice', ['{ retries: 0', '{ retries: 1, enable.idempotence: false']],
    ['max-poll-records-actor', ['max.poll.records: 2', 'max.poll.records: 10']],
    ['max-poll-records-process', ['max.poll.records: 3', 'max.poll.records: 1']],
    ['auto-commit-no-batch', ['max.poll.records: 3', 'max.poll.records: 1']],
    ['request-while-paused', ['    request: { event_id: e2 }\n', ''], ['  - run: { process: api, until: idle }\n', '']],
    ['rebalance-mid-record', ['rebalance: g', 'restart: h\n    expect: {}']],
    ['rebalance-mid-batch-actor', ['  - rebalance: g', '  - advance: 5s\n  - A: fetch\n  - rebalance: g']],
  ])('%s', async (name, ...edits) => {
    expect(await runStory(read(name, ...edits))).toMatchObject(passes);
  });
});

describe('an author who means it can say so', () => {
  const noMember: Edit = ['group: g,', 'group: g, subscribe: false,'];
  test.each<[string, ...Edit[]]>([
    ['instances-no-subscribe', noMember],
    ['offsets-expire-live-process', noMember],
    ['added-partition-never-read', noMember, ['consumer: { metadata.max.age.ms: 1s }, ', '']],
    ['restart-mid-record', ['restart: h', 'restart: h\n    expect: {}']],
    ['enqueue-not-flushed', ['restart: A', 'crash: A'], ['  - advance', '  - broker: down\n  - advance']],
    ['enqueue-not-flushed', ['restart: A', 'restart: A\n    expect: {}']],
    ['accept-mismatch', ['topic: orders } }\n', 'topic: orders } }\n    expect: {}\n']],
    ['advance-does-not-poll', ['  - advance', '  - freeze: relay\n  - advance']],
    ['retries-endpoint-error', ['error: NOT_LEADER_OR_FOLLOWER', 'error: NOT_LEADER_OR_FOLLOWER, retries: fail']],
    ['in-flight-1-delay', ['max.in.flight.requests.per.connection: 1, ', '']],
  ])('%s', async (name, ...edits) => {
    expect(await runStory(read(name, ...edits))).toMatchObject(passes);
  });
});

describe('a failed expectation names the settings that made no difference', () => {
  test('in both languages', async () => {
    const stories = [
      read('retention-before-check', ['0: [e1]', '0: []']),
      read('retention-bytes-one-segment', ['[e1-1, e1-2, e1-3]', '[e1-3]']),
      read('compact-no-roll', ['[e1, e2]', '[e2]']),
      read('fail-over-acks1', ['0: [e1]', '0: []']),
    ];
    const lines: string[] = [];
    for (const story of stories)
      for (const language of LANGUAGES) lines.push(...(await runStory(story, language)).unusedSettings);
    await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('unused-settings.txt');
  });

  test.each<[string, string, ...Edit[]]>([
    ['the run passes', 'retention-before-check'],
    ['the setting took effect', 'retention-before-check', ['advance: 2m', 'advance: 6m']],
    [
      'it equals the default, and took effect',
      'retention-before-check',
      ['retention.ms: 1m', 'retention.ms: 7d'],
      ['advance: 2m', 'advance: 8d'],
    ],
    ['idempotence dropped a retry', 'idempotent-relay-lost-reply'],
  ])('but none if %s', async (_, name, ...edits) => {
    expect((await runStory(read(name, ...edits))).unusedSettings).toEqual([]);
  });
});
