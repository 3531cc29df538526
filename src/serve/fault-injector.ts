import { pluralize } from '../common/messages/pluralize.en.ts';
import { isDelay } from '../common/model/fault.ts';
import type { ArmedFaults, WireRule } from '../servers/wire/armed-faults.ts';
import { checkFields, checkInteger } from './checks.ts';
import type { Monitor } from './monitor.ts';
import { ruleText, type ServeRule } from './report/rule-text.ts';
import type { Fault } from './server-types.ts';

const maxListedRequests = 8;

interface FaultState {
  count: number;
  isRemoved: boolean;
  /** The latest distinct requests since the fault was injected, oldest first. */
  readonly recentRequests: Set<string>;
}

interface Diagnostics<Rule, Request> {
  describeRequest(request: Request): string;
  /** The parts of the server's state that may explain why the rule did not fire. */
  describeServer(rule: Rule): readonly string[];
}

/** Arms rules on one server, and gives each a {@link Fault} handle. */
export class FaultInjector<Rule extends ServeRule & WireRule<Request>, Request> {
  private readonly faults: ArmedFaults<Rule, Request>;
  private readonly monitor: Monitor;
  private readonly diagnostics: Diagnostics<Rule, Request>;
  readonly #states = new WeakMap<Rule, FaultState>();
  readonly #armedStates = new Set<FaultState>();

  constructor(faults: ArmedFaults<Rule, Request>, monitor: Monitor, diagnostics: Diagnostics<Rule, Request>) {
    this.faults = faults;
    this.monitor = monitor;
    this.diagnostics = diagnostics;
    faults.onRequest = (request) => this.#recordRequest(diagnostics.describeRequest(request));
  }

  inject(rule: Rule): Fault {
    this.monitor.assertOpen('inject');
    const state: FaultState = { count: 0, isRemoved: false, recentRequests: new Set() };
    this.#states.set(rule, state);
    this.#armedStates.add(state);
    this.faults.arm(rule);
    return {
      get count() {
        return state.count;
      },
      fired: (options = {}) => this.#waitUntilFired(rule, state, options),
      release: () => {
        const errorPrefix = `Cannot release "${ruleText(rule)}"`;
        if (!isDelay(rule.fault.kind)) throw new Error(`${errorPrefix}: only delay and late-reply hold a message.`);
        if (state.count === 0)
          throw new Error(`${errorPrefix} before it fires. Await fired() first, or call remove().`);
        this.faults.releaseRule(rule);
      },
      remove: () => {
        state.isRemoved = true;
        this.#armedStates.delete(state);
        this.faults.disarmRule(rule);
        this.faults.releaseRule(rule);
      },
    };
  }

  /** Must be called for each fault event of the server. */
  recordFiring(rule: Rule): void {
    const state = this.#states.get(rule);
    if (!state) return;
    state.count++;
    if (state.count === (rule.times ?? 1)) this.#armedStates.delete(state);
    // The fault was removed while the server executed the request whose reply it now holds.
    if (state.isRemoved) this.faults.releaseRule(rule);
  }

  #recordRequest(text: string): void {
    for (const { recentRequests } of this.#armedStates) {
      // Deleting first moves a repeated request to the end.
      recentRequests.delete(text);
      recentRequests.add(text);
      const [oldest = ''] = recentRequests;
      if (recentRequests.size > maxListedRequests) recentRequests.delete(oldest);
    }
  }

  async #waitUntilFired(rule: Rule, state: FaultState, options: unknown): Promise<void> {
    const { times: timesOption = 1, timeout } = checkFields('options', options, ['times', 'timeout']);
    const times = checkInteger('times', timesOption, 1);
    const maxTimes = rule.times ?? 1;
    if (times > maxTimes)
      throw new RangeError(
        `times must be at most ${maxTimes}, but it is ${times}; to affect more requests, inject the rule with "${times} times"`,
      );
    await this.monitor.wait({
      goal: `"${ruleText(rule)}" to fire${times > 1 ? ` ${times} times` : ''}`,
      timeout,
      isDone: () => state.count >= times,
      describe: () => [...describeState(state), ...this.diagnostics.describeServer(rule)],
    });
  }
}

function describeState({ count, isRemoved, recentRequests }: FaultState): string[] {
  const lines: string[] = [];
  if (count > 0) lines.push(`It fired ${pluralize(count, 'time')}.`);
  if (isRemoved) lines.push('It was removed.');
  if (recentRequests.size === 0)
    lines.push('Since it was injected, no client has sent a request that a fault can affect.');
  else lines.push('The latest requests since it was injected:', ...[...recentRequests].map((text) => `  ${text}`));
  return lines;
}
