import { serverErrors } from '../../../servers/wire/postgres-proxy/real-errors.ts';
import type { StatementFault as Answer, Statement } from '../../../servers/wire/postgres-proxy/statements.ts';
import { isRequest } from '../../model/inputs.ts';
import type { StatementFault } from '../../model/schedule.ts';
import { lockingReadName, normalizeStatement } from '../../model/statement.ts';
import { Injection, type InjectionContext } from '../../run/faults/injection.ts';

/** How many writes a read-only session rejects before the server closes it, as at the end of a failover. */
const readOnlyRejections = 3;

/** Fails one statement or login. After a read-only error, no write succeeds in that session. */
export class StatementInjection extends Injection {
  constructor(context: InjectionContext, { input, shape, trouble }: StatementFault) {
    super(context);
    const { servers, journal, service } = context.harness;
    const timelineLength = journal.timeline.length;
    // A relay sends BEGIN all the time. The first BEGIN after the fetch is most likely the consumer's.
    const mayFail = ({ kind }: Statement) =>
      kind !== 'begin' ||
      isRequest(service.input[input]) ||
      journal.timeline.slice(timelineLength).some((event) => event.kind === 'fetched');
    const recordFault = <Result extends Answer>(answer: Result, failedShape = shape): Result => {
      journal.add({
        kind: 'statement-fault',
        shape: failedShape,
        code: answer === 'cut' ? null : (answer?.code ?? null),
      });
      journal.markActive();
      this.recordHit();
      return answer;
    };
    let readOnlySession: object | null = null;
    let rejections = 0;
    const rejectWrite = (statement: Statement): Answer => {
      const text = normalizeStatement(statement);
      const command = statement.kind === 'write' ? statement.verb : lockingReadName(text);
      if (command === null) return null;
      rejections++;
      return recordFault(rejections <= readOnlyRejections ? serverErrors.readOnly(command) : 'cut', text);
    };
    servers.watchers.push({
      login: () => (shape === null && !this.hasFired ? recordFault(serverErrors.startingUp) : null),
      statement: (statement, session) => {
        if (session === readOnlySession) return rejectWrite(statement);
        if (this.hasFired || normalizeStatement(statement) !== shape || !mayFail(statement)) return null;
        if (trouble !== 'read-only')
          return recordFault(trouble === 'deadlock' || trouble === 'timeout' ? serverErrors[trouble] : 'cut');
        readOnlySession = session;
        return rejectWrite(statement);
      },
    });
  }
}
