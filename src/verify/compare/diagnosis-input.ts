import type { State } from '../model/state.ts';
import type { Input } from '../service-file/service.ts';
import type { Sink } from './difference.ts';
import type { Entry } from './entries.ts';
import { sinkKey } from './entries.ts';
import type { Fact } from './facts.ts';
import type { Matching } from './matching.ts';
import type { Mismatch } from './mismatches.ts';
import type { Roles } from './roles/roles.ts';

export interface DiagnosisInput {
  readonly mismatches: readonly Mismatch[];
  readonly expected: readonly Fact[];
  readonly found: readonly Fact[];
  readonly matching: Matching;
  readonly input: readonly Input[];
  readonly roles: Roles;
  /** All entries in the found state, including those that only record a failed attempt. */
  readonly entries: readonly Entry[];
  /** The baseline states before and after the input that the fault hit. */
  readonly before: State;
  readonly after: State;
  /** The sink of each row, event and call that this input changes or adds in the baseline. */
  readonly touchedSinks: readonly Sink[];
  /** The extra rows that were there before the input, and that the service failed to delete. */
  readonly undeleted: ReadonlySet<Mismatch>;
  /** The topics that the service consumes. */
  readonly readTopics: readonly string[];
}

/** The limit on changed rows, because a diagnosis looks up each of them in two states. */
export const MAX_CHANGED_ROWS = 200;

export const sinkOf = ({ fact }: Mismatch): string => sinkKey(fact.entry.sink);
export const isRow = ({ fact }: Mismatch): boolean => fact.entry.table !== null;
export const isOutbox = (sink: Sink, { roles }: DiagnosisInput): boolean => roles.kindOf(sink).endsWith('outbox');
