import { isInstanceOf } from '../../../common/model/instance-name.ts';
import { recordName } from '../../../common/model/record.ts';
import { receivedResponse } from '../../trace/step-facts.ts';
import { isInitialOffset } from '../../trace/store-event.ts';
import type { WorldState } from '../../trace/world-state.ts';
import type { CheckedEvent } from '../checked-event.ts';
import { isAbortedOrAbandoned } from '../transactions.ts';
import { fieldsKey, type KeyTypes, keyTypes } from './comparison.ts';
import { parseFields, valuesText } from './fields.ts';
import {
  findReplicaLag,
  findUnfinishedClient,
  findUnpublishedEvent,
  findUnreadEvents,
  type InTransit,
} from './in-transit.ts';
import type { FactSource, FactSpec } from './spec.ts';
import { changesTopic, committedEvents, type TopicEvent, type TopicHistory, trackTopic } from './topic-events.ts';

export interface FactHistory extends TopicHistory {
  /** The group's starting offset in each partition. Earlier facts were handled before the run. */
  readonly initialOffsets: Record<number, number>;
  /** The topic that must have one record for each fact, if that is the target. */
  readonly output: TopicHistory;
  /** The facts of the requests that the endpoint has acknowledged, as sorted JSON texts. */
  acknowledgedFacts: readonly string[];
  /** The calls that the service ignored, if they count. */
  readonly repeatedCalls: { readonly event: string; readonly step: number }[];
  isDrained: boolean;
  /** The participants with unfinished work; null until the run ends. */
  unfinished: readonly string[] | null;
}

/** A fact with the events that report it. */
export interface TopicFact {
  readonly key: string;
  readonly text: string;
  readonly events: TopicEvent[];
}

export function affectsFacts(event: CheckedEvent): boolean {
  return changesTopic(event) || ['offset-committed', 'drain-began', 'run-ended'].includes(event.kind);
}

const firstNonSuccessStatus = 300;

/** Returns the fact of the request, as JSON, if this event tells its client that it succeeded. */
function acknowledgedFact({ requests }: FactSpec, event: CheckedEvent): string | null {
  if (event.kind !== 'operation' || !requests || !isInstanceOf(event.actor, requests.endpoint)) return null;
  const response = receivedResponse(event);
  if (!response || response.status >= firstNonSuccessStatus) return null;
  return JSON.stringify(Object.fromEntries(requests.fields.map((name) => [name, response.request[name]])));
}

/** Returns the event id of a call that counts although the service ignored it. */
export function countedRepeat({ target, countsRepeats }: FactSpec, event: CheckedEvent): string | null {
  if (!countsRepeats || !('effect' in target) || event.kind !== 'operation') return null;
  const isRepeat = event.result?.kind === 'effect' && event.result.isRepeat;
  const [eventId = null] = event.values ?? [];
  return isRepeat && event.subject === `${target.effect} ${eventId}` ? eventId : null;
}

export function trackFacts(spec: FactSpec, state: FactHistory, event: CheckedEvent, world: WorldState): void {
  const { source, target, requests } = spec;
  if ('output' in target) trackTopic(state.output, target.output, event);
  const repeatedEvent = countedRepeat(spec, event);
  if (repeatedEvent !== null) state.repeatedCalls.push({ event: repeatedEvent, step: world.step });
  if (!source && !requests) return;
  if (event.kind === 'drain-began') state.isDrained = true;
  if (event.kind === 'run-ended') state.unfinished = event.unfinished;
  const fact = acknowledgedFact(spec, event);
  if (fact !== null) state.acknowledgedFacts = [...new Set([...state.acknowledgedFacts, fact])].sort();
  if (!source) return;
  trackTopic(state, source.topic, event);
  if (event.kind === 'offset-committed' && isInitialOffset(event) && event.topic === source.topic) {
    const writesTarget = world
      .consumersOf(event.group)
      .some(({ database }) => !('table' in target) || database === target.database);
    if (writesTarget)
      state.initialOffsets[event.partition] = Math.max(event.offset, state.initialOffsets[event.partition] ?? 0);
  }
}

/** The facts that this run has to handle. */
export function collectFacts(
  { fields: names }: FactSource,
  types: KeyTypes,
  state: FactHistory,
  world: WorldState,
): TopicFact[] {
  const { initialOffsets } = state;
  const facts = new Map<string, TopicFact>();
  for (const event of committedEvents(state, world)) {
    const fields = parseFields(event.record.value);
    const key = fieldsKey(fields, names, types);
    if (key === null) continue;
    const fact = facts.get(key) ?? { key, text: valuesText(fields, names), events: [] };
    fact.events.push(event);
    facts.set(key, fact);
  }
  const isNew = ({ record }: TopicEvent) => record.offset >= (initialOffsets[record.partition] ?? 0);
  return [...facts.values()].filter(({ events }) => events.every(isNew));
}

/** Returns the keys of the facts that occur in the topic only in aborted transactions. */
export function abortedFacts(
  { fields }: FactSource,
  types: KeyTypes,
  { appended }: FactHistory,
  world: WorldState,
): Set<string | null> {
  const isAborted = ({ record }: TopicEvent) => isAbortedOrAbandoned(world, record);
  const factKeyOf = ({ record }: TopicEvent) => fieldsKey(parseFields(record.value), fields, types);
  const aborted = new Set(appended.filter(isAborted).map(factKeyOf));
  if (aborted.size === 0) return aborted;
  for (const event of appended) if (!isAborted(event)) aborted.delete(factKeyOf(event));
  return aborted;
}

/** Whether a call may have been for this fact. `calledEventIds` contains null for a call without an event id. */
export function mayHaveExternalCall({ events }: TopicFact, calledEventIds: ReadonlySet<string | null>): boolean {
  const hasCallWithoutId = calledEventIds.has(null);
  const lacksEventId = ({ id, record }: TopicEvent) => id === recordName(record);
  return events.some((event) => calledEventIds.has(event.id) || (hasCallWithoutId && lacksEventId(event)));
}

/** Returns a lookup for the unfinished work that may still handle a fact. */
export function createDelayLookup(
  spec: FactSpec,
  state: FactHistory,
  world: WorldState,
): (fact: TopicFact) => InTransit | undefined {
  const { source } = spec;
  const types = keyTypes(spec, world);
  const commonDelay = findCommonDelay(spec, state, world);
  const unread = findUnreadEvents(world, spec.target);
  const byFact = new Map<string | null, InTransit>();
  for (const [id, reason] of unread) {
    for (const { value } of world.recordsOf(id))
      byFact.set(fieldsKey(parseFields(value), source?.fields ?? [], types), reason);
  }
  return ({ key, events }) => {
    const unreadEvent = events.find(({ id }) => unread.has(id));
    if (unreadEvent) return unread.get(unreadEvent.id);
    return byFact.get(key) ?? commonDelay;
  };
}

/** Finds unfinished work that may still handle any fact. */
function findCommonDelay({ target }: FactSpec, state: FactHistory, world: WorldState): InTransit | undefined {
  const client = findUnfinishedClient(state.unfinished ?? [], world);
  if (client) return client;
  const lag = 'table' in target ? findReplicaLag(world, target.database) : undefined;
  if (lag) return lag;
  // A consumer may forward the fact through its own outbox, under a new event id.
  for (const { group, database } of world.processes.values()) {
    const inOutbox = group && database ? findUnpublishedEvent(world, database, state.isDrained) : undefined;
    if (inOutbox) return inOutbox;
  }
  return undefined;
}
