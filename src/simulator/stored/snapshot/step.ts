import { isoInstant } from '../../../common/base/time.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { withoutIdleRecovery } from '../../trace/recovery-events.ts';
import {
  checkpointStatus,
  countOutcomes,
  createUnitLookup,
  isEmptyPoll,
  transientGroupStates,
  unitsToShow,
} from '../../trace/step-facts.ts';
import { eventsOf, type StepEvents } from '../../trace/steps.ts';
import type { WorldState } from '../../trace/world-state.ts';
import { storedLimits } from '../limits.ts';
import { differenceLines } from '../problems/difference.ts';
import { stopText } from '../problems/stop.ts';
import { backgroundText } from '../words/background.ts';
import { storedWords as wording } from '../words/en.ts';
import { stepHeading } from '../words/headings.ts';
import { differenceLine, line } from './lines.ts';
import { operationLines, outcomeLines } from './operations.ts';
import { stateLines } from './state.ts';

/** A step's question, heading, narration, events and state changes. */
export function stepLines({ began, events }: StepEvents, world: WorldState): string[] {
  const shownEvents =
    began.action === 'drain' ? withoutIdleRecovery(events).filter((event) => !isEmptyPoll(event)) : events;
  return [
    ...(began.ask ? [line(3, wording.question(began.ask.en)), ''] : []),
    String(began.step).padEnd(3) + line(0, stepHeading({ began, events })).trimStart(),
    ...(began.say && began.action !== 'say' ? [line(3, began.say.en)] : []),
    ...stepEventLines({ began, events: shownEvents }, world),
    ...stateLines(world, events),
  ];
}

/** Renders a step's events in order. If there are many units of work, prints a few and counts the rest. */
function stepEventLines({ began, events }: StepEvents, world: WorldState): string[] {
  const shownCounts = storedLimits;
  const units = new Set<string>();
  const unitOf = createUnitLookup(events);
  const shownUnits = unitsToShow(events, unitOf, shownCounts.units);
  const hiddenEvents: TraceEvent[] = [];
  const transientStates = transientGroupStates(events);
  const participants = new Set(events.flatMap((event) => participantOf(event) ?? []));
  // Any other participant must be named, for example one that resumes during this step.
  const mainParticipant = began.actor ?? [...participants][0] ?? null;
  let lastNamedParticipant: string | null = null;
  let positionCount = 0;
  const lines = events.flatMap((event): string[] => {
    if (transientStates.has(event)) return [];
    const unit = unitOf(event);
    if (unit !== null) units.add(unit);
    if (unit !== null && !shownUnits.has(unit)) {
      hiddenEvents.push(event);
      return [];
    }
    // Position changes have no unit of work. Omit them once the limit on units is exceeded.
    if (event.kind === 'position-moved' && units.size > shownCounts.units) return [];
    const renderedLines = eventLines(event, { events, began }, world);
    // The assignment line names the consumer, so the positions after it need no label.
    if (event.kind === 'assignment-changed') lastNamedParticipant = event.process;
    if (event.kind === 'position-moved' && renderedLines.length > 0) {
      positionCount++;
      if (positionCount > shownCounts.positions) return [];
    }
    // If several participants act, print a label whenever the participant changes.
    const participant = participantOf(event);
    if (renderedLines.length === 0 || participant === null) return renderedLines;
    const isOnlyParticipant = participants.size < 2 && participant === mainParticipant;
    if (participant === lastNamedParticipant || isOnlyParticipant) return renderedLines;
    lastNamedParticipant = participant;
    return [line(3, `${participant}:`), ...renderedLines];
  });
  const clock = eventsOf(events, 'clock-advanced').at(-1);
  const { total, list } = countOutcomes(hiddenEvents);
  const closingNotes = [
    ...(positionCount > shownCounts.positions
      ? [wording.furtherPartitions(positionCount - shownCounts.positions)]
      : []),
    ...(hiddenEvents.length > 0
      ? [total > 0 ? wording.furtherUnits(total, list) : wording.furtherOperations(hiddenEvents.length)]
      : []),
    ...(clock ? [wording.step.clock(isoInstant(clock.clock))] : []),
  ];
  return [...lines, ...closingNotes.map((text) => line(5, text))];
}

function participantOf(event: TraceEvent): string | null {
  if (event.kind === 'operation') return event.actor;
  return event.kind === 'concluded' || event.kind === 'position-moved' ? event.process : null;
}

function eventLines(event: TraceEvent, { events, began }: StepEvents, world: WorldState): string[] {
  switch (event.kind) {
    case 'operation':
      return operationLines(event, began);
    case 'concluded':
      return outcomeLines(event, checkpointStatus(event, events, world));
    case 'step-skipped': {
      const text = wording.step.skipped[event.why](event.subject, event.holds);
      return [line(5, event.of ? wording.step.ofStep(event.of.step, text) : text)];
    }
    case 'run-stopped':
      return [line(5, stopText(event, wording))];
    case 'expectation':
      return event.met ? [] : differenceLines(event, wording, storedLimits).map((text) => differenceLine(5, text));
    default: {
      const sentence = backgroundText(event, world);
      return sentence === null ? [] : [line(5, sentence)];
    }
  }
}
