import type { ComponentChildren } from 'preact';
import { replicationOf } from '../../picture/cast.js';
import { durationText } from '../../text/duration.js';
import { Arrows, ReplicationArrow } from './arrows.js';
import { Badge } from './card.js';
import { Steady, scrollable } from './parts.js';
import type { Point } from './route.js';
import { clientFact, Slot, serverFact } from './slot.js';
import { titleOf, type View } from './view.js';

const gap = 64;
const replicationGap = 88;
const port = 58;
const across = (width: number, y: number): Point[] => [
  [0, y],
  [width, y],
];

function nameOf(view: View, id: string | null | undefined): string | undefined {
  const member = view.picture.cast.find((other) => other.id === id);
  const title = member && titleOf(view, member);
  // A service and its database often share a name.
  const isShared = member?.kind === 'database' && view.cast.some((other) => other.id === title);
  return isShared ? view.words.databaseOf(member.name) : title;
}

/** The two that talk, side by side. It replaces the wires where the cards do not fit in one row. */
export function Exchange({ view }: { view: View }) {
  const { picture, moment, scene, words } = view;
  const replication = replicationOf(picture, moment);
  if (replication)
    return (
      <div class="place-exchange">
        <Side view={view} id={replication.from}>
          <div class="place-role">{words.database}</div>
        </Side>
        <div class="place-gap" style={{ width: `${replicationGap}px` }}>
          <ReplicationArrow key={scene.at} view={view} route={across(replicationGap, 36)} />
        </div>
        <Side view={view} id={replication.to}>
          <div class="place-role">{words.replica(nameOf(view, replication.from) ?? '')}</div>
        </Side>
      </div>
    );
  if (!moment?.message) return null;
  const { actor, message } = moment;
  const volume = message.differs ? 'loud' : 'now';
  return (
    <div class="place-exchange">
      <Side view={view} id={actor}>
        <Slot label={words.knows} fact={clientFact(view, moment)} facts={[]} volume={volume} />
      </Side>
      <div class="place-gap" style={{ width: `${gap}px`, minHeight: `${2 * port}px` }}>
        <Arrows key={scene.at} view={view} message={message} gap={gap} route={across(gap, port)} />
      </div>
      <Side view={view} id={message.to}>
        <Slot label={words.has} fact={serverFact(view, moment)} facts={[]} volume={volume} />
      </Side>
    </div>
  );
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

/** The text of this moment's request, and the clock if time passes in the run. */
export function Request({ view }: { view: View }) {
  const { picture, moment, scene, room, words } = view;
  const message = moment?.message;
  const route = (from: string | null, to: string) => `${nameOf(view, from)} → ${nameOf(view, to)}: `;
  const texts = picture.moments.flatMap((each) =>
    each.message ? route(each.actor, each.message.to) + each.message.request : [],
  );
  return (
    <div class="place-request">
      <div {...scrollable(words.request.arrived)} data-empty={!message}>
        <Steady class="place-statement" texts={texts}>
          <span>{message ? route(moment.actor, message.to) : words.noRequest}</span>
          {message && <code>{message.request}</code>}
        </Steady>
      </div>
      {room.last.elapsed > 0 && (
        <div
          class="place-note place-clock"
          data-new={moment?.actor === null && moment.changes.some(({ kind }) => kind === 'clock')}
        >
          {scene.elapsed > 0 && `${words.clock}: ${durationText(scene.elapsed, view.lang)}`}
        </div>
      )}
    </div>
  );
}
