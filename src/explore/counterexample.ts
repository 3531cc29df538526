import { assert, present } from '../base/assert.js';
import { StepRefused } from '../engine/player.js';
import { type Run, runBranch } from '../engine/run.js';
import type { EvidenceCode } from '../invariants/check.js';
import type { Outcome } from '../model/names.js';
import type { DatabaseServer } from '../postgres/ports.js';
import { loadScenario } from '../scenario/load.js';
import type { Scenario } from '../scenario/scenario.js';
import { type FreeWorld, scenarioText } from '../scenario/scenario-text.js';
import type { Schedule, ScheduledStep } from '../scenario/schedule.js';
import type { WorldState } from '../trace/world-state.js';
import { type Description, describeRun } from './description.js';
import { RememberedServers } from './remembered-servers.js';
import { runsWrongVariant, type Stage } from './stage.js';

/** A scenario that shows how a program breaks, played as any other. */
export interface Counterexample {
  readonly schedule: Schedule;
  readonly violated: readonly string[];
  readonly faults: number;
  readonly text: string;
  readonly scenario: Scenario;
  readonly run: Run;
}

/** What has to stay as it is while a schedule gets shorter: one invariant, violated for one reason. */
export interface Violation {
  readonly invariant: string;
  readonly reason: EvidenceCode | undefined;
}

/** Gives each scenario the PostgreSQL that it is played on. */
type ServerFor = (scenario: Scenario) => DatabaseServer;

/**
 * Whether a schedule violates something because of the program: the usual variants, in the place of those that are wrong on
 * purpose, do not violate it. Without that a half of the author's story would do, or a world in which nobody works.
 */
async function isOfProgram(
  world: FreeWorld,
  schedule: Schedule,
  { invariant }: Violation,
  serverFor: ServerFor,
): Promise<boolean> {
  const mended = await play(textOf({ ...world, mended: true }, schedule, {}), serverFor);
  if (!mended || mended === 'refused') return false;
  return !mended.run.invariants.some(({ name, verdict }) => name === invariant && verdict === 'violated');
}

/** Definitions that a schedule may do without, in the order in which that is tried. */
const definitions = ['processes', 'actors', 'events'] as const;

/**
 * Takes everything out of a schedule without which `violation` still comes about, until nothing is left that could go. Each
 * try is a scenario that is played; as all are much alike, PostgreSQL answers most of them only once. What is left has been
 * played on `server` like any other scenario. Null where the schedule shows nothing of the program.
 */
export async function shortened(
  stage: Stage,
  steps: readonly ScheduledStep[],
  violation: Violation,
  server: DatabaseServer,
  signal?: AbortSignal,
): Promise<Counterexample | null> {
  const { world } = stage;
  const hasWrongVariant = runsWrongVariant(stage);
  const remembered = new RememberedServers(server);
  const serverFor: ServerFor = (scenario) => remembered.of(scenario);
  let schedule: Schedule = { steps, without: {} };
  const tried = new Set<string>();
  const shows = async (smaller: Schedule) => {
    const text = textOf(world, smaller, {});
    // What was never defined cannot be left out.
    if (tried.has(text)) return false;
    tried.add(text);
    if (!isStill(violation, await play(text, serverFor))) return false;
    return !hasWrongVariant || isOfProgram(world, smaller, violation, serverFor);
  };
  const first = await play(textOf(world, schedule, {}), serverFor);
  if (first === 'refused') return null;
  assert(isStill(violation, first), `PostgreSQL does not bear out that ${violation.invariant} is violated`);
  if (!(await shows(schedule))) return null;
  for (let next: Schedule | null = schedule; next; ) {
    schedule = next;
    next = null;
    for (const smaller of smallerOnes(schedule, stage.scenario, hasWrongVariant)) {
      if (signal?.aborted) break;
      if (!(await shows(smaller))) continue;
      next = smaller;
      break;
    }
  }
  const found = await toScenario(world, schedule, server);
  assert(found, `a counterexample of ${world.scenario.id} does not repeat itself`);
  return found;
}

/**
 * Everything with one thing less: some steps in a row, a chosen partition, the end of a turn, a fault, a definition. Of a story
 * without a wrong program `inPart` leaves all that the author has told.
 */
function* smallerOnes({ steps, without }: Schedule, scenario: Scenario, inPart: boolean): Generator<Schedule> {
  for (let count = steps.length - 1; count > 0; count--) {
    for (let from = 0; from + count <= steps.length; from++) {
      const gone = steps.slice(from, from + count);
      if (inPart || gone.every((step) => !('step' in step))) yield { steps: steps.toSpliced(from, count), without };
    }
  }
  for (const [index, step] of steps.entries()) {
    const { firstPartition, ...inTurn } = step;
    if (firstPartition !== undefined) yield { steps: steps.with(index, inTurn), without };
    if (!('run' in step)) continue;
    for (const fault of step.faults ?? []) {
      const faults = step.faults?.filter((each) => each !== fault) ?? [];
      yield { steps: steps.with(index, { ...step, faults }), without };
    }
    const { until, ...rest } = step;
    if (until) yield { steps: steps.with(index, rest), without };
  }
  for (const kind of inPart ? definitions : []) {
    const gone = without[kind] ?? [];
    for (const { name } of scenario[kind]) {
      if (!gone.includes(name)) yield { steps, without: { ...without, [kind]: [...gone, name] } };
    }
  }
}

interface Played {
  readonly scenario: Scenario;
  readonly run: Run;
}

/**
 * Null where there is no such scenario: something in it needs what has been left out. `refused` where the embedded PostgreSQL
 * cannot give it.
 */
