/**
 * The faults of the scenarios, on a TCP connection. A lost request or reply closes the connection. `delay` holds the
 * request and `late-reply` the reply: for `milliseconds`, or with null until they are released.
 */
export type WireFault<Code> =
  | { readonly kind: 'lost-request' | 'lost-reply' }
  /** The request has no effect. */
  | { readonly kind: 'error'; readonly code: Code }
  | { readonly kind: 'delay' | 'late-reply'; readonly milliseconds: number | null };

export interface WireRule<Request> {
  /** How many requests in a row get the fault; 1 unless given. */
  readonly times?: number;
  /** The last condition: it is asked once about each request that meets the others, so it may count them. */
  picks?(request: Request): boolean;
}

/** Node fires a longer timer at once. */
const longestTimer = 2 ** 31 - 1;

/** The rules that wait for their request, and the messages that faults hold. */
export class ArmedFaults<Rule extends WireRule<Request>, Request> {
  #rules: { readonly rule: Rule; left: number }[] = [];
  readonly #held = new Set<(goesOn: boolean) => void>();

  /** `meets` checks the conditions that the port's rules have. */
  constructor(private readonly meets: (rule: Rule, request: Request) => boolean) {}

  /** If several rules pick a request, the oldest takes it. */
  arm(rule: Rule): void {
    this.#rules.push({ rule, left: rule.times ?? 1 });
  }

  /** A rule that has fired already has the remaining `times`. */
  armed(): Rule[] {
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
  take(meaningOf: () => Request | null): { readonly rule: Rule; readonly request: Request } | null {
    const request = this.#rules.length > 0 ? meaningOf() : null;
    const armed =
      request && this.#rules.find(({ rule }) => this.meets(rule, request) && (rule.picks?.(request) ?? true));
    if (!request || !armed) return null;
    if (--armed.left <= 0) this.#rules = this.#rules.filter((other) => other !== armed);
    return { rule: armed.rule, request };
  }

  /** Waits for the time to pass or for `release`. False after `drop`. */
  hold(milliseconds: number | null): Promise<boolean> {
    return new Promise((resolve) => {
      const timer =
        milliseconds === null ? undefined : setTimeout(() => end(true), Math.min(milliseconds, longestTimer));
      const end = (goesOn: boolean) => {
        clearTimeout(timer);
        this.#held.delete(end);
        resolve(goesOn);
      };
      this.#held.add(end);
    });
  }
}
