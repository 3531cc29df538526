// Separates record-handling statements from everything else that an external handler sends: startup checks, metrics,
// pollers and driver housekeeping. The decision is based on what a statement does, so it does not depend on timing.

import type { DeliveredRecord, ExternalHandler } from '../../../common/model/external-handler.ts';
import type { SqlOperation } from '../../../common/model/names.ts';
import type { TableInfo } from '../../../common/model/sql.ts';
import { isQuery } from '../../../servers/postgres/sql/writes.ts';
import type { Program } from '../../programs/program.ts';
import type { DriverRequest, StatementClassification } from './driver-call.ts';
import { type DriverConnection, newTransaction } from './driver-sessions.ts';
import { inferOperationName } from './operation-name.ts';
import { type RecordValues, recordValues, relatesToRecord } from './record-statements.ts';

type StatementRole = StatementClassification['role'];

/**
 * The programs that sent SQL while not handling a record. Remembered across restarts, because a restarted program may
 * not run long enough to do it again.
 */
const programsWithBackgroundWork = new WeakSet<ExternalHandler>();

/** Classifies a program's statements. Each start of the program gets a new instance. */
export class StatementClassifier {
  readonly program: ExternalHandler;
  readonly tables: () => readonly TableInfo[];
  readonly statements: Program['statements'];
  /** Whether the program has handled a record. Until then, it may still be starting up. */
  hasHandledRecord = false;
  #isBeginExpected = false;
  #values: RecordValues = { identifiers: new Set(), allValues: new Set() };

  constructor(program: ExternalHandler, tables: () => readonly TableInfo[], statements: Program['statements']) {
    this.program = program;
    this.tables = tables;
    this.statements = statements;
  }

  beginRecord(record: DeliveredRecord, event: string | null): void {
    this.#values = recordValues(record, event);
    this.#isBeginExpected = this.hasHandledRecord;
  }

  async classify(request: DriverRequest, driver: DriverConnection): Promise<StatementClassification> {
    const { statement, isDescribe, isImplicit, isBetweenRecords } = request;
    if (driver.transaction === 'none') driver.currentTransaction = newTransaction();
    const operation = isDescribe ? null : inferOperationName(statement, this.tables(), this.statements);
    driver.currentTransaction.isEmpty &&= operation === 'begin';
    // A batch of settings has an implicit transaction too.
    if (operation === null || (isImplicit && operation === 'begin')) return { operation: null, role: 'hidden' };
    const role = await this.#chooseRole(operation, request, driver);
    if (role !== 'hidden') {
      this.hasHandledRecord = true;
      this.#isBeginExpected = false;
    } else if (isBetweenRecords && operation !== 'rollback' && operation !== 'commit')
      programsWithBackgroundWork.add(this.program);
    return { operation, role };
  }

  async #chooseRole(operation: SqlOperation, request: DriverRequest, driver: DriverConnection): Promise<StatementRole> {
    const { currentTransaction } = driver;
    if (operation === 'commit' || operation === 'rollback') return classifyTransactionEnd(operation, driver);
    if (!this.#belongsToHandler(operation, request, driver)) return 'hidden';
    currentTransaction.triesToWrite ||= operation !== 'begin' && !isQuery(request.statement);
    return 'active';
  }

  #belongsToHandler(operation: SqlOperation, request: DriverRequest, driver: DriverConnection): boolean {
    if (driver.currentTransaction.belongsToHandler) return true;
    if (operation === 'begin') return this.#isHandlersBegin(request, driver);
    if (this.program.tracesAllSql && !request.isBetweenRecords) return true;
    return relatesToRecord(operation, request, this.#values);
  }

  /**
   * Whether a BEGIN can be attributed to the handler immediately: a fully started program sent it in response to a
   * record. Any other BEGIN is held until a statement in its transaction relates to the record.
   */
  #isHandlersBegin({ isBetweenRecords }: DriverRequest, { usedBy, connection }: DriverConnection): boolean {
    // Only the handler's sessions get killed.
    if (connection.sessionEnded) return true;
    const mayBeBackgroundWork = programsWithBackgroundWork.has(this.program) || isBetweenRecords || usedBy === 'other';
    return this.#isBeginExpected && !mayBeBackgroundWork;
  }
}

/** Classifies a COMMIT or ROLLBACK. A fault at `commit` must hit the transaction that wrote rows. */
async function classifyTransactionEnd(operation: SqlOperation, driver: DriverConnection): Promise<StatementRole> {
  const { currentTransaction, transaction, connection, hasOperations } = driver;
  // A pool may roll back an idle connection.
  if (transaction === 'none') {
    if (!hasOperations) return 'hidden';
    return operation === 'rollback' ? 'active' : 'passive';
  }
  if (!currentTransaction.belongsToHandler) return 'hidden';
  if (operation === 'rollback') return currentTransaction.triesToWrite ? 'active' : 'passive';
  // A query may have called a function that writes.
  const hasWritten =
    currentTransaction.hasWritten || (transaction === 'open' && (await connection.uncommitted()).length > 0);
  return hasWritten ? 'active' : 'passive';
}