async function play(text: string, serverFor: ServerFor): Promise<Played | 'refused' | null> {
  const loaded = loadScenario(text);
  if (loaded.kind !== 'scenario') return null;
  const { scenario } = loaded;
  try {
    return { scenario, run: await runBranch(scenario, present(scenario.branches[0], 'branch'), serverFor(scenario)) };
  } catch (error) {
    if (error instanceof StepRefused) return 'refused';
    throw error;
  }
}

/** The same of what has been played before. */
async function playAgain(text: string, server: DatabaseServer): Promise<Played> {
  const played = await play(text, () => server);
  assert(played !== null && played !== 'refused', 'a counterexample cannot be played again');
  return played;
}

/** A run in which a step was not taken, or a fault never fired, is another one than was meant. */
function isStill({ invariant, reason }: Violation, played: Played | 'refused' | null): boolean {
  if (!played || played === 'refused') return false;
  const { run } = played;
  if (run.trace.some(({ kind }) => kind === 'step-skipped' || kind === 'fault-unfired')) return false;
  const found = run.invariants.find(({ name }) => name === invariant);
  return found?.verdict === 'violated' && found.evidence[0]?.code === reason;
}

/**
 * The scenario of a schedule with everything that comes of it filled in. Null where it does not pass as it is: a step was not
 * taken, or a fault never fired.
 */
export async function toScenario(
  world: FreeWorld,
  schedule: Schedule,
  server: DatabaseServer,
): Promise<Counterexample | null> {
  const first = await playAgain(textOf(world, schedule, {}), server);
  // What this schedule does not put to the test would leave it inconclusive.
  const idle = first.run.invariants.filter(({ verdict, needed }) => verdict === 'not-exercised' && needed);
  const without = { ...schedule.without, invariants: idle.map(({ name }) => name) };
  const steps = schedule.steps.map((step, index) => {
    const outcome = 'run' in step ? outcomeOf(first.run, index + 1) : null;
    const errors = 'step' in step || 'yaml' in step ? errorsOf(first.run, index + 1) : null;
    return { ...step, ...(outcome ? { outcome } : {}), ...(errors ? { errors } : {}) };
  });
  const violated = first.run.invariants.filter(({ verdict }) => verdict === 'violated').map(({ name }) => name);
  const end = { ...endOf(first.run.world), violates: violated };
  const text = textOf(world, { steps, without }, end, describeRun(world, first.scenario, first.run));
  const second = await playAgain(text, server);
  if (second.run.verdict !== 'as-announced') return null;
  const faults = steps.reduce((sum, step) => sum + ('run' in step ? (step.faults?.length ?? 0) : 0), 0);
  return { schedule: { steps, without }, violated, faults, text, ...second };
}

/** What was concluded last within a step, by its number. */
function outcomeOf({ trace }: Run, step: number): Outcome | null {
  const from = trace.findIndex((event) => event.kind === 'step-began' && event.step === step);
  const to = trace.findIndex((event) => event.kind === 'step-ended' && event.step === step);
  const last = trace.slice(from, to).findLast(({ kind }) => kind === 'concluded');
  return last?.kind === 'concluded' ? last.outcome : null;
}

/** What an actor got instead of what it asked for, where it did: an error for each operation, `-` for none. */
function errorsOf({ trace }: Run, step: number): readonly string[] | null {
  let number = 0;
  for (const event of trace) {
    if (event.kind === 'step-began') number = event.step;
    if (event.kind === 'expectation' && number === step && event.subject === 'error' && !event.met) return event.found;
  }
  return null;
}

/** What the stores hold, as a scenario writes it. */
function endOf(world: WorldState): Readonly<Record<string, unknown>> {
  const tables = [...world.databases].flatMap(([database, all]) =>
    [...all].map(
      ([table, stored]) => [`${database}.${table}`, [...stored.rows()].map(({ values }) => values)] as const,
    ),
  );
  const logs = [...world.partitions].map(([topic, all]) => {
    return [topic, Object.fromEntries(all.map(({ records }, number) => [number, records.map(({ event }) => event)]))];
  });
  const offsets = [...world.groups.values()].flatMap(({ name, topic }) => {
    const committed = (world.partitions.get(topic) ?? []).flatMap(({ partition }) => {
      const offset = world.committed(name, topic, partition);
      return offset === null ? [] : [[partition, offset] as const];
    });
    return committed.length === 0 ? [] : [[name, { [topic]: Object.fromEntries(committed) }] as const];
  });
  return {
    tables: Object.fromEntries(tables),
    offsets: Object.fromEntries(offsets),
    log: Object.fromEntries(logs),
    ledger: world.ledger.map(({ effect, event }) => [effect, event]),
  };
}

/** The scenario that a schedule makes; `end` is what must be so when it is over. A file to save has a `description`. */
export function textOf(
  world: FreeWorld,
  { steps, without }: Schedule,
  end: Readonly<Record<string, unknown>>,
  description?: Description,
): string {
  const { scenario, variant } = world;
  const who = variant ?? scenario.id;
  const violated = Array.isArray(end.violates) ? end.violates.join(', ') : '';
  const what = violated || '-';
  const story = { steps, without, end, ...description, withoutComments: description !== undefined };
  if (world.asWritten) {
    return scenarioText(world, {
      id: `${scenario.id.slice(0, 56)}-by-hand`,
      title: { en: `${scenario.id}, played by hand`, ru: `${scenario.id}, сыграно вручную` },
      teaches: { en: `Violated: ${what}.`, ru: `Нарушено: ${what}.` },
      ...story,
    });
  }
  return scenarioText(world, {
    id: `${scenario.id}-${variant ?? 'broken'}`.slice(0, 64),
    title: { en: `How ${who} breaks`, ru: `Как ломается ${who}` },
    teaches: { en: `This schedule violates ${what}.`, ru: `Это расписание нарушает ${what}.` },
    ...story,
  });
}
