// Maps the operations and crashes of a finished run to lines of code.

import { effectOnRequest, isCrash } from '../../../common/model/fault.ts';
import { IMPLICIT_COMMIT } from '../../../common/model/names.ts';
import { recordName } from '../../../common/model/record.ts';
import { type Code, type Instruction, lastLineOf, listInstructions } from '../../programs/inline/code.ts';
import type { CodePosition } from '../../trace/code-position.ts';
import type { OperationDone, ProcessChanged, RecordRef, TraceEvent } from '../../trace/event.ts';
import type { WorldState } from '../../trace/world-state.ts';
import type { Listing } from './find-listings.ts';
import { type ReplayedIteration, replayListing } from './replay-listing.ts';
import { parseRoutines } from './routines.ts';
import { listCountedOperations, listReceivedRecords, type Segment, splitIntoSegments } from './segments.ts';

export interface CodeTrace {
  readonly listings: ReadonlyMap<string, Listing>;
  /** By the id of an operation, or by the event of a crash between operations. */
  readonly positions: ReadonlyMap<number | ProcessChanged, CodePosition>;
}

export function findCodePosition(code: CodeTrace | undefined, event: TraceEvent): CodePosition | undefined {
  if (event.kind === 'operation') return code?.positions.get(event.id);
  return event.kind === 'process' ? code?.positions.get(event) : undefined;
}

export async function traceCode(
  listings: CodeTrace['listings'],
  trace: readonly TraceEvent[],
  world: WorldState,
): Promise<CodeTrace> {
  const positions = new Map<number | ProcessChanged, CodePosition>();
  const tracers = new Map<string, ParticipantTracer>();
  for (const segment of splitIntoSegments(trace)) {
    const tracer = tracers.get(segment.actor) ?? new ParticipantTracer(listings.get(segment.actor), positions, world);
    tracers.set(segment.actor, tracer);
    await tracer.add(segment);
  }
  return { listings, positions };
}

class ParticipantTracer {
  readonly listing: Listing | undefined;
  readonly positions: Map<number | ProcessChanged, CodePosition>;
  readonly world: WorldState;
  readonly #routines: readonly Code[];
  /** By record: the operations of an iteration that a script left at an error, to handle it after a later fetch. */
  readonly #postponedIterations = new Map<string, readonly OperationDone[]>();
  #lastUnit = 0;

  constructor(listing: Listing | undefined, positions: Map<number | ProcessChanged, CodePosition>, world: WorldState) {
    this.listing = listing;
    this.positions = positions;
    this.world = world;
    this.#routines = listing ? parseRoutines(listing) : [];
  }

  async add(segment: Segment): Promise<void> {
    const iterations = await this.#findIterations(segment);
    const counted = listCountedOperations(segment);
    const firstUnit = this.#lastUnit + 1;
    const lines = (iterations ?? []).flatMap(({ instructions }, index) =>
      instructions.map((instruction) => ({ instruction, unit: firstUnit + index })),
    );
    const lineByOperation = new Map(counted.map((operation, index) => [operation, lines[index]]));
    const isListed = iterations !== null;
    let position: CodePosition = { unit: firstUnit, isListed };
    for (const operation of segment.operations) {
      const { instruction = null, unit = position.unit } = lineByOperation.get(operation) ?? {};
      if (operation.name !== IMPLICIT_COMMIT)
        position = { unit, isListed, ...(instruction && locate(instruction, operation)) };
      this.positions.set(operation.id, position);
    }
    this.#lastUnit = position.unit;
    if (segment.end) this.#postponedIterations.clear();
    if (segment.end?.state !== 'crashed' || isCrash(segment.operations.at(-1)?.fault?.kind)) return;
    // A crash after an error belongs to the line that failed, not to its error handler.
    const next = counted.at(-1)?.error ? null : iterations?.at(-1)?.next;
    const crashedBefore = next?.line ?? (position.lastLine && position.lastLine + 1);
    this.positions.set(segment.end, { unit: position.unit, isListed, ...(crashedBefore && { crashedBefore }) });
  }

