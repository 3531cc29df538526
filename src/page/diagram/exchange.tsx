import type { ComponentChildren } from 'preact';
import { clientId, findReplication } from '../../output/picture/nodes.js';
import type { ViolationSubject } from '../../output/picture/picture.js';
import { Arrows, ReplicationArrow } from './arrows.js';
import { Badge } from './card.js';
import type { Point } from './route.js';
import { shortenIds } from './short-id.js';
import { clientStatus, Slot, serverStatus } from './slot.js';
import { nameOf, type View } from './view.js';

const gap = 64;
const replicationGap = 88;
const arrowY = 58;
const replicationArrowY = 36;
const maxViolatingRows = 3;
const horizontalRoute = (width: number, y: number): Point[] => [
  [0, y],
  [width, y],
];

/** Shows the current sender and receiver side by side. Used instead of `Wires` when the cards do not fit in one row. */
export function Exchange({ view }: { view: View }) {
  const { picture, moment, scene, words } = view;
  const replication = findReplication(picture, moment);
  if (replication)
    return (
      <div class="place-exchange">
        <Side view={view} id={replication.from}>
          <div class="place-role">{words.database}</div>
        </Side>
        <div class="place-gap" style={{ width: `${replicationGap}px` }}>
          <ReplicationArrow key={scene.at} view={view} route={horizontalRoute(replicationGap, replicationArrowY)} />
        </div>
        <Side view={view} id={replication.to}>
          <div class="place-role">{words.replica(nameOf(view, replication.from) ?? '')}</div>
        </Side>
      </div>
    );
  if (!moment?.message) return null;
  const { actor, message } = moment;
  const emphasis = message.differs ? 'loud' : 'now';
  return (
    <div class="place-exchange">
      <Side view={view} id={actor}>
        <Slot label={words.clientKnows} status={clientStatus(view, moment)} allStatuses={[]} emphasis={emphasis} />
      </Side>
      <div class="place-gap" style={{ width: `${gap}px`, minHeight: `${2 * arrowY}px` }}>
        <Arrows key={scene.at} view={view} message={message} gap={gap} route={horizontalRoute(gap, arrowY)} />
      </div>
      <Side view={view} id={message.to}>
        <Slot
          label={message.to === clientId ? words.clientKnows : words.onServer}
          status={serverStatus(view, moment)}
          allStatuses={[]}
          emphasis={emphasis}
        />
      </Side>
      {message.differs && <ChangedTables view={view} />}
      <ViolatingRows view={view} />
    </div>
  );
}

/** Names the tables that changed without the client's knowledge, because a phone shows the exchange instead of them. */
function ChangedTables({ view: { moment, words } }: { view: View }) {
  const tables = new Set(moment?.changes.flatMap((change) => (change.kind === 'row' ? change.table : [])));
  return tables.size === 0 ? null : <div class="place-changed">{words.changedTables([...tables].join(', '))}</div>;
}

/** Repeats the rows that violate an invariant, because their table or log may be off screen. */
function ViolatingRows({ view }: { view: View }) {
  const [violation] = view.moment?.breaches ?? [];
  const lines = (violation?.subjects ?? [])
    .flatMap((subject) => describeSubject(view, subject))
    .slice(0, maxViolatingRows);
  if (lines.length === 0) return null;
  return (
    <div class="place-broken" aria-hidden="true">
      {lines.map((line) => (
        <div class="place-note">{`✗ ${shortenIds(line)}`}</div>
      ))}
    </div>
  );
}

function describeSubject({ scene }: View, subject: ViolationSubject): string[] {
  if (subject.kind === 'call') return [];
  if (subject.kind === 'row') return [`${subject.table}: ${subject.row.map((value) => value ?? 'NULL').join(', ')}`];
  const { topic, partition, offset } = subject;
  const event = scene.partitions.find((log) => log.topic === topic && log.partition === partition)?.at(offset)?.event;
  return event ? [`${topic}, offset ${offset}: ${event}`] : [];
}

function Side({ view, id, children }: { view: View; id: string | null; children: ComponentChildren }) {
  const member = view.cast.find((other) => other.id === id);
  const name = nameOf(view, id);
  return (
    <div class="place-card" data-active="true">
      {member && <Badge view={view} member={member} />}
      <div class="place-name" title={name}>
        {name}
      </div>
      {children}
    </div>
  );
}
