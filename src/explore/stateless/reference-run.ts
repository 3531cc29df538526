// An external handler passes a schedule if it violates no invariant that the correct built-in variant satisfies in that
// schedule. The two send different statements, so their moves are matched by transaction stage.

import { limits } from '../../common/base/limits.ts';
import { REBALANCE, SHUTDOWN, withoutExecution } from '../../common/model/fault.ts';
import { IMPLICIT_COMMIT, isSqlOperation } from '../../common/model/names.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import { listExternalHandlers, withBuiltInHandlers } from '../../simulator/scenario/external-handlers.ts';
import { type FreeRun, StepNotReady } from '../free-run/free-run.ts';
import { clockName, isOptional, type Move, type MoveAction, moveText } from '../free-run/move.ts';
import { type RunSetup, startRun } from '../free-run/setup.ts';
import { noFaultsUsed } from '../search/bound.ts';
import type { EnabledMoves } from '../search/enabled-moves.ts';
import { finishAndCheck } from '../search/end-check.ts';

/**
 * Returns the invariants that `moves` violate if correct built-in variants replace the external handlers. Other
 * processes keep their variants.
 * @throws UnsupportedError
 */
export async function violatedByReference(
  setup: RunSetup,
  moves: readonly Move[],
  enabled: EnabledMoves,
  server: DatabaseServer,
): Promise<readonly string[]> {
  const programs = listExternalHandlers(setup.scenario);
  const run = await startRun({ ...setup, scenario: withBuiltInHandlers(setup.scenario) }, server);
  const reference = new ReferenceRun(run, enabled);
  try {
    for (const [index, move] of moves.entries()) {
      const next = moves.slice(index + 1).find(({ actor }) => actor === move.actor);
      if (move.action === 'stand-by') await reference.takeIfEnabled(move);
      else if (isOptional(move)) await reference.takeWhenQuiescent(move);
      else if (programs.has(move.actor)) await reference.follow(move, next);
      else await reference.takeIfEnabled(move);
    }
    await reference.takeWhile((move) => !isOptional(move));
    const { violated, unavoidable } = await finishAndCheck(run);
    return [...violated, ...unavoidable];
  } catch (error) {
    if (error instanceof StepNotReady) return [];
    throw error;
  } finally {
    await run.world.close();
  }
}

class ReferenceRun {
  readonly run: FreeRun;
  readonly enabled: EnabledMoves;
  /** The processes whose external handler has an open transaction. */
  readonly #inTransaction = new Set<string>();

  constructor(run: FreeRun, enabled: EnabledMoves) {
    this.run = run;
    this.enabled = enabled;
  }

  /** Makes the built-in variant mirror an external handler's move. `next` is the same process's following move. */
  async follow(move: Move, next: Move | undefined): Promise<void> {
    const { actor, action } = move;
    if (action === 'fetch') await this.#advanceWhile(actor, (next) => next !== 'fetch');
    if (action !== IMPLICIT_COMMIT) {
      if (isInHandler(action)) await this.#followStatement(move);
      else await this.takeIfEnabled(move);
    }
    if (next && (isInHandler(next.action) || next.action === 'arrival')) return;
    this.#inTransaction.delete(actor);
    await this.#advanceWhile(actor, isInHandler);
  }

  async #followStatement({ actor, action, fault }: Move): Promise<void> {
    const isAutocommit = stageOf(action) === stages.write && !this.#inTransaction.has(actor);
    let stage: ReturnType<typeof stageOf> | null;
    if (action === 'sql') stage = null;
    else if (isAutocommit) stage = stages.end;
    else stage = stageOf(action);
    if (stage === stages.begin) this.#inTransaction.add(actor);
    if (stage === stages.end) this.#inTransaction.delete(actor);
    if (stage !== null) await this.#advanceWhile(actor, (next) => isInHandler(next) && stageOf(next) < stage);
    const { next } = this.run.statusOf(actor);
    if (next === null) return;
    if (isInHandler(next) && stageOf(next) === stage) await this.takeIfEnabled({ actor, action: next, fault });
    // A fault in a statement that only the external handler sends hits the next operation, which must not be executed.
    else if (fault && fault !== SHUTDOWN && fault !== REBALANCE)
      await this.takeIfEnabled({ actor, action: next, fault: withoutExecution(fault) });
  }

  async takeIfEnabled(wanted: Move): Promise<void> {
    const move = this.#moves().find((candidate) => moveText(candidate) === moveText(wanted));
    if (move) await this.run.take(move);
  }

  async takeWhenQuiescent(wanted: Move): Promise<void> {
    await this.takeWhile((move) => move.actor !== clockName && !isOptional(move));
    if (wanted.action === 'late-advance') await this.run.take(wanted);
    else await this.takeIfEnabled(wanted);
  }

  /** Runs fault-free moves for as long as `accepts` matches one. */
  async takeWhile(accepts: (move: Move) => boolean): Promise<void> {
    for (let count = 0; count < limits.explore.moves; count++) {
      const move = this.#moves().find((candidate) => candidate.fault === null && accepts(candidate));
      if (!move) return;
      await this.run.take(move);
    }
  }

  #advanceWhile(process: string, accepts: (action: MoveAction) => boolean): Promise<void> {
    return this.takeWhile(
      (move) => move.actor === process && move.action !== 'arrival' && !isOptional(move) && accepts(move.action),
    );
  }

  #moves(): Move[] {
    return this.enabled.inRun(this.run, noFaultsUsed);
  }
}

const stages = { begin: 0, write: 1, end: 2 } as const;

function stageOf(action: MoveAction): number {
  if (action === 'begin') return stages.begin;
  return action === 'commit' || action === 'rollback' ? stages.end : stages.write;
}

/** Whether the action belongs to the handler rather than to the consumer loop around it. */
function isInHandler(action: MoveAction): boolean {
  if (action === 'restart' || action === 'arrival' || action === 'redeliver') return false;
  return action === 'effect' || isSqlOperation(action);
}
