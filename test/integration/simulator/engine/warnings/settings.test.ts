// Every Kafka setting either changes a run, or gets a warning.

import { describe, expect, test } from 'vitest';
import { brokerSettings, topicSettings } from '../../../../../src/servers/kafka/config/broker-config.ts';
import { consumerSettings, producerSettings } from '../../../../../src/servers/kafka/config/client-config.ts';
import type { Settings } from '../../../../../src/servers/kafka/config/settings.ts';
import { loadScenario } from '../../../../../src/simulator/scenario/load.ts';
import { runStory } from './stories.ts';

type Kind = 'process' | 'actor';
type Owner = 'consumer' | 'producer' | 'topic' | 'broker';

/** A scenario with the consumer C, the producer P, the member D and the topic t. */
interface Story {
  /** Further settings, by owner. */
  readonly consumer?: string;
  readonly producer?: string;
  readonly topic?: string;
  readonly broker?: string;
  readonly isMember?: true;
  /** The code of the process C. */
  readonly code?: string;
  /** The keys of the topic. */
  readonly layout?: string;
  /** Separated by semicolons. The words in `phrases` stand for a step of either kind of participant. */
  readonly steps: string;
}

interface Row {
  readonly value: string | number | boolean;
  /** A scenario in which the setting changes the run. A setting without one gets a warning wherever it stands. */
  readonly changes?: Story;
  /** The only kind of participant for which it can. */
  readonly onlyFor?: Kind;
  /** A scenario that lacks what the setting needs; by default, one in which C reads and P sends nothing. */
  readonly lacks?: Story;
}

const phrases: Record<Kind, Record<string, string>> = {
  process: {
    read: 'run: C',
    'begin work': 'run: { process: C, until: commit-offset }',
    send: 'run: { process: P, request: { event_id: e } }',
    'lose reply': '{ run: { process: P, request: { event_id: e } }, fault: { produce: lost-reply } }',
    'delay reply': '{ run: { process: P, request: { event_id: e } }, fault: { produce: { late-reply: 20s } } }',
    'delay commit': '{ run: C, fault: { commit-offset: { delay: 20s } } }',
    join: 'say: It has joined.',
  },
  actor: {
    read: 'C: fetch',
    'begin work': 'C: fetch',
    send: 'P: { produce: { topic: t, value: { event_id: e } } }',
    'lose reply': '{ P: { produce: { topic: t, value: { event_id: e } } }, fault: lost-reply }',
    'delay reply': '{ P: { produce: { topic: t, value: { event_id: e } } }, fault: { late-reply: 20s } }',
    'delay commit': '{ C: { commit-offset: 1 }, fault: { delay: 20s } }',
    join: 'C: join',
  },
};

const publish = 'publisher: { produce: { topic: t, key: k, value: { event_id: e } } }';
const tombstone = 'publisher: { produce: { topic: t, key: k, value: null } }';
const otherKey = 'publisher: { produce: { topic: t, key: other, value: x } }';
const future = 'publisher: { produce: { topic: t, value: x, timestamp: "2026-10-03T09:30:00Z" } }';
const formed = 'join; advance: 3s';
const consumerProtocol = 'group.protocol: consumer';
const member = (steps: string, rest = {}): Story => ({
  isMember: true,
  steps: `${publish}; ${formed}; ${steps}`,
  ...rest,
});
const withEpochs = (steps: string, rest = {}): Story => member(steps, { consumer: consumerProtocol, ...rest });
const compacted = (steps = ''): Story => ({
  topic: 'cleanup.policy: compact, segment.ms: 1m',
  steps: `${publish}; ${publish}; advance: 2m; ${publish}; advance: 1m${steps}`,
});
const transaction = (steps: string): Story => ({
  producer: 'transactional.id: x',
  steps: `P: init-transactions; P: begin-transaction; send; ${steps}`,
});
const replicated = (steps: string): Story => ({ layout: 'partitions: 1, replicas: 2', steps });
const twoPartitions = 'partitions: 2';
const committed = `${publish}; read; C: { commit-offset: 1 }`;

