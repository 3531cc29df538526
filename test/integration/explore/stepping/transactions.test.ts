import { afterAll, expect, test } from 'vitest';
import { assertDefined } from '../../../../src/common/base/assert.ts';
import { FAULT_KINDS } from '../../../../src/common/model/fault.ts';
import { TRANSACTION_OPERATIONS } from '../../../../src/common/model/names.ts';
import { uneditedRun, withEdit } from '../../../../src/explore/stepping/edited-run.ts';
import { scenarioToSave } from '../../../../src/explore/stepping/manual-run.ts';
import { eventsOf } from '../../../../src/simulator/trace/steps.ts';
import { loadValidScenario, play } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

const source = `id: copier
topics: {t: {partitions: 1}}
groups: {g: {topic: t, reset: earliest}}
actors: {T: {group: g, producer: {transactional.id: x}}}
invariants: [no-phantom-event]
steps:
  - T: init-transactions
  - T: begin-transaction
  - T: {send-offsets: 0}
  - T: abort-transaction
  - T: begin-transaction
  - T: {produce: {topic: t, value: {event_id: e1}}}
  - T: commit-transaction
  - T: begin-transaction
  - T: commit-transaction
    expect: {transactions: {x: committed}}
`;
const base = { source, scenario: loadValidScenario(source), branch: null, variant: null, processes: 1 };

test.each(FAULT_KINDS)(
  'an edit injects %s into each request of a transaction, and the result can be saved',
  async (fault) => {
    const run = uneditedRun(base, await play(server, source, { withPicture: true }));
    const points = run.points.filter(({ operation }) => operation && operation.name !== 'produce');
    expect(points.map(({ operation }) => operation?.name).sort()).toEqual(TRANSACTION_OPERATIONS.toSorted());
    for (const { at, operation } of points) {
      if (at === 'end') continue;
      const edited = await withEdit(run, { kind: 'fault', at, fault }, server);
      const hit = assertDefined(
        eventsOf(edited.run.trace, 'operation').find((operation) => operation.fault),
        'fault',
      );
      expect([edited.edits[0]?.skipReason, hit.name, hit.fault?.kind]).toEqual([null, operation?.name, fault]);
      expect(await scenarioToSave(base, edited.steps, server), hit.name).not.toBeNull();
    }
  },
);
