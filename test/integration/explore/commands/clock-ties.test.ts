import { describe, expect, test } from 'vitest';
import { exploreScenario, runScenario } from '../../../../src/index.ts';

const yaml = `id: watermark
databases:
  app:
    schema: |
      CREATE TABLE events (event_id text PRIMARY KEY, at timestamptz NOT NULL DEFAULT now());
      CREATE TABLE copies (event_id text PRIMARY KEY, at timestamptz NOT NULL);
processes:
  api:
    program: endpoint
    database: app
    code: INSERT INTO events (event_id) VALUES (:event_id) ON CONFLICT DO NOTHING
  projector:
    program: poller
    database: app
    instances: 1
    code: INSERT INTO copies SELECT * FROM events WHERE at > (SELECT coalesce(max(at), '2000-01-01') FROM copies)
invariants:
  - copy-matches-source: { copy: app.copies, source: app.events, key: event_id }
steps:
  - { run: api, request: { event_id: e1 } }
  - { run: api, request: { event_id: e2 } }
  - run: projector
`;

describe('a violation that needs two statements with the same time', { tags: 'slow' }, () => {
  test('says so', async () => {
    const { verdict, text } = await exploreScenario({ yaml }, { maxFaults: 0, quick: true });
    expect(verdict).toBe('violated');
    expect(text.replace(/\s+/g, ' ')).toContain('the same now()');
  });

  test('gives way to a longer one without a tie', async () => {
    const { counterexample, text } = await exploreScenario({ yaml }, { maxFaults: 0, processes: 2, quick: true });
    expect(text.replace(/\s+/g, ' ')).not.toContain('the same now()');
    expect(counterexample?.scenario).toMatch(/until: implicit.commit/);
    const { trace } = await runScenario({ yaml }, { replay: counterexample?.token });
    expect(trace.invariants).toContainEqual(expect.objectContaining({ verdict: 'violated' }));
  });
});