const rows: Record<Owner, Record<string, Row>> = {
  consumer: {
    'group.instance.id': { value: 'c1', changes: member('restart: C') },
    'client.id': { value: 'other', changes: member('read') },
    'session.timeout.ms': { value: '10s', changes: member('crash: C; advance: 20s') },
    'heartbeat.interval.ms': { value: '20s', changes: member('read; read; D: join; advance: 10s') },
    'max.poll.interval.ms': { value: '10s', changes: member('begin work; advance: 20s') },
    'max.poll.records': { value: 2, changes: { steps: `${publish}; ${publish}; ${publish}; read` } },
    'enable.auto.commit': { value: true, changes: { steps: `${publish}; begin work; restart: C` } },
    'auto.commit.interval.ms': {
      value: '1s',
      changes: { consumer: 'enable.auto.commit: true', code: 'SELECT 1', steps: `${publish}; read; advance: 2s; read` },
    },
    'metadata.max.age.ms': {
      value: '1s',
      changes: member('read; read; add-partitions: { topic: t, partitions: 2 }; advance: 10s'),
    },
    'partition.assignment.strategy': {
      value: 'roundrobin',
      changes: { isMember: true, layout: 'partitions: 4', steps: 'join; advance: 6s' },
    },
    'group.protocol': { value: 'consumer', changes: member('read') },
    'group.remote.assignor': {
      value: 'range',
      changes: withEpochs('D: join; advance: 20s', { layout: 'partitions: 4' }),
    },
    'isolation.level': {
      value: 'read_committed',
      changes: { steps: 'X: init-transactions; X: begin-transaction; X: { produce: { topic: t } }; read' },
    },
    'request.timeout.ms': { value: '5s', changes: { steps: `${publish}; delay commit; advance: 1m` } },
    'default.api.timeout.ms': { value: '5s', changes: { steps: `${publish}; delay commit; advance: 1m` } },
  },
  producer: {
    acks: { value: 1, changes: { steps: 'broker: { pause-replication: t }; send' } },
    'enable.idempotence': { value: false, changes: { producer: 'retries: 1', steps: 'lose reply' } },
    'max.in.flight.requests.per.connection': {
      value: 1,
      onlyFor: 'actor',
      changes: {
        steps: '{ P: { enqueue: { topic: t } }, as: a }; { P: { enqueue: { topic: t } }, as: b }; P: { ack: b }',
      },
      lacks: { steps: 'send' },
    },
    'batch.size': { value: 1, changes: { layout: twoPartitions, steps: 'send; send' }, lacks: { steps: 'send' } },
    'metadata.max.age.ms': {
      value: '1s',
      changes: {
        producer: 'batch.size: 1',
        steps: 'send; add-partitions: { topic: t, partitions: 2 }; advance: 2s; send; send',
      },
    },
    retries: {
      value: 1,
      changes: { steps: 'broker: { pause-replication: t }; send; advance: 90s' },
      lacks: { producer: 'acks: 0', steps: 'send' },
    },
    'request.timeout.ms': { value: '5s', changes: { steps: 'delay reply; advance: 1m' } },
    'delivery.timeout.ms': { value: '40s', changes: { steps: 'send; broker: down; send; advance: 1m; broker: up' } },
    'max.block.ms': { value: '5s', changes: { steps: 'broker: down; send; advance: 10s; broker: up' } },
    'partitioner.class': {
      value: 'round-robin',
      changes: { layout: twoPartitions, steps: 'send; send' },
      lacks: { steps: 'send' },
    },
    'transactional.id': { value: 'x', onlyFor: 'actor', changes: { steps: 'send' }, lacks: { steps: 'crash: P' } },
    'transaction.timeout.ms': {
      value: '1s',
      onlyFor: 'actor',
      changes: transaction('advance: 20s'),
      lacks: { steps: 'send' },
    },
  },
  topic: {
    'cleanup.policy': { value: 'compact', changes: { ...compacted(), topic: 'segment.ms: 1m' } },
    'retention.ms': { value: '1m', changes: { steps: `${publish}; advance: 10m` }, lacks: compacted() },
    'retention.bytes': {
      value: 1,
      changes: { topic: 'segment.bytes: 100', steps: `${publish}; ${publish}; advance: 10m` },
      lacks: compacted(),
    },
    'segment.bytes': {
      value: 100,
      changes: { topic: 'retention.bytes: 1', steps: `${publish}; ${publish}; advance: 10m` },
    },
    'segment.ms': { value: '1m', changes: { ...compacted(), topic: 'cleanup.policy: compact' } },
    'message.timestamp.type': { value: 'LogAppendTime', changes: { steps: future } },
    'message.timestamp.after.max.ms': {
      value: '1m',
      changes: { steps: future },
      lacks: { topic: 'message.timestamp.type: LogAppendTime', steps: future },
    },
    'delete.retention.ms': {
      value: '1s',
      changes: {
        topic: 'cleanup.policy: compact, segment.ms: 1m, min.cleanable.dirty.ratio: 0',
        steps: `${tombstone}; advance: 2m; ${otherKey}; advance: 2m; ${otherKey}; advance: 2m`,
      },
    },
    'min.cleanable.dirty.ratio': { value: 1, changes: compacted() },
    'min.compaction.lag.ms': { value: '1h', changes: compacted() },
    'max.compaction.lag.ms': { value: '1m', changes: { ...compacted(), topic: 'cleanup.policy: compact' } },
    'min.insync.replicas': { value: 2, changes: replicated(`broker: { stop: 2 }; ${publish}`) },
    'unclean.leader.election.enable': {
      value: true,
      changes: replicated(`broker: { stop: 2 }; ${publish}; broker: { stop: 1 }; broker: { start: 2 }; advance: 10m`),
    },
  },
  broker: {
    'auto.create.topics.enable': { value: false },
    'num.partitions': { value: 3 },
    'default.replication.factor': { value: 3 },
    'node.id': { value: 0 },
    'group.initial.rebalance.delay.ms': { value: 0, changes: member('read'), lacks: withEpochs('read') },
    // They decide whether a scenario is valid.
    'group.min.session.timeout.ms': { value: '1s' },
    'group.max.session.timeout.ms': { value: '1h' },
    'group.consumer.session.timeout.ms': {
      value: '10s',
      changes: withEpochs('crash: C; advance: 20s'),
      lacks: member('read'),
    },
    'group.consumer.heartbeat.interval.ms': {
      value: '20s',
      changes: withEpochs('D: join; advance: 15s', { layout: twoPartitions }),
    },
    'group.consumer.assignment.interval.ms': {
      value: '15s',
      changes: withEpochs('D: join; advance: 10s', { layout: twoPartitions }),
    },
    'offsets.retention.minutes': {
      value: 1,
      onlyFor: 'actor',
      changes: { steps: `${committed}; advance: 20m` },
      lacks: { steps: publish },
    },
    'offsets.retention.check.interval.ms': {
      value: '1m',
      onlyFor: 'actor',
      changes: { broker: 'offsets.retention.minutes: 1', steps: `${committed}; advance: 5m` },
      lacks: { steps: publish },
    },
    'log.retention.ms': { value: '1m', changes: { steps: `${publish}; advance: 10m` }, lacks: compacted() },
    'log.retention.check.interval.ms': {
      value: '1m',
      changes: { topic: 'retention.ms: 1s', steps: `${publish}; advance: 2m` },
      lacks: compacted(),
    },
    'log.cleaner.backoff.ms': { value: '1h', changes: compacted() },
    'replica.lag.time.max.ms': { value: '1s', changes: replicated(`broker: { stall: 2 }; ${publish}; advance: 10s`) },
    'transaction.max.timeout.ms': { value: '1s', onlyFor: 'actor', changes: transaction('P: commit-transaction') },
    'transaction.abort.timed.out.transaction.cleanup.interval.ms': {
      value: '1h',
      onlyFor: 'actor',
      changes: transaction('advance: 2m'),
    },
    'transactional.id.expiration.ms': {
      value: '1m',
      onlyFor: 'actor',
      changes: transaction('P: commit-transaction; advance: 2h; P: begin-transaction; send'),
    },
    'transaction.remove.expired.transaction.cleanup.interval.ms': {
      value: '1m',
      onlyFor: 'actor',
      changes: {
        ...transaction('P: commit-transaction; advance: 5m; P: begin-transaction; send'),
        broker: 'transactional.id.expiration.ms: 1m',
      },
    },
  },
};

