import type { TransactionPhase } from '../../../common/model/not-a-step.js';
import type { Reader } from '../../../common/yaml/reader.js';
import { topicSettings } from '../../../servers/kafka/config/broker-config.js';
import type { ParsedScenario } from '../grammar/scenario.js';
import { findByName } from '../link/symbol-table.js';
import type { Scenario, Step } from '../scenario.js';
import { isCompacted } from '../setup.js';
import type { StepPair } from './step-warnings.js';

type State = 'new' | 'ready' | 'open';

/** The transactional producer state that each step requires, and the resulting state. */
const transitions: Partial<Record<Step['action'], readonly [needs: State, gives: State]>> = {
  'init-transactions': ['new', 'ready'],
  'begin-transaction': ['ready', 'open'],
  produce: ['open', 'open'],
  enqueue: ['open', 'open'],
  'send-offsets': ['open', 'open'],
  'commit-transaction': ['open', 'ready'],
  'abort-transaction': ['open', 'ready'],
};

/** Warns about a step that a transactional producer will reject. After a fault or an error, its state is not known. */
export function warnOfTransactionOrder(steps: readonly StepPair[], { actors }: Scenario, reader: Reader): void {
  const states = new Map<string, State | 'unknown'>();
  for (const { read, step } of steps) {
    if (!('actor' in step) || findByName(actors, step.actor)?.producer['transactional.id'] === undefined) continue;
    const { actor, action, expect } = step;
    const state = states.get(actor) ?? 'new';
    const [needs, gives] = transitions[action] ?? [];
    if (action === 'restart') states.delete(actor);
    else if (action === 'crash') states.set(actor, 'unknown');
    if (!needs || !gives || state === 'unknown') continue;
    const expectsError = Boolean(expect?.error || expect?.client);
    if (state !== needs && !expectsError)
      reader.report('transaction-order', read.action?.span ?? read.span, {
        actor,
        action,
        why: whyRejected(state, needs),
      });
    states.set(actor, state !== needs || expectsError || step.faults.length > 0 ? 'unknown' : gives);
  }
}

function whyRejected(state: State, needs: State): TransactionPhase {
  if (state === 'new') return 'not-initialized';
  if (needs === 'new') return 'initialized';
  return state === 'open' ? 'open' : 'not-open';
}

const rollSettings = ['segment.ms', 'segment.bytes', 'max.compaction.lag.ms'];

/** Warns about a compacted topic whose only segment never rolls, even though the scenario advances the clock. */
export function warnOfIdleCleaner({ topics, branches }: Scenario, read: ParsedScenario, reader: Reader): void {
  for (const { name, config, records = [] } of topics.filter(isCompacted)) {
    const steps = branches.flatMap((branch) => branch.steps);
    const sent = steps.flatMap((step) => ('record' in step && step.record.topic === name ? step.record : []));
    const longest = branches.reduce((max, branch) => Math.max(max, elapsedIn(branch.steps)), 0);
    // A segment's age is based on its record timestamps.
    const mayRoll =
      rollSettings.some((setting) => setting in config) ||
      longest >= topicSettings.known['segment.ms'].default ||
      [...records, ...sent].some(({ timestamp }) => timestamp !== null);
    const settings = read.topics?.find((topic) => topic.name.value === name)?.value.config;
    const policy = settings?.find((setting) => setting.name.value === 'cleanup.policy');
    if (longest > 0 && !mayRoll && policy) reader.report('never-compacted', policy.value.span, { topic: name });
  }
}

function elapsedIn(steps: readonly Step[]): number {
  return steps.reduce((sum, step) => sum + (step.action === 'advance' ? step.milliseconds : 0), 0);
}
