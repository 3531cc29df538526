import type { SharedResources } from '../harness/servers.ts';
import type { Finding, ScheduleResult } from '../model/result.ts';
import type { Schedule } from '../model/schedule.ts';
import { findingSignature } from '../run/recovery.ts';
import { findingSeverity } from './severity.ts';

interface Suspicion {
  readonly result: ScheduleResult;
  readonly finding: Finding;
  readonly entryKey: string;
}

type Repeat = Suspicion & { readonly confirmedBy: string };

const keyOf = ({ finding, entryKey }: Omit<Suspicion, 'result'>): string => `${findingSignature(finding)} ${entryKey}`;

/**
 * Limits the wait for a schedule that only shows a confirmed failure again to one recovery timeout. It cannot change the
 * verdict, unless the service file lists known bugs.
 */
export class RepeatedFindings {
  private readonly resources: Pick<SharedResources, 'service' | 'signal'>;
  /** The id of a confirmed schedule for each key. */
  readonly #confirmedIds = new Map<string, string>();
  readonly #suspicions = new Map<string, Suspicion>();
  readonly #timers = new Map<string, NodeJS.Timeout>();
  readonly #listeners = new Map<string, (repeat: Repeat) => void>();

  constructor(resources: Pick<SharedResources, 'service' | 'signal'>) {
    this.resources = resources;
  }

  /** Resolves once the schedule has shown a confirmed failure for the recovery timeout. Otherwise it never settles. */
  whenOverdue({ id }: Schedule): Promise<Repeat> {
    return new Promise((resolve) => this.#listeners.set(id, resolve));
  }

  onSuspected(suspicion: Suspicion): void {
    this.#suspicions.set(suspicion.result.schedule.id, suspicion);
    this.#startTimers();
  }

  onConfirmed({ id }: Schedule, confirmed: Omit<Suspicion, 'result'>): void {
    if (findingSeverity(confirmed.finding) !== 'failed' || this.resources.service.known.length > 0) return;
    this.#confirmedIds.set(keyOf(confirmed), id);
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

  #findRepeat(id: string): Repeat | null {
    const suspicion = this.#suspicions.get(id);
    const confirmedBy = suspicion && this.#confirmedIds.get(keyOf(suspicion));
    return suspicion && confirmedBy ? { ...suspicion, confirmedBy } : null;
  }
}
