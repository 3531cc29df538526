import type { CauseRule } from '../../common/model/cause-rules.ts';
import type { CauseName } from '../../common/model/causes.ts';
import type { FactName } from './facts/facts.ts';

/**
 * Schedules whose causes have the same bug are one entry of the report, if they also agree in its scope:
 * - `service`: one process, topic or table. Such a cause explains many schedules, so it is tried before the others;
 * - `operation`: one handler or relay, wherever it stops;
 * - `write`: the same tables, topic or stub in one operation.
 */
export const bugScopes = {
  'cannot-restart': 'service',
  'endless-rewrites': 'service',
  'starts-at-latest': 'service',
  'ignores-offset': 'service',
  'fire-and-forget': 'service',
  'reads-aborted': 'service',
  deduplication: 'write',
  'unrecognizable-copy': 'write',
  'not-repeatable': 'write',
  'early-offset': 'operation',
  'ignored-error': 'operation',
  'marker-outside': 'operation',
  'dead-letter-write': 'operation',
  'premature-failure': 'operation',
  parked: 'operation',
  'stops-halfway': 'operation',
  'early-mark': 'operation',
  'stale-claim': 'operation',
  cursor: 'operation',
  'slot-position': 'operation',
  race: 'write',
  disorder: 'operation',
  overtaking: 'operation',
  overflow: 'operation',
  'fails-on-repeat': 'operation',
  'poison-blocks': 'operation',
  'poison-drops': 'operation',
  'poison-spreads': 'operation',
} as const;

export type BugName = keyof typeof bugScopes;

export interface Cause extends CauseRule<FactName> {
  /** Left out if several bugs look like this. The schedule then joins those that have similar symptoms. */
  readonly bug?: BugName;
  /** Without `bug`: if another schedule shows one of these in the same operation, both are one entry. */
  readonly resembles?: readonly BugName[];
}

export type CauseRules = Partial<Record<CauseName, Cause>>;