  /** Null if the segment departs from the listing, or if there is none. */
  async #findIterations(segment: Segment): Promise<ReplayedIteration[] | null> {
    const [code] = this.#routines;
    if (!code) return null;
    const operations = listCountedOperations(segment);
    if (this.listing?.source === 'inline') {
      const instructions = listInstructions(code);
      const findAt = (codeLine?: number | null) => instructions.find(({ line }) => line === codeLine) ?? null;
      const sentBy = operations.map(({ codeLine }) => findAt(codeLine));
      return [{ instructions: sentBy, next: findAt(segment.end?.codeLine), endsInError: false }];
    }
    const records = this.listing?.role === 'handler' ? listReceivedRecords(segment) : null;
    const iterations = records
      ? await this.#replayRecords(code, records, operations)
      : await this.#replayRequests(operations);
    if (!iterations || countOperations(iterations) < operations.length) return null;
    if (!segment.isFinished || !iterations.at(-1)?.next) return iterations;
    const [record] = records ?? [];
    if (!record || records?.length !== 1 || operations.at(-1)?.client !== 'error') return null;
    this.#postponedIterations.set(recordName(record), operations);
    return iterations;
  }

  /** Each request runs the routine that accounts for the most operations. */
  async #replayRequests(operations: readonly OperationDone[]): Promise<ReplayedIteration[] | null> {
    const iterations: ReplayedIteration[] = [];
    for (let used = 0; used < operations.length;) {
      let best: ReplayedIteration | null = null;
      for (const routine of this.#routines) {
        const iteration = await replayListing(routine, undefined, operations, used, this.world);
        if (iteration && iteration.instructions.length > (best?.instructions.length ?? 0)) best = iteration;
      }
      if (!best) return null;
      iterations.push(best);
      used += best.instructions.length;
    }
    return iterations;
  }

  async #replayRecords(
    code: Code,
    records: readonly RecordRef[],
    operations: readonly OperationDone[],
  ): Promise<ReplayedIteration[] | null> {
    const iterations: ReplayedIteration[] = [];
    let used = 0;
    for (const [index, record] of records.entries()) {
      const hasSuccessor = records.findLastIndex(({ partition }) => partition === record.partition) > index;
      let iteration = await this.#replayRecord(code, record, hasSuccessor, operations, used);
      if (!iteration) return null;
      while (iteration) {
        iterations.push(iteration);
        used += iteration.instructions.length;
        if (iteration.next) return iterations;
        // A script can retry a failed record without fetching it again.
        const mayRetry: boolean =
          iteration.endsInError && iteration.instructions.length > 0 && used < operations.length;
        iteration = mayRetry ? await this.#replayRecord(code, record, hasSuccessor, operations, used) : null;
      }
    }
    return iterations;
  }

  async #replayRecord(
    code: Code,
    reference: RecordRef,
    hasSuccessor: boolean,
    operations: readonly OperationDone[],
    start: number,
  ): Promise<ReplayedIteration | null> {
    const stored = this.world.stored(reference);
    if (!stored) return null;
    const delivery = { record: { ...stored.record, logStart: 0 }, eventId: stored.event, hasSuccessor };
    const earlier = this.#postponedIterations.get(recordName(reference));
    this.#postponedIterations.delete(recordName(reference));
    if (!earlier) return replayListing(code, delivery, operations, start, this.world);
    const iteration = await replayListing(code, delivery, [...earlier, ...operations.slice(start)], 0, this.world);
    return iteration && { ...iteration, instructions: iteration.instructions.slice(earlier.length) };
  }
}

function countOperations(iterations: readonly ReplayedIteration[]): number {
  return iterations.reduce((sum, { instructions }) => sum + instructions.length, 0);
}

function locate(instruction: Instruction, { fault }: OperationDone): Omit<CodePosition, 'unit' | 'isListed'> {
  const lines = { line: instruction.line, lastLine: lastLineOf(instruction) };
  if (!isCrash(fault?.kind)) return lines;
  return { ...lines, crashedBefore: effectOnRequest(fault.kind) === 'unsent' ? lines.line : lines.lastLine + 1 };
}
