import type { SharedResources } from '../harness/servers.ts';
import type { Finding, ScheduleResult } from '../model/result.ts';
import type { Schedule } from '../model/schedule.ts';
import { findingSignature } from '../run/recovery.ts';
import { findingSeverity } from './severity.ts';

interface Suspicion {
  readonly result: ScheduleResult;
  readonly finding: Finding;
}

/**
 * Limits the wait for a schedule that only shows a confirmed failure again to one recovery timeout. It cannot change the
 * verdict, unless the service file lists known bugs.
 */
export class RepeatedFindings {
  private readonly resources: Pick<SharedResources, 'service' | 'signal'>;
  readonly #confirmedSignatures = new Set<string>();
  readonly #suspicions = new Map<string, Suspicion>();
  readonly #timers = new Map<string, NodeJS.Timeout>();
  readonly #listeners = new Map<string, (suspicion: Suspicion) => void>();

  constructor(resources: Pick<SharedResources, 'service' | 'signal'>) {
    this.resources = resources;
  }

  /** Resolves once the schedule has shown a confirmed failure for the recovery timeout. Otherwise it never settles. */
  whenOverdue({ id }: Schedule): Promise<Suspicion> {
    return new Promise((resolve) => this.#listeners.set(id, resolve));
  }

  onSuspected(result: ScheduleResult, finding: Finding): void {
    this.#suspicions.set(result.schedule.id, { result, finding });
    this.#startTimers();
  }

  onConfirmed(finding: Finding): void {
    if (findingSeverity(finding) !== 'failed' || this.resources.service.known.length > 0) return;
    this.#confirmedSignatures.add(findingSignature(finding));
    this.#startTimers();
  }

  forget({ id }: Schedule): void {
    clearTimeout(this.#timers.get(id));
    this.#timers.delete(id);
    this.#suspicions.delete(id);
  }

  #startTimers(): void {
    for (const id of this.#suspicions.keys()) {
      if (this.#timers.has(id) || !this.#findRepeat(id)) continue;
      const onOverdue = () => {
        const suspicion = this.#findRepeat(id);
        this.#timers.delete(id);
        if (suspicion && !this.resources.signal.aborted) this.#listeners.get(id)?.(suspicion);
      };
      this.#timers.set(id, setTimeout(onOverdue, this.resources.service.recoveryTimeout).unref());
    }
  }

  #findRepeat(id: string): Suspicion | undefined {
    const suspicion = this.#suspicions.get(id);
    return suspicion && this.#confirmedSignatures.has(findingSignature(suspicion.finding)) ? suspicion : undefined;
  }
}
