import type { TransactionPhase } from '../../../common/model/not-a-step.ts';
import type { Reader } from '../../../common/yaml/reader.ts';
import { topicSettings } from '../../../servers/kafka/config/broker-config.ts';
import type { ParsedScenario } from '../grammar/scenario.ts';
import { findByName } from '../link/symbol-table.ts';
import type { Scenario, Step } from '../scenario.ts';
import { isCompacted } from '../setup.ts';
import type { StepPair } from './step-warnings.ts';

type State = 'new' | 'ready' | 'open';

/** The transactional producer state that each step requires, and the resulting state. */
const transitions: Partial<Record<Step['action'], { readonly from: State; readonly to: State }>> = {
  'init-transactions': { from: 'new', to: 'ready' },
  'begin-transaction': { from: 'ready', to: 'open' },
  produce: { from: 'open', to: 'open' },
  enqueue: { from: 'open', to: 'open' },
  'send-offsets': { from: 'open', to: 'open' },
  'commit-transaction': { from: 'open', to: 'ready' },
  'abort-transaction': { from: 'open', to: 'ready' },
};

/** Warns about a step that a transactional producer will reject. After a fault or an error, its state is not known. */
export function warnOfTransactionOrder(steps: readonly StepPair[], { actors }: Scenario, reader: Reader): void {
  const states = new Map<string, State | 'unknown'>();
  for (const { parsed, step } of steps) {
    if (!('actor' in step) || findByName(actors, step.actor)?.producer['transactional.id'] === undefined) continue;
    const { actor, action, expect } = step;
    const state = states.get(actor) ?? 'new';
    const transition = transitions[action];
    if (action === 'restart') states.delete(actor);
    else if (action === 'crash') states.set(actor, 'unknown');
    if (!transition || state === 'unknown') continue;
    const expectsError = Boolean(expect?.error || expect?.client);
    const isOutOfOrder = state !== transition.from;
    if (isOutOfOrder && !expectsError)
      reader.report('transaction-order', parsed.action?.span ?? parsed.span, {
        actor,
        action,
        why: whyRejected(state, transition.from),
      });
    const mayFail = isOutOfOrder || expectsError || step.faults.length > 0;
    states.set(actor, mayFail ? 'unknown' : transition.to);
  }
}

function whyRejected(state: State, requiredState: State): TransactionPhase {
  if (state === 'new') return 'not-initialized';
  if (requiredState === 'new') return 'initialized';
  return state === 'open' ? 'open' : 'not-open';
}

const rollSettings = ['segment.ms', 'segment.bytes', 'max.compaction.lag.ms'];

/** Warns about a compacted topic whose only segment never rolls, even though the scenario advances the clock. */
export function warnOfIdleCleaner({ topics, branches }: Scenario, parsed: ParsedScenario, reader: Reader): void {
  const steps = branches.flatMap((branch) => branch.steps);
  const longestBranchMs = branches.reduce((max, branch) => Math.max(max, elapsedIn(branch.steps)), 0);
  const allTopics = [...topics, ...branches.flatMap((branch) => branch.topics ?? [])];
  const definitions = [...(parsed.topics ?? []), ...(parsed.branches ?? []).flatMap(({ value }) => value.topics ?? [])];
  for (const { name, records = [] } of topics) {
    const compactedVersions = allTopics.filter((topic) => topic.name === name && isCompacted(topic));
    if (compactedVersions.length === 0) continue;
    const sentRecords = steps.flatMap((step) => ('record' in step && step.record.topic === name ? step.record : []));
    // A segment's age is based on its record timestamps.
    const mayRoll =
      compactedVersions.some(({ config }) => rollSettings.some((setting) => setting in config)) ||
      longestBranchMs >= topicSettings.simulated['segment.ms'].default ||
      [...records, ...sentRecords].some(({ timestamp }) => timestamp !== null);
    const settings = definitions.flatMap((topic) => (topic.name.value === name ? (topic.value.config ?? []) : []));
    const policy = settings.find(
      (setting) => setting.name.value === 'cleanup.policy' && /compact/.test(setting.value.value),
    );
    if (longestBranchMs > 0 && !mayRoll && policy) reader.report('never-compacted', policy.value.span, { topic: name });
  }
}

function elapsedIn(steps: readonly Step[]): number {
  return steps.reduce((sum, step) => sum + (step.action === 'advance' ? step.milliseconds : 0), 0);
}
