// Explains a grade without a verdict: which limit ended the check, and at which line of the code.

import { limits } from '../../common/base/limits.ts';
import { declaredName, findInstanceSpec } from '../../common/model/instance-name.ts';
import { parseSessionName } from '../../common/model/session-name.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { Exploration } from '../../explore/exploration.ts';
import type { Edge, State } from '../../explore/search/state-graph.ts';
import { type DatabaseServer, EngineBroken, LimitExceeded, UnsupportedError } from '../../servers/postgres/database.ts';
import { type ErrorSite, findSite } from '../../servers/postgres/error-site.ts';
import { splitStatements } from '../../servers/postgres/sql/split.ts';
import type { Run } from '../../simulator/engine/run.ts';
import { SetupStopped } from '../../simulator/engine/scenario-failed.ts';
import { StepRefused } from '../../simulator/engine/step-runner.ts';
import { findStatement } from '../../simulator/programs/inline/code.ts';
import { listProcessInstructions } from '../../simulator/programs/inline/programs.ts';
import { localText } from '../../simulator/report/picture/local-text.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import { stopText } from '../../simulator/stored/problems/stop.ts';
import type { RunStopped } from '../../simulator/trace/end-event.ts';
import { eventsOf } from '../../simulator/trace/steps.ts';
import { lineAt } from './code-errors.ts';
import { joinSentences } from './texts.ts';
import { undecidedTexts as texts } from './undecided-texts.ts';

export interface Undecided {
  readonly kind: 'undecided';
  readonly why: LocalText;
  /** The line that `why` names, if any. `line` is 1-based within the part. */
  readonly lines: readonly { readonly part: string; readonly line: number }[];
  /** Whether time, memory or the user ended the check, rather than counted work. */
  readonly isInterrupted?: boolean;
}

/** A line of a process's code or of a database's schema. */
export interface Place {
  readonly kind: 'code' | 'schema';
  readonly of: string;
  readonly line: number;
  /** Whether the line only ran most often, so that it need not be the cause. */
  readonly isBusiest?: boolean;
}

/** An operation that ran, or that a search could run. */
interface CodeOperation {
  readonly actor: string;
  readonly codeLine?: number | null | undefined;
}

export function undecided(limit: LocalText, place?: Place): Undecided {
  if (!place) return { kind: 'undecided', why: limit, lines: [] };
  const { kind, of: owner, line, isBusiest } = place;
  const describePlace = isBusiest ? texts.busiest : texts.stoppedAt[kind];
  return {
    kind: 'undecided',
    why: joinSentences(limit, describePlace(line, owner)),
    lines: [{ part: `${kind}:${owner}`, line }],
  };
}

/** Why a run or a search ended early, and where if that is known. */
export interface Stop {
  readonly reason: Pick<RunStopped, 'why' | 'limit'> | UnsupportedError['reason'];
  readonly place: Place | undefined;
}

export function explainStop({ reason, place }: Stop, busiestLine?: Place): Undecided {
  if (typeof reason === 'string') return undecided(texts.refused(reason), place);
  const limit = texts.stopped(localText(({ wording }) => stopText(reason, wording)));
  const isInterrupted = ['statement-time', 'scenario-time', 'memory'].includes(reason.why);
  return { ...undecided(limit, place ?? busiestLine), isInterrupted };
}

/** Returns null if the run reached its end. */
export function findRunStop({ trace, stopSite }: Run, scenario: Scenario): Stop | null {
  const [reason] = eventsOf(trace, 'run-stopped');
  return reason ? { reason, place: locateSite(stopSite, scenario) } : null;
}

/** Returns null for an error that is neither a limit, unsupported SQL nor a crash of PostgreSQL. */
export function findErrorStop(error: unknown, scenario: Scenario): Stop | null {
  if (error instanceof SetupStopped) return findErrorStop(error.reason, scenario);
  if (!(error instanceof Error)) return null;
  const place = locateSite(findSite(error), scenario);
  if (error instanceof StepRefused) return { reason: error.unsupported.reason, place };
  if (error instanceof UnsupportedError) return { reason: error.reason, place };
  if (error instanceof LimitExceeded) return { reason: { why: error.limit, limit: error.value }, place };
  return error instanceof EngineBroken ? { reason: { why: 'broken', limit: null }, place } : null;
}

