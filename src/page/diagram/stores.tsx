// The contents of the servers' cards.

import type { PictureNode } from '../../simulator/picture/picture.ts';
import type { Scene } from '../../simulator/picture/scene.ts';
import { Term } from '../popup/terms.tsx';
import { emptyTableSpace, topicsIn } from './reserved-space.ts';
import { Table } from './table.tsx';
import {
  buildTableLines,
  buildTableNotes,
  countNoteLines,
  type Line,
  listRolledBackLines,
  measureHeight,
} from './table-lines.ts';
import { Topic } from './topic.tsx';
import type { View } from './view.ts';

export function Broker({ view, member }: { view: View; member: PictureNode & { kind: 'broker' } }) {
  const groupsOf = (topic: string) => member.groups.filter((group) => group.topic === topic).map(({ name }) => name);
  return (
    <div class="place-topics">
      {topicsIn(view.reservedSpace).map((topic) => (
        <Topic key={topic} view={view} name={topic} groups={groupsOf(topic)} />
      ))}
      {[...view.reservedSpace.finalScene.kafkaTransactions.keys()].map((id) => {
        const { state } = view.scene.kafkaTransactions.get(id) ?? {};
        return (
          <div key={id} class="place-note" data-transaction={id} data-state={state}>
            {state && (
              <>
                <Term term="kafka transaction">{view.words.transaction}</Term> {id}:{' '}
                {view.words.transactionStates[state]}
              </>
            )}
          </div>
        );
      })}
    </div>
  );
}

export function Database({ view, member }: { view: View; member: PictureNode & { kind: 'database' } }) {
  const { scene, reservedSpace, words } = view;
  const sessions = scene.transactions.filter(({ database }) => database === member.name).map(({ session }) => session);
  const hasTransactions = view.picture.moments.some(({ changes }) =>
    changes.some((change) => change.kind === 'transaction' && change.database === member.name),
  );
  // A replica shows the same columns as its primary, so that the two can be compared.
  const primaryTableIndex = (table: string) =>
    scene.tables.findIndex(({ database, name }) => name === table && database === (member.replicaOf ?? member.name));
  const unused = scene.tables.filter(
    ({ database }, index) => database === member.name && reservedSpace.unusedTables.has(index),
  );
  const unusedText = words.unusedTables(unused.map(({ name }) => name).join(', '));
  const openTransactionsText = sessions.length > 0 ? words.open(sessions.join(', ')) : '';
  return (
    <>
      <div class="place-tables">
        {scene.tables.map(
          (table) =>
            table.database === member.name &&
            !unused.includes(table) && (
              <Table
                key={table.name}
                name={table.name}
                database={member.name}
                columns={member.tables.find(({ name }) => name === table.name)?.columns ?? []}
                lines={[...buildTableLines(scene, table), ...listRolledBackLines(view.picture, scene, table)]}
                tableSpace={reservedSpace.tables[primaryTableIndex(table.name)] ?? emptyTableSpace()}
                notes={buildTableNotes(scene, table)}
                view={view}
              />
            ),
        )}
      </div>
      {unused.length > 0 && (
        <div class="place-note" title={unusedText} data-unused>
          {unusedText}
        </div>
      )}
      {hasTransactions && (
        <div class="place-note place-open" title={openTransactionsText}>
          {openTransactionsText}
        </div>
      )}
    </>
  );
}

export function ExternalCalls({ view }: { view: View }) {
  const { scene, reservedSpace, words } = view;
  const finalLines = externalCallLines(reservedSpace.finalScene);
  const lines = externalCallLines(scene);
  const notesOn = (calls: readonly Line[]) =>
    [...new Set(calls.flatMap(({ violation }) => violation ?? []))].map(
      (violation) => ({ kind: 'violation', violation }) as const,
    );
  const tableSpace = {
    ...emptyTableSpace(),
    height: measureHeight(finalLines) + countNoteLines(notesOn(finalLines).map(({ violation }) => violation)),
    rows: new Set(finalLines.map(({ values }) => values)),
  };
  return (
    <Table
      name={words.calls}
      columns={words.callColumns}
      lines={lines}
      notes={notesOn(lines)}
      tableSpace={tableSpace}
      view={view}
    />
  );
}

function externalCallLines(scene: Scene): Line[] {
  return scene.effects.map(({ effect, event, actor, at }, index) => ({
    values: [effect, event, actor],
    before: null,
    sign: at === scene.at ? '+' : null,
    session: null,
    at,
    violation: scene.breaches.find(({ subjects }) =>
      subjects.some((subject) => subject.kind === 'call' && subject.index === index),
    ),
  }));
}
