// What a move reads and writes. Two moves are independent if neither writes what the other uses: both orders then give
// the same state and the same verdicts. A move that this file does not understand depends on every other move.

import { SHUTDOWN } from '../../common/model/fault.ts';
import { isSqlOperation } from '../../common/model/names.ts';
import { invariantTraits } from '../../simulator/invariants/registry.ts';
import type { TraceEvent } from '../../simulator/trace/event.ts';
import { hasTrait } from '../free-run/event-traits.ts';
import type { FreeRun } from '../free-run/free-run.ts';
import { clockName, isOptional, type Move } from '../free-run/move.ts';
import { hasNothingToFetch, type Position } from '../free-run/positions.ts';
import type { LocalState } from '../free-run/run-state.ts';

interface Resources {
  readonly reads: readonly string[];
  readonly writes: readonly string[];
  /** The resources that the move waits for. Another participant enables the move by writing one of them. */
  readonly waitsFor?: readonly string[];
}

export type Footprint = Resources | 'everything';

export function areDependent(one: Footprint, other: Footprint): boolean {
  if (one === 'everything' || other === 'everything') return true;
  return overwrites(one, other) || overwrites(other, one);
}

/** Whether `later` cannot go first, because `earlier` ends its lock wait or appends the only record that it can fetch. */
export function enables(earlier: Footprint, later: Footprint): boolean {
  if (earlier === 'everything' || later === 'everything') return false;
  return earlier.writes.some((name) => later.waitsFor?.includes(name));
}

function overwrites({ writes }: Resources, other: Resources): boolean {
  return writes.some((name) => other.writes.includes(name) || other.reads.includes(name));
}

const readFootprint = (...reads: string[]): Resources => ({ reads, writes: [] });
const writeFootprint = (...writes: string[]): Resources => ({ reads: [], writes });

/** Calls `take`, which must run `move`, and returns the move's footprint. */
export async function measureFootprint(run: FreeRun, move: Move, take: () => Promise<void>): Promise<Footprint> {
  const { world } = run;
  const { idCount, recorder } = world;
  const firstEventIndex = recorder.events.length;
  const statesBefore = run.participants.map(({ name }) => ({ name, stateBefore: run.localStateOf(name) }));
  const planned = footprintBefore(run, move);
  const waitsFor = awaitedResources(run, move);
  await take();
  const footprint = union([
    planned,
    ...recorder.events.slice(firstEventIndex).map((event) => eventFootprint(event, run)),
  ]);
  if (hasConcurrentModule(run)) return 'everything';
  if (footprint === 'everything' || world.idCount !== idCount || world.inFlight.size > 0) return 'everything';
  const isUnexplained = ({ name, stateBefore }: { name: string; stateBefore: LocalState }) => {
    const { next, changedBy } = run.localStateOf(name);
    // Almost any move wakes an idle participant, so it matters when the participant becomes idle.
    if (footprint.writes.includes(`participant ${name}`)) return changedBy === 'wake-up';
    return changedBy === 'anything' || next !== stateBefore.next;
  };
  return statesBefore.some(isUnexplained) ? 'everything' : { ...footprint, waitsFor };
}

/** Race detection assumes that the moves of one participant follow each other. */
function hasConcurrentModule({ moduleLoops }: FreeRun): boolean {
  return [...moduleLoops.values()].some((loop) => loop.choices.length > 1 || loop.awaitsTimer || loop.awaitsServer);
}

function awaitedResources(run: FreeRun, { actor }: Move): string[] {
  const { fetchPositions } = run.localStateOf(actor);
  const readyPositions = fetchPositions?.filter((position) => !hasNothingToFetch(position, run.shared.logEnds)) ?? [];
  const awaitedRecords = readyPositions.length === 1 ? readyPositions.map((position) => recordAt(position, run)) : [];
  return [`participant ${actor}`, ...awaitedRecords];
}

/**
 * Identifies the record that a fetch returns or waits for. Uses its ordinal in the log, because its offset is unknown
 * until it is appended.
 */
