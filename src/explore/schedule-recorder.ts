import { present } from '../base/assert.js';
import type { Operation } from '../model/names.js';
import { allOperations } from '../programs/operations.js';
import type { Request } from '../programs/ports.js';
import type { ScheduledFault, ScheduledStep } from '../scenario/schedule.js';
import type { FreeRun } from './free-run.js';
import { faultOf, type Move } from './move.js';

/** Somebody's turn while it is being written down. */
interface Turn {
  readonly process: string;
  readonly unit: number;
  /** Whether the unit of work had begun in an earlier turn: its first operation is the one it paused before. */
  readonly goesOn: boolean;
  readonly request: Request | null;
  readonly operations: Operation[];
  readonly faults: ScheduledFault[];
  /** The operation that it is held before since its turn ended; null where its unit of work ended, undefined while it waits. */
  next: Operation | null | undefined;
  /** Whether it had to wait for an answer: it goes on by itself then, and its turn is over. */
  waited: boolean;
  readonly firstPartition?: number;
}

interface Delayed {
  readonly turn: Turn;
  readonly fault: ScheduledFault;
  readonly kind: 'delay' | 'late-reply';
}

/** Writes down the moves of a free run as the steps of a scenario that come to the same. */
export class ScheduleRecorder {
  readonly #steps: (ScheduledStep | Turn)[] = [];
  /** What has been delayed and is on its way, by its sender. */
  readonly #underWay = new Map<string, Delayed>();
  /** What has arrived since the last step: just before the next one. */
  #arrived: Delayed[] = [];
  readonly #begun = new Set<string>();

  constructor(readonly run: FreeRun) {}

  /** Lets somebody make a move, and takes note of it. */
  async take(move: Move): Promise<void> {
    const { run } = this;
    const { actor, deed } = move;
    const operation = allOperations.find((name) => name === deed);
    if (deed === 'step') this.#add({ step: present(run.nextStep(actor), 'next step') });
    else if (deed === 'restart') this.#add({ restart: actor });
    else if (deed === 'arrival') {
      const fault = this.#underWay.get(actor);
      this.#underWay.delete(actor);
      if (fault) this.#arrived.push(fault);
    } else if (operation) this.#operate(actor, operation, move.fault);
    const { firstPartition } = move;
    if (firstPartition !== undefined) Object.assign(present(this.#steps.at(-1), 'step'), { firstPartition });
    await run.take(move);
    for (const step of this.#steps) {
      if (!('operations' in step) || step.next !== undefined) continue;
      step.next = this.#nextOf(step);
      step.waited ||= step.next === undefined;
    }
  }

  steps(): ScheduledStep[] {
    return [...this.#steps.map((step) => ('operations' in step ? written(step) : step)), ...this.#taken()];
  }

  /** What services have been asked for and not begun to do: they will, also when nobody says who acts next any more. */
  #taken(): ScheduledStep[] {
    return this.run.processes.flatMap((process) => {
      const { unit, request, next } = this.run.standingOf(process);
      if (!request || !next || this.#begun.has(JSON.stringify([process, unit]))) return [];
      return [{ run: process, until: { operation: next, occurrence: 1 }, request }];
    });
  }

  #add(step: ScheduledStep | Turn): void {
    if (this.#arrived.length > 0) {
      const label = `arrives-${this.#steps.length + 1}`;
      for (const { turn, fault, kind } of this.#arrived) {
        turn.faults[turn.faults.indexOf(fault)] = { ...fault, fault: { kind, until: { at: 'step', label } } };
      }
      this.#arrived = [];
      Object.assign(step, { label });
    }
    this.#steps.push(step);
  }

  #operate(process: string, operation: Operation, kind: Move['fault']): void {
    const { unit, request } = this.run.standingOf(process);
    const last = this.#steps.at(-1);
    const name = JSON.stringify([process, unit]);
    const goesOn = this.#begun.has(name);
    this.#begun.add(name);
    const isSame = last && 'operations' in last && last.process === process && last.unit === unit;
    // What arrives does so before a step; and whoever had to wait has had its turn.
    const turn: Turn =
      isSame && this.#arrived.length === 0 && !last.waited
        ? last
        : {
            process,
            unit,
            goesOn,
            request: goesOn ? null : request,
            operations: [],
            faults: [],
            next: null,
            waited: false,
          };
    if (turn !== last) this.#add(turn);
    turn.operations.push(operation);
    turn.next = undefined;
    if (kind === null) return;
    const occurrence = turn.operations.filter((name) => name === operation).length;
    const fault = { operation, occurrence, fault: faultOf(kind, operation) };
    turn.faults.push(fault);
    if (kind === 'delay' || kind === 'late-reply') this.#underWay.set(process, { turn, fault, kind });
  }

  #nextOf({ process, unit }: Turn): Operation | null | undefined {
    const standing = this.run.standingOf(process);
    if (standing.waits) return undefined;
    return standing.unit === unit ? standing.next : null;
  }
}

function written({ process, goesOn, request, operations, faults, next, firstPartition, ...rest }: Turn): ScheduledStep {
  const label = 'label' in rest ? { label: String(rest.label) } : {};
  const met = (goesOn ? operations.slice(1) : operations).filter((name) => name === next).length;
  return {
    run: process,
    ...(next ? { until: { operation: next, occurrence: met + 1 } } : {}),
    ...(request ? { request } : {}),
    ...(faults.length > 0 ? { faults } : {}),
    ...(firstPartition === undefined ? {} : { firstPartition }),
    ...label,
  };
}
