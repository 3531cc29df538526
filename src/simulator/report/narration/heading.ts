import { sessionName } from '../../../common/model/session-name.ts';
import type { Language, LocalText } from '../../../common/model/text.ts';
import type { Wording } from '../../messages/wordings.ts';
import { brokerId } from '../../picture/nodes.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { stepType } from '../../scenario/steps/registry.ts';
import type { StepBegan, StepSubject } from '../../trace/event.ts';
import type { StepEvents } from '../../trace/steps.ts';
import { eventsOf, operationsSentByStep } from '../../trace/steps.ts';
import type { Moment } from './moment.ts';
import { statementKeyword, statementName } from './sql.ts';

/** The first line of a report. */
export function scenarioHeading({ id, title }: Scenario, language: Language): string {
  return title[language] === id ? id : `${id} · ${title[language]}`;
}

/** The sentence above a step in the report. */
export function actionHeading(step: StepEvents, wording: Wording, language: Language): string {
  const { actor, subject, action } = step.began;
  if (action === 'arrivals') return wording.step.arrivals;
  if (action === 'drain') return drainHeading(subject, wording);
  const text = stepType(action).heading(subject, step)[language];
  return actor === null ? text : `${sessionName(actor, subject.session ?? '')} ${text}`;
}

function drainHeading({ count, stopped = [] }: StepSubject, { step }: Wording): string {
  if (stopped.length === 0) return count === 0 ? step.nothingToDrain : step.drain;
  const stoppedText = step.stayStopped(stopped);
  return stopped.length === count ? stoppedText : `${stoppedText}; ${step.drainOthers}`;
}

/** Like {@link actionHeading}, but it says if the step was skipped. A stored picture says that in the step's moment. */
export function stepHeading(step: StepEvents, wording: Wording, language: Language): string {
  const { actor, subject } = step.began;
  if (actor === null || !findSkipReason(step)) return actionHeading(step, wording, language);
  return `${sessionName(actor, subject.session ?? '')} ${describeSkip(step.began)[language]}`;
}

/** Returns the YAML key that made the step send nothing. */
export function findSkipReason(step: StepEvents): 'each' | 'unless' | undefined {
  const { skippedBy } = step.began.subject;
  // A late reply may fill the variable after the step begins.
  return skippedBy && operationsSentByStep(step).length === 0 ? skippedBy : undefined;
}

function describeSkip({ action, subject }: StepBegan): LocalText {
  const name = action === 'sql' ? statementName(subject.text ?? '') : action;
  return { en: `skips ${name}`, ru: `пропускает ${name}` };
}

/**
 * What a step's heading is: the only description of an action of the broker, the only description of another action, or
 * a title above moments that describe the action themselves.
 */
const headingRoles: Readonly<Record<StepBegan['action'], 'broker-action' | 'action' | 'title'>> = {
  run: 'title',
  'run-all': 'title',
  start: 'title',
  stop: 'action',
  crash: 'title',
  restart: 'title',
  freeze: 'action',
  thaw: 'action',
  'kill-session': 'title',
  'recreate-slot': 'action',
  advance: 'title',
  replay: 'title',
  rebalance: 'broker-action',
  'reset-offsets': 'broker-action',
  'add-partitions': 'broker-action',
  'delete-records': 'broker-action',
  broker: 'broker-action',
  postgres: 'action',
  check: 'title',
  say: 'title',
  sql: 'title',
  produce: 'title',
  enqueue: 'action',
  ack: 'title',
  nack: 'title',
  fetch: 'title',
  'commit-offset': 'title',
  seek: 'title',
  join: 'title',
  leave: 'title',
  effect: 'title',
  'init-transactions': 'title',
  'send-offsets': 'title',
  'commit-transaction': 'title',
  'abort-transaction': 'title',
  'begin-transaction': 'title',
  pause: 'title',
  resume: 'title',
  arrivals: 'title',
  drain: 'title',
};

/** Whether the heading is the only description of the step's action, and must therefore precede its moments. */
export function needsHeading({ action }: StepBegan): boolean {
  return headingRoles[action] !== 'title';
}

/** The heading as a moment, for a view that shows one moment at a time. */
export function headingMoment({ began, events }: StepEvents, heading: LocalText): Moment {
  const { action, actor, subject } = began;
  const actionKey = action === 'restart' ? 'restarted' : action;
  const labelKey = findBrokerState(events) ?? actionKey;
  const statement = action === 'sql' ? subject.text : undefined;
  if (statement !== undefined && subject.skippedBy !== undefined)
    return skippedStatement(began, statement, subject.skippedBy);
  const fallbackLabel = () => (statement ? statementKeyword(statement) : action);
  return {
    kind: 'background',
    event: began,
    actor: headingRoles[action] === 'broker-action' ? brokerId : actor,
    label: ({ wording }) => new Map(Object.entries(wording.moments.labels)).get(labelKey) ?? fallbackLabel(),
    sentences: ({ wording, words, language }) => [
      action === 'check' ? wording.moments.environment.check : heading[language],
      subject.skippedBy !== undefined && words.skippedBy[subject.skippedBy],
    ],
    brief: () => [],
  };
}

/** Returns null unless the step takes the whole cluster down or brings it back. */
export function findBrokerState(events: StepEvents['events']): 'up' | 'down' | null {
  const state = eventsOf(events, 'broker-changed')[0]?.text;
  return state === 'up' || state === 'down' ? state : null;
}

/** The moment for a statement that was not sent, because of its `each` or `unless` variable. */
function skippedStatement(began: StepBegan, statement: string, key: 'each' | 'unless'): Moment {
  return {
    kind: 'background',
    event: began,
    actor: began.actor,
    label: ({ wording }) => wording.moments.skippedLabel(statementKeyword(statement)),
    sentences: ({ wording }) => [wording.moments.actions.skip[key](began.actor ?? '', statementName(statement))],
    brief: () => [],
  };
}