/** A schema runs as one script, so this runs ever longer parts of it to find the statement that stops PostgreSQL. */
export async function locateInSchema(
  { subject }: SetupStopped,
  { databases }: Scenario,
  server: DatabaseServer,
): Promise<Place | undefined> {
  const database = databases.find(({ name }) => subject === `databases: ${name}`);
  if (database?.schema.kind !== 'custom') return undefined;
  const { sql } = database.schema;
  for (const { start, end } of splitStatements(sql)) {
    await server.reset();
    const error = await server
      .createDatabase(database.name, sql.slice(0, end), databases.length === 1)
      .catch((thrown: unknown) => thrown);
    if (error instanceof LimitExceeded || error instanceof EngineBroken)
      return { kind: 'schema', of: database.name, line: lineAt(sql, start) };
  }
  return undefined;
}

/** Explains a search that found no counterexample. Returns null if it is complete, and every schedule passes. */
export function explainSearch(search: Exploration, states: readonly State[], scenario: Scenario): Undecided | null {
  const findLine = (isRelevant?: (edge: Edge) => boolean) => findBusiestLine(listMoves(states, isRelevant), scenario);
  const [unsupported] = search.refused.keys();
  if (unsupported) {
    const place = findLine(({ pruned, to }) => pruned && !to);
    return undecided(
      texts.refused(UnsupportedError.fromKey(unsupported).reason),
      place && { ...place, isBusiest: false },
    );
  }
  const [invariant] = search.ends.flatMap(({ violated }) => violated);
  if (invariant) return undecided(texts.unconfirmed(invariant), findLine());
  if (search.complete) return null;
  if (search.endless > 0)
    return undecided(texts.endless(limits.explore.moves), findLine(({ pruned }) => pruned) ?? findLine());
  const limit = search.hitStateLimit ? texts.states(limits.explore.states) : texts.schedules(limits.grading.schedules);
  return undecided(limit, findLine());
}

export function* listMoves(states: readonly State[], isRelevant = (_: Edge) => true): Generator<CodeOperation> {
  for (const { edges } of states) for (const edge of edges ?? []) if (isRelevant(edge)) yield edge.move;
}

/** Prefers the code that the student can change. */
export function findBusiestLine(operations: Iterable<CodeOperation>, scenario: Scenario): Place | undefined {
  const counts = new Map<string, { readonly place: Place; count: number }>();
  for (const { actor, codeLine: line } of operations) {
    const spec = findInstanceSpec(actor, scenario.processes);
    if (!spec || !line || spec.module) continue;
    const key = `${declaredName(spec)} ${line}`;
    const entry = counts.get(key) ?? {
      place: { kind: 'code', of: declaredName(spec), line, isBusiest: true },
      count: 0,
    };
    entry.count++;
    counts.set(key, entry);
  }
  const places = [...counts.values()].sort((one, other) => other.count - one.count).map(({ place }) => place);
  const isEditable = (place: Place) =>
    scenario.challenge?.parts.some(({ id, solution }) => id === `code:${place.of}` && solution !== null);
  return places.find(isEditable) ?? places[0];
}

/** Matches the casts that `applyCasts` adds. */
const castParameter = /\((\$\d+)::[^()]+\)/g;

function locateSite(site: ErrorSite | undefined, { processes }: Scenario): Place | undefined {
  const spec = site && findInstanceSpec(parseSessionName(site.session).actor, processes);
  if (!spec) return undefined;
  const main = listProcessInstructions(spec);
  const findLine = (text: string) =>
    (
      findStatement({ main, errorSections: [] }, text.replace(castParameter, '$1')) ??
      main.find(({ kind }) => kind === text.toLowerCase())
    )?.line;
  const line = 'line' in site ? site.line : findLine(site.text);
  return line ? { kind: 'code', of: declaredName(spec), line } : undefined;
}
