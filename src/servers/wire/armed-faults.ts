/**
 * A fault injected into a TCP connection. A lost request or reply closes the connection. `delay` holds the request and
 * `late-reply` holds the reply, for `milliseconds` or, if that is null, until released.
 */
export type WireFault<Code> =
  | { readonly kind: 'lost-request' | 'lost-reply' }
  /** The request has no effect. */
  | { readonly kind: 'error'; readonly code: Code }
  | { readonly kind: 'delay' | 'late-reply'; readonly milliseconds: number | null };

export interface WireRule<Request> {
  /** The number of consecutive matching requests that get the fault. Defaults to 1. */
  readonly times?: number;
  /**
   * An extra predicate. It is called once for each request that matches the other conditions, so it can count requests.
   */
  shouldInject?(request: Request): boolean;
}

/** The maximum `setTimeout` delay. Node fires a timer with a longer delay immediately. */
export const maxTimerMilliseconds = 2 ** 31 - 1;

interface ArmedRule<Rule> {
  readonly rule: Rule;
  /** The position in arming order. */
  readonly order: number;
  remainingTimes: number;
}

/** Tracks the armed fault rules and the messages that faults are currently holding. */
export class ArmedFaults<Rule extends WireRule<Request>, Request> {
  private readonly matches: (rule: Rule, request: Request) => boolean;
  #rules: ArmedRule<Rule>[] = [];
  #armedCount = 0;
  /** The rules that `take` has returned, unless they were disarmed since. */
  #takenRules = new WeakMap<Rule, ArmedRule<Rule>>();
  /** Maps the function that ends each hold to the rule that caused the hold. */
  readonly #activeHolds = new Map<(action: 'release' | 'drop') => void, Rule | undefined>();
  /** Called for each request that is checked against the armed rules. */
  onRequest: (request: Request) => void = () => {};

  /** `matches` checks a rule's protocol-specific conditions. */
  constructor(matches: (rule: Rule, request: Request) => boolean) {
    this.matches = matches;
  }

  /** Adds a rule. If several rules match a request, the oldest one wins. */
  arm(rule: Rule): void {
    this.#rules.push({ rule, order: this.#armedCount++, remainingTimes: rule.times ?? 1 });
  }

  get isArmed(): boolean {
    return this.#rules.length > 0;
  }

  /** Returns the armed rules, with `times` set to the remaining count. */
  armed(): Rule[] {
    return this.#rules.map(({ rule, remainingTimes }) =>
      remainingTimes === (rule.times ?? 1) ? rule : { ...rule, times: remainingTimes },
    );
  }

  disarm(): void {
    this.#rules = [];
    this.#takenRules = new WeakMap();
  }

  disarmRule(rule: Rule): void {
    this.#rules = this.#rules.filter((armed) => armed.rule !== rule);
    this.#takenRules.delete(rule);
  }

  heldCount(): number {
    return this.#activeHolds.size;
  }

  /** Releases all held messages in arrival order. */
  release(): void {
    for (const endHold of [...this.#activeHolds.keys()]) endHold('release');
  }

  releaseRule(rule: Rule): void {
    for (const [endHold, holdingRule] of [...this.#activeHolds]) if (holdingRule === rule) endHold('release');
  }

  /** Discards all held messages. */
  drop(): void {
    for (const endHold of [...this.#activeHolds.keys()]) endHold('drop');
  }

  /**
   * Returns the first rule that matches the request, and decrements its count. `describeRequest` is called only if a
   * rule is armed.
   */
  take(describeRequest: () => Request | null): { readonly rule: Rule; readonly request: Request } | null {
    const request = this.isArmed ? describeRequest() : null;
    if (!request) return null;
    this.onRequest(request);
    const armed = this.#rules.find(({ rule }) => this.matches(rule, request) && (rule.shouldInject?.(request) ?? true));
    if (!armed) return null;
    armed.remainingTimes--;
    if (armed.remainingTimes <= 0) this.#rules = this.#rules.filter((other) => other !== armed);
    this.#takenRules.set(armed.rule, armed);
    return { rule: armed.rule, request };
  }

  /** Undoes a `take` whose fault could not take effect. A rule that was disarmed in the meantime stays disarmed. */
  putBack(rule: Rule): void {
    const armed = this.#takenRules.get(rule);
    if (!armed) return;
    armed.remainingTimes++;
    const wasUsedUp = armed.remainingTimes === 1;
    if (wasUsedUp) this.#rules = [...this.#rules, armed].sort((a, b) => a.order - b.order);
  }

  /** Resolves to true after the delay or on `release`, and to false on `drop`. `rule` is for `releaseRule`. */
  hold(milliseconds: number | null, rule?: Rule): Promise<boolean> {
    return new Promise((resolve) => {
      const timer =
        milliseconds === null
          ? undefined
          : setTimeout(() => endHold('release'), Math.min(milliseconds, maxTimerMilliseconds));
      const endHold = (action: 'release' | 'drop') => {
        clearTimeout(timer);
        this.#activeHolds.delete(endHold);
        resolve(action === 'release');
      };
      this.#activeHolds.set(endHold, rule);
    });
  }
}
