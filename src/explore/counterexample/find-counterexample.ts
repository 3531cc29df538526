import { limits } from '../../common/base/limits.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import { loadScenario } from '../../simulator/scenario/load.ts';
import type { Move } from '../free-run/move.ts';
import { type RunSetup, runsBuggyVariant, startRun } from '../free-run/setup.ts';
import type { CachingServer } from '../reply-cache/caching-server.ts';
import { postOrder, type State, violatedWithoutFaults } from '../search/state-graph.ts';
import { checkTies, listViolatedWithoutTies } from './clock-ties.ts';
import { type Counterexample, shrink, type ViolatingSteps } from './counterexample.ts';
import { groupByImpact } from './impact.ts';
import { sampleViolatingPaths } from './random-paths.ts';
import { ScheduleRecorder } from './schedule-recorder.ts';
import { scheduleToYaml } from './schedule-yaml.ts';
import { shortestPaths } from './shortest-paths.ts';

/**
 * Finds the shortest schedule that shows the clearest impact, shrinks it and confirms it on the uncached `server`. With
 * a buggy variant the schedule may stop before the actors finish their scripts; otherwise it must reach an end state.
 * `shrunk` keeps the results for a deeper pass of the same search, which usually finds the same schedule again.
 */
export async function findCounterexample(
  setup: RunSetup,
  root: State,
  states: readonly State[],
  cachingServer: CachingServer,
  server: DatabaseServer,
  signal: AbortSignal | undefined,
  shrunk: Map<string, Counterexample | null>,
): Promise<Counterexample | null> {
  const violatedAtEnds = states.flatMap(({ violated }) => violated ?? []);
  for (const targetInvariants of groupByImpact(setup, violatedAtEnds)) {
    for (const moves of candidatePaths(setup, root, states, targetInvariants, signal)) {
      const recorded = await recordViolation(setup, moves, targetInvariants, cachingServer);
      if (!recorded) continue;
      const key = JSON.stringify(recorded);
      if (!shrunk.has(key)) shrunk.set(key, await shrink(setup, recorded.steps, recorded.violation, server, signal));
      const counterexample = shrunk.get(key);
      if (counterexample) return counterexample;
    }
  }
  return null;
}

/** If `shortest` needs two statements with the same time, looks for a counterexample that does not. */
export async function avoidTies(
  shortest: Counterexample,
  { setup, root }: { readonly setup: RunSetup; readonly root: State },
  cachingServer: CachingServer,
  server: DatabaseServer,
  signal: AbortSignal | undefined,
): Promise<Counterexample> {
  const checked = await checkTies(shortest, server);
  if (!checked.needsTie) return checked;
  const states = postOrder(root);
  const targetInvariants = [...new Set(states.flatMap(({ violated }) => violated ?? []))];
  const tried = new Set<string>();
  // The graph ignores the order of statements that differ only in their time, so its shortest paths are not enough.
  for (const allowsFaults of [false, true]) {
    const count = limits.explore.tieFreeCandidates;
    for (const moves of await sampleViolatingPaths(root, states, { count, allowsFaults })) {
      if (signal?.aborted) return checked;
      if (tried.has(JSON.stringify(moves))) continue;
      tried.add(JSON.stringify(moves));
      cachingServer.release();
      const recorded = await recordViolation(setup, moves, targetInvariants, cachingServer);
      if (!recorded || !(await occursWithoutTies(setup, recorded, server))) continue;
      const example = await shrink(setup, recorded.steps, { ...recorded.violation, isTieFree: true }, server, signal);
      if (example) return { ...example, needsTie: false };
    }
  }
  cachingServer.release();
  return checked;
}

async function occursWithoutTies({ base }: RunSetup, { steps, violation }: ViolatingSteps, server: DatabaseServer) {
  const loaded = loadScenario(scheduleToYaml(base, { steps, without: {} }));
  const violated = loaded.kind === 'scenario' ? await listViolatedWithoutTies(loaded.scenario, server) : null;
  return violated?.includes(violation.invariant) ?? false;
}

/** Records the shortest schedule to a violating end state of an unfinished search. */
export async function recordFirstViolation(
  setup: RunSetup,
  root: State,
  cachingServer: CachingServer,
): Promise<ViolatingSteps | null> {
  const violatedAtEnds = postOrder(root).flatMap(({ violated }) => violated ?? []);
  const [targetInvariants = []] = groupByImpact(setup, violatedAtEnds);
  const [moves] = shortestPaths(root, ({ violated }) => targetInvariants.some((name) => violated?.includes(name)));
  return moves ? recordViolation(setup, moves, targetInvariants, cachingServer) : null;
}

/** If the moves violate one of `targetInvariants`, this also frees the server behind `cachingServer` to confirm that. */
async function recordViolation(
  setup: RunSetup,
  moves: readonly Move[],
  targetInvariants: readonly string[],
  cachingServer: CachingServer,
): Promise<ViolatingSteps | null> {
  const recorder = new ScheduleRecorder(await startRun(setup, cachingServer));
  for (const move of moves) await recorder.take(move);
  const { steps, verdicts } = await recorder.finish();
  // Stopping early can itself violate an invariant, so accept only violations that a complete schedule has too.
  const verdict = verdicts.find(({ name }) => targetInvariants.includes(name));
  if (!verdict) return null;
  cachingServer.release();
  return { steps, violation: { invariant: verdict.name, reason: verdict.evidence[0]?.code } };
}

/**
 * Yields candidate paths, shortest first. After an abort or too many attempts, yields one last path: to an end state
 * that is known to have a violation.
 */
function* candidatePaths(
  setup: RunSetup,
  root: State,
  states: readonly State[],
  targetInvariants: readonly string[],
  signal?: AbortSignal,
): Generator<readonly Move[]> {
  const reachableViolations = violatedWithoutFaults(states);
  const isEnd = (state: State) => targetInvariants.some((name) => state.violated?.includes(name));
  const leadsToEnd = (state: State) => targetInvariants.some((name) => reachableViolations.get(state)?.has(name));
  let tries = 0;
  for (const moves of shortestPaths(root, runsBuggyVariant(setup) ? leadsToEnd : isEnd)) {
    yield moves;
    tries++;
    if (!signal?.aborted && tries < limits.explore.counterexampleCandidates) continue;
    const [toEnd] = shortestPaths(root, isEnd);
    if (toEnd) yield toEnd;
    return;
  }
}