function recordAt({ log, offset }: Pick<Position, 'log' | 'offset'>, { world }: FreeRun): string {
  const logs = [...world.recorder.monitor.world.partitions.values()].flat();
  const partitionState = logs.find(({ topic, partition }) => `${topic}-${partition}` === log);
  return `record ${log} ${offset === null ? null : partitionState?.between(0, offset).length}`;
}

function union(parts: readonly Footprint[]): Footprint {
  if (!parts.every((part) => part !== 'everything')) return 'everything';
  return { reads: parts.flatMap(({ reads }) => reads), writes: parts.flatMap(({ writes }) => writes) };
}

/** The part of a footprint that the trace does not show. */
function footprintBefore(run: FreeRun, move: Move): Footprint {
  const { world } = run;
  const { actor, action } = move;
  // Any operation may read the clock.
  if (world.inFlight.size > 0 || actor === clockName || isOptional(move)) return 'everything';
  if (hasConcurrentModule(run)) return 'everything';
  const { databases, group, consumer } = world.participant(actor);
  const ownFootprint = writeFootprint(`participant ${actor}`);
  if (!world.processes.has(actor))
    return group || databases.size > 0 ? 'everything' : union([ownFootprint, writeFootprint('log')]);
  const positions = run.localStateOf(actor).fetchPositions ?? [];
  if (positions.some(({ offset }) => offset === null)) return 'everything';
  const looksUpStartOffset =
    action === 'restart' ||
    move.fault === SHUTDOWN ||
    positions.some(({ topic, partition }) => consumer?.client.position(partition, topic) === null);
  const startOffsetLookup = group?.reset === 'earliest' ? readFootprint('offsets') : readFootprint('offsets', 'log');
  // With several topics, which record is next also depends on the rotation between topics.
  if (group?.topics) return 'everything';
  // A fetch looks only at the next record of each partition.
  const records = positions.map((position) => readFootprint(recordAt(position, run)));
  return union([ownFootprint, ...records, ...(looksUpStartOffset ? [startOffsetLookup] : [])]);
}

function eventFootprint(event: TraceEvent, run: FreeRun): Footprint {
  if (event.kind === 'program-log' || event.kind === 'stray-rollback') return readFootprint();
  if (!hasTrait(event, 'has-footprint')) return 'everything';
  const { world } = run;
  // A database is one resource: triggers, foreign keys and functions hide which rows and locks a statement uses.
  const databasesOf = (name: string) =>
    [...world.participant(name).databases.values()].map((database) => `database ${database.name}`);
  const { invariants, dataInvariants } = world.options.branch;
  // These invariants compare the order of commits and outcomes with the order of records.
  const dependsOnLogOrder =
    dataInvariants.length > 0 || invariants.some((name) => invariantTraits(name)?.dependsOnLogOrder);
  const orderResources = dependsOnLogOrder ? ['log'] : [];
  switch (event.kind) {
    case 'operation': {
      const { name, actor, client } = event;
      const sender = `participant ${actor}`;
      // BEGIN takes neither a snapshot nor a lock.
      if (name === 'fetch' || name === 'commit-offset' || (name === 'begin' && client === 'ok'))
        return writeFootprint(sender);
      if (name === 'produce') return writeFootprint(sender, 'log');
      return isSqlOperation(name) ? writeFootprint(sender, ...databasesOf(actor)) : 'everything';
    }
    case 'rows-committed':
      return writeFootprint(`database ${event.database}`, ...orderResources);
    case 'concluded':
      return { reads: databasesOf(event.process), writes: ['outcomes', ...orderResources] };
    case 'offset-committed': {
      // A buggy variant may commit past a record that only another process has resolved.
      const isCorrect = world.processes.get(event.process ?? '')?.program.variant.correct;
      return { reads: isCorrect ? [] : ['outcomes'], writes: ['offsets'] };
    }
    case 'record-appended': {
      const { topic, partition, offset } = event.record;
      return writeFootprint('log', recordAt({ log: `${topic}-${partition}`, offset }, run));
    }
    case 'record-queued':
      return writeFootprint('log');
    case 'process':
      return writeFootprint(`participant ${event.name}`, ...(event.state === 'started' ? [] : databasesOf(event.name)));
    case 'position-moved':
      return writeFootprint(`participant ${event.process}`);
  }
}
