import { limits } from '../../base/limits.js';
import { isoInstant } from '../../base/time.js';
import type { TraceEvent } from '../../trace/event.js';
import { eventsOf, type StepEvents } from '../../trace/steps.js';
import type { WorldState } from '../../trace/world-state.js';
import { differenceLines } from '../difference.js';
import { stopText } from '../failures.js';
import {
  checkpointFate,
  hiddenUnitsText,
  isEmptyPoll,
  isPassing,
  positionText,
  unitsOf,
  unitsToShow,
} from '../step-facts.js';
import { storedWords as wording } from '../stored-words/en.js';
import { newsOf } from '../text/news.js';
import { stepHeading } from './heading.js';
import { differenceLine, line } from './lines.js';
import { operationLines, outcomeLines } from './operations.js';
import { stateLines } from './state.js';

/** A step's question, heading, narration, events and state changes. */
export function stepLines({ began, events }: StepEvents, world: WorldState): string[] {
  const told = began.action === 'drain' ? events.filter((event) => !isEmptyPoll(event)) : events;
  return [
    ...(began.ask ? [line(3, wording.question(began.ask.en)), ''] : []),
    String(began.step).padEnd(3) + line(0, stepHeading({ began, events })).trimStart(),
    ...(began.say && began.action !== 'say' ? [line(3, began.say.en)] : []),
    ...happenings({ began, events: told }, world),
    ...stateLines(world, events),
  ];
}

/** Renders a step's events in order. If there are many units of work, prints a few and counts the rest. */
function happenings({ began, events }: StepEvents, world: WorldState): string[] {
  const most = limits.stored;
  const units = new Set<string>();
  const unitOf = unitsOf(events);
  const shownUnits = unitsToShow(events, unitOf, most.units);
  const hidden: TraceEvent[] = [];
  const actors = new Set(events.flatMap((event) => actorOf(event) ?? []));
  // Any other participant must be named, for example one that resumes during this step.
  const own = began.actor ?? [...actors][0] ?? null;
  let actor: string | null = null;
  let positions = 0;
  const lines = events.flatMap((event, index): string[] => {
    if (event.kind === 'group-changed' && isPassing(event, events.slice(index + 1))) return [];
    const unit = unitOf(event);
    if (unit !== null) units.add(unit);
    if (unit !== null && !shownUnits.has(unit)) {
      hidden.push(event);
      return [];
    }
    // Position changes have no unit of work. Omit them once the limit on units is exceeded.
    if (event.kind === 'position-moved' && units.size > most.units) return [];
    const shown = happeningLines(event, { events, began }, world);
    // The assignment line names the consumer, so the positions after it need no label.
    if (event.kind === 'assignment-changed') actor = event.process;
    if (event.kind === 'position-moved' && shown.length > 0 && ++positions > most.positions) return [];
    // If several participants act, print a label whenever the participant changes.
    const next = actorOf(event);
    if (shown.length === 0 || next === null || next === actor || (actors.size < 2 && next === own)) return shown;
    actor = next;
    return [line(3, `${next}:`), ...shown];
  });
  const clock = eventsOf(events, 'clock-advanced').at(-1);
  const last = [
    ...(positions > most.positions ? [wording.furtherPartitions(positions - most.positions)] : []),
    ...(hidden.length > 0 ? [hiddenUnitsText(hidden, wording)] : []),
    ...(clock ? [wording.step.clock(isoInstant(clock.clock))] : []),
  ];
  return [...lines, ...last.map((text) => line(5, text))];
}

function actorOf(event: TraceEvent): string | null {
  if (event.kind === 'operation') return event.actor;
  return event.kind === 'concluded' || event.kind === 'position-moved' ? event.process : null;
}

function happeningLines(event: TraceEvent, { events, began }: StepEvents, world: WorldState): string[] {
  switch (event.kind) {
    case 'operation':
      return operationLines(event, began);
    case 'concluded':
      return outcomeLines(event, checkpointFate(event, events, world));
    case 'step-skipped': {
      const text = wording.step.skipped[event.why](event.subject, event.holds);
      return [line(5, event.of ? wording.step.ofStep(event.of.step, text) : text)];
    }
    case 'run-stopped':
      return [line(5, stopText(event, wording))];
    case 'expectation':
      return event.met ? [] : differenceLines(event, wording, limits.stored).map((text) => differenceLine(5, text));
    default: {
      const news = event.kind === 'position-moved' ? positionText(event, world, wording) : newsOf(event, wording);
      return news === null ? [] : [line(5, news)];
    }
  }
}
