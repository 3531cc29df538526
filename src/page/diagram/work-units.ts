// Splits each participant's moments into units of work, and derives what its code panel shows at one moment.

import type { Moment, Picture } from '../../output/picture/picture.js';
import type { Scene } from '../../output/picture/scene.js';
import type { EventIndex } from './events.js';
import type { Participant } from './layout.js';

/** A moment with its 1-based number and the event that its actor is handling. */
export interface Action extends Moment {
  readonly at: number;
  readonly event: string | undefined;
}

export type WorkUnit = readonly Action[];

export interface ProgramLine {
  readonly text: string;
  /** Absent for a statement that is not in a listing. */
  readonly number?: number;
  /** The latest execution of this line in the unit of work. */
  readonly action: Action | undefined;
  readonly isSkipped?: boolean;
}

export interface ProgramState {
  readonly lines: readonly ProgramLine[];
  readonly latest: Action | undefined;
  /** How many of the participant's units of work have handled the current event, including this one. */
  readonly attempt: number;
  /** `index` is the number of lines above the cut. A past cut belongs to the process before its restart. */
  readonly cut: { readonly index: number; readonly isPast: boolean; readonly event: string | undefined } | undefined;
}

const nestedStatement = /^\s+(?!end|else|if|for|--)\S/;

const isCrash = ({ actor, changes }: Moment) =>
  changes.some((change) => change.kind === 'participant' && change.name === actor && change.state === 'crashed');

export function splitIntoUnits({ moments }: Picture, events: EventIndex): Map<string, WorkUnit[]> {
  const unitsByActor = new Map<string, Action[][]>();
  for (const [index, moment] of moments.entries()) {
    const { actor, message, outcome } = moment;
    if (actor === null || !(message || outcome || isCrash(moment))) continue;
    const units = unitsByActor.get(actor) ?? [];
    unitsByActor.set(actor, units);
    if (startsUnit(moment, units.at(-1))) units.push([]);
    const unit = units.at(-1) ?? [];
    unit.push({ ...moment, at: index + 1, event: events.inMoment(moment) ?? unit.at(-1)?.event });
  }
  return unitsByActor;
}

function startsUnit({ code, message }: Moment, unit: WorkUnit | undefined): boolean {
  if (!unit) return true;
  if (message?.late) return false;
  if (code) return code.unit !== (unit.find((action) => action.code)?.code ?? code).unit;
  // Older pictures do not number their units.
  if (!message) return false;
  const isFinished = unit.some((action) => isCrash(action) || action.message?.operation === 'respond');
  return isFinished || message.operation === 'fetch';
}

/** One line for each request. A delayed or blocked request keeps its line when it completes. */
export function listStatements(unit: WorkUnit): ProgramLine[] {
  const byId = new Map<number, ProgramLine>();
  for (const action of unit) if (action.message) byId.set(action.message.id, { text: action.message.request, action });
  return [...byId.values()];
}

export function coversLine({ code }: Moment, line: number): boolean {
  return code?.line !== undefined && code.line <= line && line <= (code.lastLine ?? code.line);
}

export function deriveProgramState(
  {
    picture,
    scene,
    units: unitsByActor,
  }: { picture: Picture; scene: Scene; units: ReadonlyMap<string, readonly WorkUnit[]> },
  { id, listing, role }: Participant,
): ProgramState {
  const units = unitsByActor.get(id) ?? [];
  const isCrashed = scene.states.get(id) === 'crashed';
  const started = units.map((unit) => unit.filter(({ at }) => at <= scene.at)).filter((unit) => unit.length > 0);
  const lastAction = started.at(-1)?.at(-1);
  const sinceLastAction = picture.moments.slice(lastAction?.at, scene.at).filter(({ actor }) => actor === id);
  const states = sinceLastAction.flatMap(({ changes }) =>
    changes.flatMap((change) => (change.kind === 'participant' ? change.state : [])),
  );
  // A restarted process has not run any line yet.
  if (!isCrashed && states.at(-1) === 'running' && states.at(-2) !== 'frozen') started.push([]);
  const unit = started.at(-1) ?? [];
  const latest = unit.at(-1);
  const event = latest?.event;
  const attempt = event ? started.filter((other) => other.some((action) => action.event === event)).length : 0;
  const isListed = unit.every(({ code }) => code?.isListed !== false);
  if (!listing || !isListed) {
    const lines = listStatements(unit);
    const previous = started.at(-2);
    // The send before a producer's crash explains why it sends again.
    if (role === 'producer' && !isCrashed && previous?.some(isCrash)) {
      const earlier = listStatements(previous).slice(-1);
      const index = earlier.filter(({ action }) => action?.message?.fault !== 'crash-before').length;
      return { lines: [...earlier, ...lines], latest, attempt: 0, cut: { index, isPast: true, event } };
    }
    const last = lines.at(-1)?.action?.message;
    const index = lines.length - Number(last?.fault === 'crash-before');
    return { lines, latest, attempt, cut: isCrashed ? { index, isPast: false, event } : undefined };
  }
  const findCrash = (actions: WorkUnit = []) => actions.findLast(({ code }) => code?.crashedBefore !== undefined);
  const crash = findCrash(unit) ?? findCrash(started.at(-2));
  const cut = crash && {
    index: (crash.code?.crashedBefore ?? 1) - 1,
    isPast: !unit.includes(crash),
    event: crash.event,
  };
  // A skipped step is a moment that sends and changes nothing. It brings the program to its next request.
  const hasSkipped = latest && sinceLastAction.some(({ changes }) => changes.length === 0);
  const nextLine = hasSkipped ? units[started.length - 1]?.[unit.length]?.code?.line : undefined;
  return { lines: annotateListing(listing, unit, nextLine), latest, attempt, cut };
}

function annotateListing(listing: readonly string[], unit: WorkUnit, nextLine = 0): ProgramLine[] {
  const requests = unit.filter(({ message }) => message);
  // In a loop, the results below the current line belong to the previous iteration.
  const { line = 0, lastLine = line } = requests.findLast(({ code }) => code?.line)?.code ?? {};
  const lines = listing.map((text, index) => {
    const number = index + 1;
    const action = number <= lastLine ? requests.findLast((request) => coversLine(request, number)) : undefined;
    const isSkipped = !action && number < Math.max(line, nextLine) && nestedStatement.test(text);
    return { text, number, action, isSkipped };
  });
  const last = requests.at(-1);
  // The panel's title already shows a successful fetch.
  const isDelivery = last?.message?.operation === 'fetch' && last.message.client === 'ok';
  return last && !last.code?.line && !isDelivery ? [...lines, ...listStatements([last])] : lines;
}