function toYaml(story: Story, kind: Kind, owner: Owner, setting: string): string {
  const config = (of: Owner) => `{ ${[story[of], of === owner && setting].filter(Boolean).join(', ')} }`;
  const steps = story.steps.split('; ').map((step) => phrases[kind][step] ?? step);
  const mentions = (name: string) => steps.some((step) => new RegExp(`\\b${name}\\b`).test(step));
  const consumer = `group: g, subscribe: ${story.isMember === true}, consumer: ${config('consumer')}`;
  const sendingCode = /\b(send|reply)\b/.test(story.steps) ? 'send to t' : 'SELECT 1';
  const participants = {
    process: {
      C: `{ program: handler, database: d, code: ${story.code ?? 'commit offset'}, ${consumer} }`,
      P: `{ program: endpoint, database: d, code: ${sendingCode}, producer: ${config('producer')} }`,
    },
    actor: { C: `{ ${consumer} }`, P: `{ producer: ${config('producer')} }` },
  }[kind];
  const hasGroup = story.isMember || mentions('C');
  const own = [hasGroup && `C: ${participants.C}`, (owner === 'producer' || mentions('P')) && `P: ${participants.P}`];
  const protocol = story.consumer === consumerProtocol ? consumerProtocol : '';
  const others = [
    mentions('D') && `D: { group: g, subscribe: true, consumer: { ${protocol} } }`,
    mentions('X') && 'X: { producer: { transactional.id: x } }',
  ];
  const list = (entries: (string | false | undefined)[]) => `{ ${entries.filter(Boolean).join(', ')} }`;
  return `id: setting
broker: ${config('broker')}
databases: { d: { schema: CREATE TABLE x (a int) } }
topics: { t: { ${story.layout ?? 'partitions: 1'}, config: ${config('topic')} } }
groups: ${list([hasGroup && 'g: { topic: t, reset: earliest }'])}
processes: ${list(kind === 'process' ? own : [])}
actors: ${list(kind === 'actor' ? [...own, ...others] : others)}
steps:
${steps.map((step) => `  - ${step}`).join('\n')}
`;
}

