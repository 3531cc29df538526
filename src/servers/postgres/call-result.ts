import type { RowChange, SqlFailure, SqlResult } from '../../common/model/sql.ts';
import type { BackendReply } from './backend-reply.ts';
import { EngineBroken, LimitExceeded, type ResumedStatement } from './database.ts';
import { driverResult } from './driver/driver-reply.ts';
import type { ReplyLimits } from './reply-reader.ts';
import type { TypedResult } from './server-ids.ts';

export const transactionStates = { I: 'none', T: 'open', E: 'aborted' } as const;

const defaultRaiseCode = 'P0001';

/** How an engine makes a reply the same in every run. A driver gets PostgreSQL's own result. */
interface Normalizer {
  readonly isDriver: boolean;
  result(result: TypedResult): SqlResult;
  failure(failure: SqlFailure): SqlFailure;
}

/** Builds the result of a finished call. @throws LimitExceeded if the reply was too large. */
export function toCallResult(
  { results, failure, errorFields, notices, status, overflow }: BackendReply,
  changes: readonly RowChange[],
  limits: ReplyLimits,
  normalizer: Normalizer,
): Omit<ResumedStatement, 'session'> {
  if (overflow === 'rowsPerAnswer') throw new LimitExceeded('answer-rows', limits.rowsPerAnswer, 'rows');
  if (overflow === 'answerBytes') throw new LimitExceeded('answer-bytes', limits.answerBytes, 'bytes');
  const transaction = transactionStates[status];
  const driverNotices = normalizer.isDriver && notices.length > 0 && { notices };
  if (failure) {
    // Our own RAISE statements stand in for errors of PostgreSQL, and are marked with DATATYPE = 'inbox_sim'.
    const isRaised =
      errorFields.routine === 'exec_stmt_raise' &&
      errorFields.dataType !== 'inbox_sim' &&
      failure.code !== defaultRaiseCode;
    return {
      answer: {
        kind: 'error',
        failure: { ...normalizer.failure(failure), ...(isRaised && { isRaised }), ...driverNotices },
      },
      changes,
      transaction,
    };
  }
  const lastResult = results.at(-1);
  if (!lastResult) throw new EngineBroken('PostgreSQL returned no result for a statement');
  const result = normalizer.isDriver
    ? { ...driverResult(lastResult), ...driverNotices }
    : normalizer.result(lastResult);
  return { answer: { kind: 'done', result }, changes, transaction };
}
