// Splits each participant's moments into units of work, and derives what its code panel shows at one moment.

import type { Moment, Picture } from '../../simulator/picture/picture.ts';
import type { Scene } from '../../simulator/picture/scene.ts';
import type { EventIndex } from './events.ts';
import type { Participant } from './layout.ts';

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
  /** Set for a request of the previous unit of work. */
  readonly isEarlier?: boolean;
}

export interface ProgramState {
  readonly lines: readonly ProgramLine[];
  readonly latest: Action | undefined;
  /** The current unit of work so far, and the work before it. */
  readonly unit: WorkUnit;
  readonly previous: WorkUnit;
  /** How many of the participant's units of work have handled the current event, including this one. */
  readonly attempt: number;
  /** `index` is the number of lines above the cut. A past cut belongs to the process before its restart. */
  readonly cut: { readonly index: number; readonly isPast: boolean; readonly event: string | undefined } | undefined;
}

const maxEarlierLines = 5;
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
  for (const action of unit) {
    const { message, event } = action;
    const fetched = message?.operation === 'fetch' && message.record && event;
    if (message) byId.set(message.id, { text: fetched ? `${message.request} ${fetched}` : message.request, action });
  }
  return [...byId.values()];
}

/** The last of `units` that handled an event or crashed, with the polls and handshakes after it. */
export function findPreviousWork(units: readonly WorkUnit[]): WorkUnit {
  const index = units.findLastIndex((unit) => unit.some((action) => action.event || isCrash(action)));
  return units.slice(index).flat();
}

/** Without code, only the previous requests explain why a program repeats its work, or what it has left undone. */
export function listEarlierStatements({ listing, role }: Participant, previous: WorkUnit): ProgramLine[] {
  if (role === 'producer') return previous.some(isCrash) ? listStatements(previous).slice(-1) : [];
  const lines = listing ? [] : listStatements(previous).slice(-maxEarlierLines);
  return lines.map((line) => ({ ...line, isEarlier: true }));
}

export function isEmptyPoll({ message, changes }: Moment): boolean {
  const hasMoved = changes.some((change) => change.kind === 'position' && change.offset !== null);
  return message?.operation === 'fetch' && !message.record && !hasMoved;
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
  member: Participant,
): ProgramState {
  const { id, listing } = member;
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
  // Work that goes on after an empty poll belongs to an earlier delivery.
  const attempts = started.filter(
    (other) => other.some((action) => action.event === event) && !other.some(isEmptyPoll),
  );
  const attempt = event ? attempts.length : 0;
  const isListed = unit.every(({ code }) => code?.isListed !== false);
  const previous = findPreviousWork(started.slice(0, -1));
  const work = { latest, unit, previous, attempt };
  if (!listing || !isListed) {
    const earlier = listEarlierStatements(member, previous);
    const lines = [...earlier, ...listStatements(unit)];
    const crashedAt = previous.findLast(isCrash)?.at;
    if (!isCrashed && earlier.length > 0 && crashedAt) {
      const index = earlier.filter(
        ({ action }) => action && action.at <= crashedAt && action.message?.fault !== 'crash-before',
      ).length;
      return { ...work, lines, attempt: member.role === 'producer' ? 0 : attempt, cut: { index, isPast: true, event } };
    }
    const last = lines.at(-1)?.action?.message;
    const index = lines.length - Number(last?.fault === 'crash-before');
    return { ...work, lines, cut: isCrashed ? { index, isPast: false, event } : undefined };
  }
  const findCrash = (actions: WorkUnit) => actions.findLast(({ code }) => code?.crashedBefore !== undefined);
  const crash = findCrash(unit) ?? findCrash(previous);
  const cut = crash && {
    index: (crash.code?.crashedBefore ?? 1) - 1,
    isPast: !unit.includes(crash),
    event: crash.event,
  };
  // A skipped step is a moment that sends and changes nothing. It brings the program to its next request.
  const hasSkipped = latest && sinceLastAction.some(({ changes }) => changes.length === 0);
  const nextLine = hasSkipped ? units[started.length - 1]?.[unit.length]?.code?.line : undefined;
  return { ...work, lines: annotateListing(listing, unit, nextLine), cut };
}

function annotateListing(listing: readonly string[], unit: WorkUnit, nextLine = 0): ProgramLine[] {
  const requests = unit.filter(({ message }) => message);
  // In a loop, the results below the current line belong to the previous iteration.
  const { line = 0, lastLine = line } = requests.findLast(({ code }) => code?.line)?.code ?? {};
  // A blank line separates the routines of a listing, and a unit of work does not skip those above its own.
  const firstLine = requests.find(({ code }) => code?.line)?.code?.line ?? 0;
  const routineStart = listing.slice(0, firstLine).findLastIndex((text) => text.trim() === '');
  const lines = listing.map((text, index) => {
    const number = index + 1;
    const action = number <= lastLine ? requests.findLast((request) => coversLine(request, number)) : undefined;
    const isSkipped =
      !action && index > routineStart && number < Math.max(line, nextLine) && nestedStatement.test(text);
    return { text, number, action, isSkipped };
  });
  const last = requests.at(-1);
  // The panel's title already shows a successful fetch.
  const isDelivery = last?.message?.operation === 'fetch' && last.message.client === 'ok';
  return last && !last.code?.line && !isDelivery ? [...lines, ...listStatements([last])] : lines;
}
