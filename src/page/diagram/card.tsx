import { clientId, externalSystemId } from '../../output/picture/nodes.js';
import type { Moment, PictureNode } from '../../output/picture/picture.js';
import { Prose } from '../popup/terms.js';
import { clientStatus, Slot, type SlotStatus, serverStatus } from './slot.js';
import { Broker, Database, ExternalCalls } from './stores.js';
import { titleOf, type View } from './view.js';

interface CardProps {
  readonly view: View;
  readonly member: PictureNode;
}

function stateOf({ scene }: View, { kind, id }: PictureNode) {
  return kind === 'broker' && !scene.isBrokerUp ? 'down' : (scene.states.get(id) ?? 'running');
}

export function Card({ view, member, isLater }: CardProps & { readonly isLater?: boolean }) {
  const { moment } = view;
  const title = titleOf(view, member);
  const isActive = moment?.actor === member.id || moment?.message?.to === member.id;
  const group = { role: 'group', 'aria-label': title } as const;
  return (
    <div
      class="place-card"
      {...group}
      data-member={member.id}
      data-state={stateOf(view, member)}
      data-active={isActive}
      data-later={isLater}
    >
      <Badge view={view} member={member} />
      <div class="place-title">
        <div class="place-name">{title}</div>
        <div class="place-role">
          <Prose text={describeRole(view, member)} />
        </div>
      </div>
      {member.kind === 'participant' ? <Memory view={view} member={member} /> : <Result view={view} member={member} />}
      {member.kind === 'broker' && <Broker view={view} member={member} />}
      {member.kind === 'database' && <Database view={view} member={member} />}
      {member.id === externalSystemId && <ExternalCalls view={view} />}
    </div>
  );
}

function describeRole(view: View, member: PictureNode): string {
  const { words, picture } = view;
  if (member.kind === 'database' && member.replicaOf) return words.replica(member.replicaOf);
  if (member.kind === 'database')
    return titleOf(view, member) === member.name ? words.database : `${words.database}: ${member.name}`;
  if (member.id === clientId) return words.sendsRequests;
  if (member.kind !== 'participant') return member.kind === 'broker' ? words.broker : words.noRollback;
  const groups = new Set(
    picture.cast.flatMap((other) => (other.kind === 'participant' && other.group ? [other.group] : [])),
  );
  const isGroupInformative = groups.size > 1 && member.group !== member.name;
  const group = isGroupInformative && member.group && words.group(member.group);
  return [words.roles[member.role], group, member.readsCommitted && 'read_committed'].filter(Boolean).join(', ');
}

export function Badge({ view, member }: CardProps) {
  const { scene, words } = view;
  const state = stateOf(view, member);
  const isWaiting = scene.memory.get(member.id)?.message?.client === 'waiting';
  return (
    <div class="place-badge">
      {state !== 'running' ? <b data-badge={state}>{words.states[state]}</b> : isWaiting && <b>{words.waiting}</b>}
      {scene.evicted.has(member.id) && <b data-badge="evicted">{words.evicted}</b>}
      {scene.fenced.has(member.id) && <b data-badge="fenced">✕ fenced</b>}
    </div>
  );
}

function emphasisFor({ moment }: View, sourceMoment: Moment | undefined) {
  if (sourceMoment !== moment) return 'past';
  return moment?.message?.differs ? 'loud' : 'now';
}

function Memory({ view, member: { id, group } }: { view: View; member: PictureNode & { kind: 'participant' } }) {
  const { picture, scene, moment, reservedSpace, words } = view;
  const sourceMoment = moment?.actor === id && moment.message ? moment : scene.memory.get(id);
  const memoryLostStatus: SlotStatus = { tone: 'lost', text: words.memoryLost };
  const status =
    clientStatus(view, sourceMoment) ?? (scene.states.get(id) === 'crashed' ? memoryLostStatus : undefined);
  const allStatuses = picture.moments
    .filter(({ actor }) => actor === id)
    .map((actorMoment) => clientStatus(view, actorMoment));
  if (reservedSpace.finalScene.states.has(id)) allStatuses.push(memoryLostStatus);
  const sharesGroup = view.cast.some(
    (other) => other.kind === 'participant' && other.id !== id && other.group === group,
  );
  const topics = [...(reservedSpace.finalScene.assignments.get(id)?.keys() ?? [])];
  const hasSeveralTopics = topics.length > 1;
  const describeAssignment = (topic: string, partitions: readonly number[] = []) =>
    (hasSeveralTopics ? `${topic}: ` : '') + words.assigned(partitions.join(', '));
  const assigned = scene.evicted.has(id) ? undefined : scene.assignments.get(id);
  const paused = [...(scene.paused.get(id) ?? [])].flatMap(([topic, partitions]) =>
    partitions.length > 0 ? describeAssignment(topic, partitions) : [],
  );
  return (
    <>
      <Slot
        label={words.clientKnows}
        status={status}
        allStatuses={allStatuses}
        emphasis={sourceMoment ? emphasisFor(view, sourceMoment) : 'past'}
      />
      {sharesGroup && topics.map((topic) => <Note text={describeAssignment(topic, assigned?.get(topic))} />)}
      {reservedSpace.pausingConsumers.has(id) && (
        <Note isOpen text={paused.length > 0 ? words.paused(paused.join('; ')) : ''} />
      )}
    </>
  );
}

function Note({ text, isOpen }: { text: string; isOpen?: boolean }) {
  return (
    <div class={isOpen ? 'place-note place-open' : 'place-note'} title={text}>
      {text || null}
    </div>
  );
}

/**
 * Shows a server's latest result. An earlier result is labeled as such, because a rollback or timeout may have
 * invalidated it.
 */
function Result({ view, member: { id } }: CardProps) {
  const { picture, scene, moment, words } = view;
  const isAddressedHere = ({ message }: Moment) => message?.to === id;
  const allStatuses = picture.moments.filter(isAddressedHere).map((serverMoment) => serverStatus(view, serverMoment));
  if (allStatuses.length === 0) return null;
  // A request that the client never sent must not hide the server's last result.
  const isShown = (candidate: Moment) =>
    isAddressedHere(candidate) && (candidate === moment || candidate.message?.client !== 'not-sent');
  const sourceMoment = picture.moments.slice(0, scene.at).findLast(isShown);
  const serverLabel = sourceMoment && sourceMoment !== moment ? words.earlierOnServer : words.onServer;
  const label = id === clientId ? words.clientKnows : serverLabel;
  return (
    <Slot
      label={label}
      status={serverStatus(view, sourceMoment)}
      allStatuses={allStatuses}
      emphasis={emphasisFor(view, sourceMoment)}
    />
  );
}