async function describeRun(yaml: string) {
  const { runs, fileWarnings } = await runStory(yaml);
  const events = runs
    .flatMap(({ trace }) => trace)
    .filter(({ kind }) => kind !== 'world-began' && kind !== 'clock-advanced');
  return { story: JSON.stringify(events), fileWarnings };
}

const tables: Record<Owner, Settings> = {
  consumer: consumerSettings,
  producer: producerSettings,
  topic: topicSettings,
  broker: brokerSettings,
};

describe.each(Object.keys(tables) as Owner[])('the settings of a %s', (owner) => {
  const { simulated } = tables[owner];

  test('each have a row', () => {
    expect(Object.keys(rows[owner])).toEqual(Object.keys(simulated));
  });

  describe.each(['process', 'actor'] as const)('%s', (kind) => {
    test.each(Object.entries(rows[owner]))('%s', async (name, { value, changes, onlyFor = kind, lacks }) => {
      const setting = `${name}: ${value}`;
      const canChange = changes && onlyFor === kind;
      if (canChange) {
        const withSetting = await describeRun(toYaml(changes, kind, owner, setting));
        const withoutSetting = await describeRun(toYaml(changes, kind, owner, ''));
        expect(withSetting.fileWarnings).toEqual([]);
        expect(withSetting.story === withoutSetting.story).toBe(false);
      }
      if (canChange && !simulated[name]?.needs) return;
      const yaml = toYaml(
        lacks ?? { steps: `${publish}; read; crash: ${owner === 'producer' ? 'P' : 'C'}` },
        kind,
        owner,
        setting,
      );
      if (name === 'transactional.id' && kind === 'process') {
        expect(loadScenario(yaml)).toMatchObject({ diagnostics: [{ code: 'process-acts' }] });
        return;
      }
      expect((await describeRun(yaml)).fileWarnings).toEqual([
        expect.stringContaining(`no-effect: ${name} has no effect here`),
      ]);
    });
  });
});
