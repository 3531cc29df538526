import type { SqlValue } from '../../common/model/sql.ts';
import { tokenize } from '../../servers/postgres/sql/lexer.ts';
import type { FreeRun } from '../free-run/free-run.ts';
import type { Move } from '../free-run/move.ts';

/** A process's last outcome and next request. The same moves must always produce the same observations. */
export interface Observation {
  readonly process: string;
  readonly outcome: string;
  /** The operation, or the statement without its constants. */
  readonly nextRequest: string;
  readonly values: readonly SqlValue[];
}

/** The point at which two runs of the same moves diverged. */
export interface Divergence {
  readonly process: string;
  /** The earlier moves of that process. */
  readonly after: readonly string[];
  readonly first: string;
  readonly second: string;
}

export function observe({ world }: FreeRun): Observation[] {
  return [...world.processes.values()].map(({ name, nextCall, state }) => ({
    process: name,
    outcome: world.recorder.lastConcluded.get(name)?.outcome ?? '',
    nextRequest: nextCall?.sql ? withoutConstants(nextCall.sql.text) : (nextCall?.name ?? state),
    values: nextCall?.sql ? [nextCall.sql.text, ...nextCall.sql.values] : [],
  }));
}

/**
 * Strips the parts of a statement that vary between runs. Some drivers inline values, add comments with trace ids, or
 * generate savepoint names.
 */
function withoutConstants(statement: string): string {
  let text = '';
  let end = 0;
  let isSavepointName = false;
  for (const token of tokenize(statement).filter(({ kind }) => kind !== 'comment')) {
    const isVariable = isSavepointName || ['string', 'dollar-string', 'number'].includes(token.kind);
    text += (token.start > end ? ' ' : '') + (isVariable ? '?' : token.text);
    end = token.end;
    isSavepointName = token.value === 'savepoint';
  }
  return text.trim();
}

export function findDivergence(
  first: readonly Observation[],
  second: readonly Observation[],
  moves: readonly Move[],
): Divergence | null {
  for (const [index, one] of first.entries()) {
    const other = second[index] ?? one;
    if (one.outcome === other.outcome && one.nextRequest === other.nextRequest) continue;
    const text = ({ outcome, nextRequest }: Observation) =>
      one.outcome === other.outcome || outcome === '' ? nextRequest : `${outcome}, ${nextRequest}`;
    const after = moves
      .filter(({ actor }) => actor === one.process)
      .map(({ action, fault }) => (fault ? `${action} (${fault})` : action));
    return { process: one.process, after, first: text(one), second: text(other) };
  }
  return null;
}

/** The statements that two runs sent with different values, such as timestamps. */
export function statementsWithOtherValues(first: readonly Observation[], second: readonly Observation[]): string[] {
  return first.flatMap(({ nextRequest, values }, index) =>
    values.some((value, valueIndex) => value !== second[index]?.values[valueIndex]) ? nextRequest : [],
  );
}
