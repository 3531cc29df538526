// The contents of the servers' cards.

import type { CastMember } from '../../picture/picture.js';
import type { Scene } from '../../picture/scene.js';
import { emptyTableRoom } from './room.js';
import { Table } from './table.js';
import { heightOf, type Line, linesOf } from './table-lines.js';
import { Topic } from './topic.js';
import type { View } from './view.js';

export function Broker({ view, member }: { view: View; member: CastMember & { kind: 'broker' } }) {
  const groupsOf = (topic: string) => member.groups.filter((group) => group.topic === topic).map(({ name }) => name);
  return (
    <div class="place-topics">
      {[...new Set(view.room.logs.map(({ topic }) => topic))].map((topic) => (
        <Topic key={topic} view={view} name={topic} groups={groupsOf(topic)} />
      ))}
    </div>
  );
}

export function Database({ view, member }: { view: View; member: CastMember & { kind: 'database' } }) {
  const { scene, room, words } = view;
  const sessions = scene.transactions.filter(({ database }) => database === member.name).map(({ session }) => session);
  const hasTransactions = view.picture.moments.some(({ changes }) =>
    changes.some((change) => change.kind === 'transaction' && change.database === member.name),
  );
  // A replica shows the same columns as its primary, so that the two can be compared.
  const sourceOf = (table: string) =>
    scene.tables.findIndex(({ database, name }) => name === table && database === (member.replicaOf ?? member.name));
  const open = sessions.length > 0 ? words.open(sessions.join(', ')) : '';
  return (
    <>
      <div class="place-tables">
        {scene.tables.map(
          (table) =>
            table.database === member.name && (
              <Table
                key={table.name}
                name={table.name}
                database={member.name}
                columns={member.tables.find(({ name }) => name === table.name)?.columns ?? []}
                lines={linesOf(scene, table)}
                room={room.tables[sourceOf(table.name)] ?? emptyTableRoom()}
                words={words}
              />
            ),
        )}
      </div>
      {hasTransactions && (
        <div class="place-note place-open" title={open}>
          {open}
        </div>
      )}
    </>
  );
}

export function Ledger({ view: { scene, room, words } }: { view: View }) {
  const all = callsOf(room.last);
  const reserved = { ...emptyTableRoom(), height: heightOf(all), rows: new Set(all.map(({ values }) => values)) };
  return <Table name={words.calls} columns={words.callColumns} lines={callsOf(scene)} room={reserved} words={words} />;
}

function callsOf(scene: Scene): Line[] {
  return scene.effects.map(({ effect, event, actor, at }) => ({
    values: [effect, event, actor],
    before: null,
    sign: at === scene.at ? '+' : null,
    session: null,
    at,
  }));
}
