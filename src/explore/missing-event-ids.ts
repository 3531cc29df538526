// An invariant that finds no event ids would report every event as lost, or would check nothing.

import { defaultEventIdPath, locateEventId } from '../common/model/event-id.ts';
import { sourceEventOf } from '../common/model/sql.ts';
import type { DatabaseServer } from '../servers/postgres/database.ts';
import { type Run, runBranch } from '../simulator/engine/run.ts';
import { StepRefused } from '../simulator/engine/step-runner.ts';
import { findMissingIds, listTopicContents, type MissingIds } from '../simulator/invariants/missing-ids.ts';
import { invariantTraits } from '../simulator/invariants/registry.ts';
import { withExternalHandlers } from '../simulator/scenario/external-handlers.ts';
import type { BaseScenario } from '../simulator/scenario/generate/scenario-yaml.ts';
import { eventsOf } from '../simulator/trace/steps.ts';
import { selectedBranch } from './free-run/setup.ts';
import { createTimeCheck, RunOverdue } from './search/search-limits.ts';
import { untilAborted, type WrittenOptions, withoutExcludedFaults } from './written-steps.ts';

/**
 * Runs the steps without their faults, and returns the topics in which an invariant then finds no event id. An id that
 * goes missing only after a fault is a bug of the code, and is left to the search.
 */
export async function findMissingEventIds(
  base: BaseScenario,
  server: DatabaseServer,
  { programs, signal, isOverdue }: WrittenOptions,
): Promise<MissingIds[]> {
  const written = selectedBranch({ ...base, variant: null });
  const branch = { ...written, invariants: [...new Set([...written.invariants, 'drained' as const])] };
  try {
    const run = await runBranch(withExternalHandlers(base.scenario, programs), branch, server, {
      variant: base.variant ?? undefined,
      chooseSteps: (world) => untilAborted(withoutExcludedFaults(world, { maxFaults: 0 }), signal),
      onEvent: createTimeCheck(isOverdue),
    });
    return signal.aborted ? [] : listMissing(run);
  } catch (error) {
    if (error instanceof StepRefused || error instanceof RunOverdue) return [];
    throw error;
  }
}

/** Whether the written steps leave the question open. If not, no further run is needed. */
export function mayLackEventIds({ world, invariants }: Run): boolean {
  const topics = listTopicContents(world).filter(({ records }) => records.length > 0);
  const needsIds = invariants.some(({ name }) => invariantTraits(name)?.needsEventIds);
  return needsIds && (topics.length === 0 || topics.some(({ hasIds }) => !hasIds));
}

function listMissing({ world, branch, trace, invariants }: Run): MissingIds[] {
  // One that holds has found something else to check, such as external calls.
  const invariant = invariants.find(
    ({ name, applies, verdict }) => applies && verdict !== 'holds' && invariantTraits(name)?.needsEventIds,
  );
  if (!invariant) return [];
  const sourceIds = new Set(
    eventsOf(trace, 'rows-committed').flatMap(({ database, changes }) =>
      changes.flatMap(
        ({ table, before, after }) => sourceEventOf(world.table(database, table).info, after ?? before) ?? [],
      ),
    ),
  );
  const topics = listTopicContents(world);
  const expected = findMissingIds(topics, branch);
  return topics.flatMap(({ name: topic, eventId, hasIds, records }) => {
    const located = hasIds ? undefined : records.map((record) => locateEventId(record, sourceIds)).find(Boolean);
    const missing = expected.find((candidate) => candidate.topic === topic);
    if (!missing && !(located && invariant.verdict === 'violated')) return [];
    const place = eventId?.[0] ?? defaultEventIdPath;
    return { topic, place, invariant: invariant.name, guess: located ?? missing?.guess ?? null };
  });
}
