import { serverErrors } from '../../../servers/wire/postgres-proxy/real-errors.js';
import type { StatementFault as Answer, Statement } from '../../../servers/wire/postgres-proxy/statements.js';
import { isRequest } from '../../model/inputs.js';
import type { PoisonFault, StatementFault } from '../../model/schedule.js';
import { containsValue, normalizeStatement } from '../../model/statement.js';
import { outageAttempts } from '../../model/timing.js';
import { Injection, type InjectionContext } from './injection.js';

/** Fails one statement or login, once. */
export class StatementInjection extends Injection {
  constructor(context: InjectionContext, { input, shape, trouble }: StatementFault) {
    super(context);
    const { servers, journal, service } = context.harness;
    const since = journal.timeline.length;
    // A relay sends BEGIN all the time. The first BEGIN after the fetch is most likely the consumer's.
    const isDue = ({ kind }: Statement) =>
      kind !== 'begin' ||
      isRequest(service.input[input]) ||
      journal.timeline.slice(since).some((each) => each.kind === 'fetched');
    const hit = <Result extends Answer>(answer: Result): Result => {
      journal.add({ kind: 'statement-fault', shape, code: answer === 'cut' ? null : (answer?.code ?? null) });
      this.recordHit();
      return answer;
    };
    servers.watchers.push({
      login: () => (shape === null && !this.hasFired ? hit(serverErrors.startingUp) : null),
      statement: (statement) => {
        if (this.hasFired || normalizeStatement(statement) !== shape || !isDue(statement)) return null;
        if (trouble === 'read-only') return hit(serverErrors.readOnly(statement.verb));
        return hit(trouble === 'deadlock' || trouble === 'timeout' ? serverErrors[trouble] : 'cut');
      },
    });
  }
}

/** Rejects every write that contains the value. An INSERT is matched by table, because batching changes its text. */
export class RejectedWriteInjection extends Injection {
  constructor(context: InjectionContext, { shape, value }: PoisonFault & { readonly kind: 'refusal' }) {
    super(context);
    const { servers, journal } = context.harness;
    const writeTarget = (text: string) => /^(?:[\w-]+: )?insert into [^\s(]+/i.exec(text)?.[0] ?? text;
    const error = Number.isNaN(Number(value)) ? serverErrors.badText : serverErrors.badNumber;
    let logged = 0;
    servers.watchers.push({
      statement: (statement) => {
        if (writeTarget(normalizeStatement(statement)) !== writeTarget(shape) || !containsValue(statement, value))
          return null;
        if (logged++ < outageAttempts) journal.add({ kind: 'statement-fault', shape, code: error.code });
        this.recordHit();
        return error;
      },
    });
  }
}
