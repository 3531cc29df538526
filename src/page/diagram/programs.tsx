import { useState } from 'preact/hooks';
import { Prose } from '../popup/terms.tsx';
import { Badge, describeRole, stateOf } from './card.tsx';
import { CodePanel } from './code-panel.tsx';
import { hasLongListing, type Participant } from './layout.ts';
import { shortenIds } from './short-id.ts';
import type { View } from './view.ts';
import { deriveProgramState, type ProgramState } from './work-units.ts';
import './programs.css';

interface Props {
  readonly view: View;
  readonly members: readonly Participant[];
  readonly hiddenIds: readonly string[];
  readonly sharesPanel: boolean;
  /** For a user who drives the run: the line to mark in each program, instead of the one that just ran. */
  readonly nextLines?: ReadonlyMap<string, number | null>;
}

/** A row of programs. A shared panel shows the one that acted last, or the one whose title the user clicked. */
export function Programs({ view, members, hiddenIds, sharesPanel, nextLines }: Props) {
  const { picture, scene, moment } = view;
  const [choice, setChoice] = useState({ id: '', at: -1 });
  if (members.length === 0) return null;
  const actors = picture.moments.map(({ actor }) => members.find(({ id }) => id === actor)?.id);
  const activeId =
    actors.slice(0, scene.at).findLast(Boolean) ??
    members.find(({ id, listing }) => listing && !hiddenIds.includes(id))?.id ??
    actors.find(Boolean);
  const isGradual = view.revealedUntil !== undefined;
  const shownId = choice.at === scene.at ? choice.id : activeId;
  return (
    <div class="programs" data-shared={sharesPanel} style={{ '--count': String(members.length) }}>
      {members.map((member) => {
        const { id, name } = member;
        const state = stateOf(view, member);
        const program = deriveProgramState(view, member);
        const isOpen = !sharesPanel || id === shownId;
        return (
          <div
            key={id}
            class="program"
            data-program={id}
            data-state={state}
            data-open={isOpen}
            data-fitted={isGradual || !member.listing || (members.length > 1 && !nextLines && !hasLongListing(member))}
            data-active={moment?.actor === id}
            data-later={hiddenIds.includes(id)}
          >
            <div class="program-title" data-member={id}>
              <Badge view={view} member={member} />
              {sharesPanel ? (
                <button
                  type="button"
                  class="place-name"
                  title={name}
                  aria-pressed={isOpen}
                  onClick={() => setChoice({ id, at: scene.at })}
                >
                  {name}
                </button>
              ) : (
                <>
                  <b class="place-name">{name}</b>
                  <Work view={view} member={member} program={program} />
                </>
              )}
            </div>
            <div class="program-body" data-name={name}>
              {sharesPanel && <Work view={view} member={member} program={program} />}
              {!nextLines && <Partitions view={view} member={member} />}
              <CodePanel nextLine={nextLines?.get(id)} view={view} member={member} program={program} />
            </div>
          </div>
        );
      })}
    </div>
  );
}

/** The event that a program is handling, or else its role. */
function Work({ view, member, program }: { view: View; member: Participant; program: ProgramState }) {
  const { words, events } = view;
  const { event, outcome, message } = program.latest ?? {};
  const isRepeat = program.attempt > 1 && (member.role === 'consumer' || program.cut?.isPast);
  const repeat = isRepeat && words[member.role === 'consumer' ? 'delivery' : 'attempt'](program.attempt);
  const emptyOrBatch =
    !event && message?.operation === 'fetch' && message.client === 'ok' && message.clientKnows[view.lang];
  const status = [emptyOrBatch, repeat, outcome && words.outcomes[outcome]].filter(Boolean).join(' · ');
  const role = describeRole(view, member);
  const hasRole = role !== member.name && (!event || role !== words.roles[member.role]);
  return (
    <div class="program-work">
      {event && (
        <b class="place-event" data-color={events.colorOf(event)}>
          {shortenIds(event)}
        </b>
      )}
      <span title={status || role}>{status ? <b>{status}</b> : hasRole && <Prose text={role} />}</span>
    </div>
  );
}

function Partitions({ view, member: { id, group } }: { view: View; member: Participant }) {
  const { scene, reservedSpace, words, flow } = view;
  const sharesGroup = group !== null && flow.programs.some((other) => other.id !== id && other.group === group);
  if (!sharesGroup && !reservedSpace.pausingConsumers.has(id)) return null;
  const topics = [...(reservedSpace.finalScene.assignments.get(id)?.keys() ?? [])];
  const describe = (topic: string, partitions: readonly number[] = []) =>
    (topics.length > 1 ? `${topic}: ` : '') + words.assigned(partitions.join(', '));
  const assigned = scene.evicted.has(id) ? undefined : scene.assignments.get(id);
  const paused = [...(scene.paused.get(id) ?? [])].flatMap(([topic, partitions]) =>
    partitions.length > 0 ? words.paused(describe(topic, partitions)) : [],
  );
  const text = [...paused, ...(sharesGroup ? topics.map((topic) => describe(topic, assigned?.get(topic))) : [])];
  return (
    <div class="place-note program-partitions" title={text.join('; ')}>
      {text.join('; ')}
    </div>
  );
}
