import { afterAll, describe, expect, test } from 'vitest';
import { scenarioStart } from '../../../../src/common/base/time.ts';
import { Recorder } from '../../../../src/simulator/engine/recorder.ts';
import { type ServerSetup, Servers } from '../../../../src/simulator/engine/world/servers.ts';
import { openServer } from '../../../support/server.ts';
import { consumer } from '../../../support/trace-builder.ts';

const postgres = openServer();
afterAll(() => postgres.close());

const record = { topic: 't', partition: 0, key: 'k', value: '{"event_id":"e1"}', headers: [] };
const kafka = {
  topics: [
    {
      name: 't',
      partitions: 1,
      config: { 'retention.ms': 1000 },
      records: [{ ...record, event: null, count: 1, timestamp: null }],
    },
  ],
  groups: [{ name: 'g', topic: 't', reset: 'earliest', committed: [{ partition: 0, offset: 0 }] }],
  clients: [consumer('c', { program: null, variant: null, group: 'g', database: 'history', claims: [] })],
} satisfies Partial<ServerSetup>;

describe('servers without a scenario', () => {
  test('need no PostgreSQL, and record what the broker does as time passes', async () => {
    const servers = await Servers.start({ recorder: new Recorder(), ...kafka });
    await servers.advance(3_600_000);
    const facts = servers.recorder.events.map(({ kind }) => kind).filter((kind) => kind !== 'clock-advanced');
    expect([facts, servers.now()]).toEqual([
      ['world-began', 'record-appended', 'offset-committed', 'log-start-moved'],
      scenarioStart + 3_600_000,
    ]);
  });

  test('share their clock with PostgreSQL, and the invariants check both servers', async () => {
    const recorder = new Recorder({ invariants: ['no-lost-event', 'contiguous-checkpoint'] });
    const schema = { kind: 'built-in', name: 'history' } as const;
    const databases = [{ name: 'history', line: 0, schema, replica: null, bindings: null, rows: [] }];
    const servers = await Servers.start({ recorder, postgres, databases, ...kafka });
    await servers.advance(3_600_000);
    const { answer } = await servers.database('history').session('s').execute('SELECT extract(epoch FROM now())::int');
    await servers.verifyTables();
    expect(answer.kind === 'done' && answer.result.rows).toEqual([[String(scenarioStart / 1000 + 3600)]]);
    expect(
      recorder.monitor.verdicts().map(({ verdict, evidence, unobserved }) => [verdict, evidence[0]?.code, unobserved]),
    ).toEqual([
      ['violated', 'lost-with-record', undefined],
      ['not-exercised', undefined, ['positions', 'outcomes']],
    ]);
  });

  test.each([
    [[], ['operations', 'positions', 'outcomes']],
    [['outcomes'], ['operations', 'positions']],
    [['operations', 'positions', 'outcomes'], undefined],
  ] as const)('whose caller records %j say that the trace lacks %j', async (observed, unobserved) => {
    const [began] = (await Servers.start({ recorder: new Recorder(), observed })).recorder.events;
    expect(began?.kind === 'world-began' && began.unobserved).toEqual(unobserved);
  });
});
