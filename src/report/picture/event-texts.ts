// The sentences about trace events other than operations.

import { limits } from '../../base/limits.js';
import { recordName } from '../../model/record.js';
import type { LocalText } from '../../model/text.js';
import type { Moment } from '../../picture/picture.js';
import { differenceLines } from '../../stored/problems/difference.js';
import { stopText } from '../../stored/problems/stop.js';
import type { RecordConcluded, TraceEvent } from '../../trace/event.js';
import { type GroupChanged, isRebalancing } from '../../trace/group-event.js';
import { checkpointStatus } from '../../trace/step-facts.js';
import { eventsOf, type StepEvents } from '../../trace/steps.js';
import type { WorldState } from '../../trace/world-state.js';
import { backgroundEventText, positionText } from '../narration/background.js';
import { errorText, operationName } from '../story/operation.js';
import { brokerId, databaseId } from './cast.js';
import { localText, type PictureWords, sentence, sentences } from './local-text.js';

export type MomentTexts = Omit<Moment, 'step' | 'changes'>;

/** `unit` holds the step's operations in the same unit of work. `isPaused` means that more will follow. */
export function outcomeMoment(
  concluded: RecordConcluded,
  unit: readonly TraceEvent[],
  isPaused: boolean,
  world: WorldState,
): MomentTexts {
  const { process, outcome, record, reason, errorFrom } = concluded;
  const status = checkpointStatus(concluded, unit, world);
  const source = eventsOf(unit, 'operation').findLast(({ id }) => id === errorFrom);
  return {
    actor: process,
    label: localText((_, { words }) => words.outcome[outcome]),
    text: sentence((words) => words.outcome[outcome](process, record.event ?? recordName(record))),
    notes: sentences(({ world: { returnsError } }, { words, wording }) => [
      source
        ? returnsError(words.errorOf(operationName(source), errorText(source)))
        : reason && returnsError(words.programError(reason)),
      status === 'stays' && !isPaused && outcome !== 'rejected' && words.offsetStays(outcome === 'unknown'),
      outcome === 'unknown' && typeof status === 'object' && wording.checkpointPasses(status.past),
    ]),
    outcome,
  };
}

/** Null if the event needs no moment of its own. */
export function backgroundMoment(event: TraceEvent, world: WorldState): MomentTexts | null {
  const [text] = sentences((words, { wording }) => {
    if (event.kind === 'group-changed') return [groupText(event, words)];
    if (event.kind === 'position-moved') {
      const position = positionText(event, world, wording);
      return [position && `${event.process} ${position}`];
    }
    if (event.kind !== 'rows-committed') return [event.kind !== 'effect-done' && backgroundEventText(event, wording)];
    const replica = world.replicas.get(event.database);
    return replica ? [words.world.replays(event.database, replica.of)] : [];
  });
  if (!text) return null;
  return { actor: actorOf(event), label: localText((words) => labelOf(event, words)), text };
}

function groupText(event: GroupChanged, { group: words }: PictureWords): string {
  const { group, state, generation, members } = event;
  if (isRebalancing(event)) return words.rebalancing(group);
  if (members.length === 0) return state === 'Dead' ? words.deleted(group) : words.empty(group);
  const shares = members.map(({ process, memberId, partitions }) => {
    const isUnique = members.filter((other) => other.process === process).length === 1;
    return words.share((isUnique && process) || memberId, partitions);
  });
  return words.stable(group, generation, shares.join('; '));
}

export function isAboutGroup({ kind }: TraceEvent): boolean {
  return ['group-changed', 'member-removed', 'membership-lost', 'assignment-changed'].includes(kind);
}

/** The label and the sentence of a step that no event describes. */
export function headingTexts(
  { began: { action }, events }: StepEvents,
  heading: LocalText,
): Pick<Moment, 'label' | 'text'> {
  const broker = eventsOf(events, 'broker-changed')[0]?.text;
  const key = broker === 'up' || broker === 'down' ? broker : action;
  return {
    label: localText(({ labels }) => new Map(Object.entries(labels)).get(key) ?? action),
    text:
      action === 'say'
        ? heading
        : sentence(({ world }, { language }) => (action === 'check' ? world.check : heading[language])),
  };
}

function actorOf(event: TraceEvent): string {
  if (event.kind === 'rows-committed') return databaseId(event.database);
  if (event.kind === 'member-removed' || event.kind === 'assignment-changed') return brokerId;
  return ('process' in event && event.process) || ('actor' in event && event.actor) || brokerId;
}

function labelOf(event: TraceEvent, { labels, positionLabel }: PictureWords): string {
  if (event.kind === 'position-moved') return positionLabel(event.offset);
  if (event.kind === 'group-changed' && event.members.length === 0) return labels.emptyGroup;
  if (event.kind === 'membership-lost')
    return event.cause === 'max.poll.interval.ms' ? labels.latePoll : labels.mustRejoin;
  if (event.kind === 'assignment-changed' && event.cause === 'discovered') return labels['add-partitions'];
  const byKind: Partial<Record<TraceEvent['kind'], string>> = {
    'member-removed': labels.removed,
    'rows-committed': labels.replay,
    'session-ended': labels.sessionEnded,
    'log-start-moved': labels.deleted,
    'log-truncated': labels.truncated,
    'offset-expired': labels.expired,
    'offset-committed': 'commit-offset',
    'commit-refused': 'commit-offset',
    'record-queued': 'enqueue',
  };
  return byKind[event.kind] ?? labels.rebalance;
}

/** Describes a skipped step, a stop or an unmet expectation. Empty for other events. */
export function failureNotes(event: TraceEvent): LocalText[] {
  if (event.kind === 'expectation' && !event.met)
    return [
      localText((_, format) => format.truncate(differenceLines(event, format.wording, limits.report).join('\n'))),
    ];
  if (event.kind === 'run-stopped') return [sentence((_, { wording }) => stopText(event, wording))];
  if (event.kind !== 'step-skipped') return [];
  return sentences((_, { wording: { step } }) => {
    const text = step.skipped[event.why](event.subject, event.holds, event.occurrence);
    return [event.of ? step.ofStep(event.of.step, text) : text];
  });
}
