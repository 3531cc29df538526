// Splits each participant's moments into units of work, and derives what its code panel shows at one moment.

import type { Moment, Picture } from '../../output/picture/picture.js';
import type { EventIndex } from './events.js';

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
}

export interface ProgramState {
  readonly lines: readonly ProgramLine[];
  readonly latest: Action | undefined;
  /** How many of the participant's units of work have handled the current event, including this one. */
  readonly attempt: number;
  /** `index` is the number of lines above the cut. A past cut belongs to the process before its restart. */
  readonly cut: { readonly index: number; readonly isPast: boolean; readonly event: string | undefined } | undefined;
}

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
  units: readonly WorkUnit[],
  listing: readonly string[] | undefined,
  at: number,
  isCrashed: boolean,
): ProgramState {
  const started = units.map((unit) => unit.filter((action) => action.at <= at)).filter((unit) => unit.length > 0);
  // A restarted process has not run any line yet.
  if (!isCrashed && started.at(-1)?.some(isCrash)) started.push([]);
  const unit = started.at(-1) ?? [];
  const latest = unit.at(-1);
  const event = latest?.event;
  const attempt = event ? started.filter((other) => other.some((action) => action.event === event)).length : 0;
  const isListed = unit.every(({ code }) => code?.isListed !== false);
  if (!listing || !isListed) {
    const lines = listStatements(unit);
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
  return { lines: annotateListing(listing, unit), latest, attempt, cut };
}

function annotateListing(listing: readonly string[], unit: WorkUnit): ProgramLine[] {
  const requests = unit.filter(({ message }) => message);
  // In a loop, the results below the current line belong to the previous iteration.
  const { line = 0, lastLine = line } = requests.findLast(({ code }) => code?.line)?.code ?? {};
  const lines = listing.map((text, index) => ({
    text,
    number: index + 1,
    action: index < lastLine ? requests.findLast((action) => coversLine(action, index + 1)) : undefined,
  }));
  const last = requests.at(-1);
  // The event in the panel's title already shows a successful fetch.
  const isDelivery = last?.message?.operation === 'fetch' && last.message.client === 'ok' && last.event;
  return last && !last.code?.line && !isDelivery ? [...lines, ...listStatements([last])] : lines;
}
