import { ConnectionLost } from '../cluster.js';
import type { FaultRule, RequestMeaning } from './fault-rule.js';

/** Node fires a longer timer at once. */
const longestTimer = 2 ** 31 - 1;

/** The rules that wait for their request, and the messages that faults hold. */
export class ArmedFaults {
  #rules: { readonly rule: FaultRule; left: number }[] = [];
  readonly #held = new Set<(goesOn: boolean) => void>();

  /** If several rules pick a request, the oldest takes it. */
  arm(rule: FaultRule): void {
    this.#rules.push({ rule, left: rule.times ?? 1 });
  }

  /** A rule that has fired already has the remaining `times`. */
  armed(): FaultRule[] {
    return this.#rules.map(({ rule, left }) => (left === (rule.times ?? 1) ? rule : { ...rule, times: left }));
  }

  disarm(): void {
    this.#rules = [];
  }

  holding(): number {
    return this.#held.size;
  }

  /** Lets all held messages go on, in the order of their arrival. */
  release(): void {
    for (const end of [...this.#held]) end(true);
  }

  /** Ends all holds without sending anything. */
  drop(): void {
    for (const end of [...this.#held]) end(false);
  }

  /** Uses up one turn of the first rule that picks the request. `meaningOf` runs only if a rule is armed. */
  take(meaningOf: () => RequestMeaning | null): { readonly rule: FaultRule; readonly request: RequestMeaning } | null {
    const request = this.#rules.length > 0 ? meaningOf() : null;
    const armed = request && this.#rules.find(({ rule }) => picks(rule, request));
    if (!request || !armed) return null;
    if (--armed.left <= 0) this.#rules = this.#rules.filter((other) => other !== armed);
    return { rule: armed.rule, request };
  }

  /** Waits for the time to pass or for `release`. */
  hold(milliseconds: number | null): Promise<void> {
    return new Promise((resolve, reject) => {
      const timer =
        milliseconds === null ? undefined : setTimeout(() => end(true), Math.min(milliseconds, longestTimer));
      const end = (goesOn: boolean) => {
        clearTimeout(timer);
        this.#held.delete(end);
        if (goesOn) resolve();
        else reject(new ConnectionLost());
      };
      this.#held.add(end);
    });
  }
}

function picks(rule: FaultRule, request: RequestMeaning): boolean {
  const meets = <Value>(wanted: Value | undefined, found: Value) => wanted === undefined || wanted === found;
  if (rule.operation !== request.operation) return false;
  if (!meets(rule.clientId, request.clientId) || !meets<string | null>(rule.group, request.group)) return false;
  if (rule.topic === undefined && rule.partition === undefined && rule.pastOffset === undefined) return true;
  return request.partitions.some(
    ({ topic, partition, offset }) =>
      meets(rule.topic, topic) &&
      meets(rule.partition, partition) &&
      (rule.pastOffset === undefined || (offset !== null && offset > rule.pastOffset)),
  );
}
