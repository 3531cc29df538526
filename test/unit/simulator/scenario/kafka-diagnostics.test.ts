import { expect, test } from 'vitest';
import { LANGUAGES } from '../../../../src/common/model/text.ts';
import { diagnosticSentence } from '../../../../src/simulator/report/errors/diagnostics.ts';
import { loadScenario } from '../../../../src/simulator/scenario/load.ts';
import { loadValidScenario } from '../../../support/play.ts';

const setup = `id: words
databases: {db: {schema: history}}
topics: {t: {partitions: 2}, retry: {partitions: 1}, r: {partitions: 1, replicas: 3}}
groups: {g: {topic: t}, both: {topics: [t, retry]}}
processes: {p: {program: history, group: g, database: db}}
actors:
  C: {group: g}
  M: {group: both, subscribe: true}
  D: {database: db}
  P: {producer: {acks: 1}}
  T: {group: g, producer: {transactional.id: x}}
end: {ledger: []}
`;

/** Steps, or a change to the setup. */
const mistakes: readonly (string | readonly [from: string, to: string, steps?: string])[] = [
  'C: paus',
  'C: Pause',
  'C: pause 0',
  'C: poll',
  'C: commitSync()',
  'C: commit',
  'C: COMMIT',
  'C: BEGIN',
  'C: SELECT 1',
  'C: crash',
  'C: frobnicate',
  'T: begin',
  'T: BEGIN TRANSACTION',
  'T: initTransactions',
  'T: init-transaction',
  'T: abort transaction',
  'T: rollback',
  'T: send-offsets',
  'T: {sendOffsetsToTransaction: 1}',
  'D: commit-transction',
  'D: acknowledge',
  'C: {acknowledge: e1}',
  'C: release',
  'C: reconcile',
  'C: heartbeat',
  'T: prepare-transaction',
  'P: flush',
  'compact: t',
  'broker: {reassign: r}',
  ['end:', 'share-groups: {}\nend:'],
  ['C: {group: g', 'C: {group: g, consumer: {group.protocol: consumer, session.timeout.ms: 10s}'],
  ['C: {group: g', 'C: {group: g, consumer: {group.remote.assignor: range}'],
  ['C: {group: g', 'C: {group: g, consumer: {share.acquire.mode: record_limit}'],
  ['end:', 'broker: {group.consumer.assignors: uniform}\nend:'],
  'C: init-transactions',
  'P: pause',
  'p: commit-transaction',
  ['history, group: g, database: db', 'order-service, database: db, topic: t, producer: {transactional.id: y}'],
  ['transactional.id: x', 'transactional.id: x, acks: 1'],
  ['transactional.id: x', 'transactional.id: x, enable.idempotence: false'],
  '{T: begin-transaction, fault: lost-reply}',
  '{T: init-transactions, fault: {error: "40001"}}',
  'T: begin-transaction',
  'T: init-transactions\n  - T: {produce: {topic: t}}',
  'T: init-transactions\n  - T: init-transactions',
  'T: init-transactions\n  - T: begin-transaction\n  - T: begin-transaction',
  'T: init-transactions\n  - restart: T\n  - T: begin-transaction',
  'M: {commit-offset: {partition: 0, offset: 1}}',
  'M: {pause: 0}',
  'M: {fetch: {topic: r}}',
  'M: {seek: {topic: retry, partition: 1, offset: 0}}',
  'check: {assignment: {both: {M: [0]}}}',
  'check: {paused: {P: []}}',
  'check: {transactions: {y: open}}',
  'check: {replicas: {t: {0: {leader: 1}}}}',
  'check: {replicas: {r: {0: {in-sync: [1, 4]}}}}',
  'check: {last-stable-offset: {t: 0}}',
  ['topics: [t, retry]', 'topics: [t, retry], committed: {0: 1}'],
  ['topics: [t, retry]', 'topics: [t, retry], topic: t'],
  ['topics: [t, retry]', 'topics: [t, t]'],
  ['topics: [t, retry]', 'topics: []'],
  ['topics: [t, retry]', 'topics: [t, retry], dead-letter: retry'],
  'broker: {stop: 4}',
  'broker: {fail-over: r}',
  [', replicas: 3', '', 'broker: {stall: 2}'],
  ['replicas: 3', 'config: {min.insync.replicas: 2}'],
  ['replicas: 3', 'config: {min.cleanable.dirty.ratio: 2}'],
  ['replicas: 3', 'config: {cleanup.policy: compact}, records: [{value: v}]'],
  ['replicas: 3', 'config: {cleanup.policy: compact}', 'advance: 1h'],
];

function diagnosticsOf(text: string) {
  const loaded = loadScenario(text);
  return (loaded.kind === 'scenario' ? loaded.warnings : loaded.diagnostics).filter(
    ({ code }) => code !== 'unused-actor',
  );
}

test('each invalid case produces one diagnostic, in both languages', async () => {
  const blocks = mistakes.map((mistake) => {
    const [from, to, steps = 'run: p'] = typeof mistake === 'string' ? ['', '', mistake] : mistake;
    const text = `${setup.replace(from, to)}steps:\n  - ${steps}\n`;
    const diagnostics = diagnosticsOf(text);
    expect.soft(diagnostics, String(mistake)).toHaveLength(1);
    const lines = diagnostics.flatMap((diagnostic) => [
      `${diagnostic.code} at ${text.slice(diagnostic.span.start, diagnostic.span.end)}`,
      ...LANGUAGES.map((language) => diagnosticSentence(diagnostic, language)),
    ]);
    return [
      typeof mistake === 'string' ? mistake.replaceAll('\n  -', ';') : to.replace('\nend:', '') || steps,
      ...lines,
    ].join('\n  ');
  });
  await expect(`${blocks.join('\n')}\n`).toMatchFileSnapshot('kafka-diagnostics.txt');
});

test.each([
  'D: BEGIN TRANSACTION',
  'D: abort',
  'D: END',
  'D: SELECT',
  'D: select',
  'D: RELEASE one',
  'D: CLOSE ALL',
  '{D: acknowledge, expect: {error: "42601"}}',
  '{T: begin-transaction, expect: {error: IllegalStateException}}',
  '{T: init-transactions, fault: lost-reply}\n  - T: init-transactions',
  'p: pause',
])('%s is fine', (steps) => {
  expect(diagnosticsOf(`${setup}steps:\n  - ${steps}\n`)).toEqual([]);
});

test('unreserved keywords are valid names for participants and definitions', () => {
  const { branches } = loadValidScenario(`id: names
databases: {db: {schema: history}}
actors: {pause: {database: db}}
define:
  resume: [{pause: SELECT 1}]
  commit-transaction: [COMMIT]
  all: [resume, commit-transaction]
steps:
  - pause: {do: all}
`);
  expect(branches[0]?.steps).toMatchObject([
    { action: 'sql', actor: 'pause', operation: 'sql' },
    { action: 'sql', actor: 'pause', operation: 'commit' },
  ]);
});
