import { serverErrors } from '../../../servers/wire/postgres-proxy/real-errors.js';
import type { StatementFault as Answer, Statement } from '../../../servers/wire/postgres-proxy/statements.js';
import { isRequest } from '../../inputs.js';
import type { Poison, StatementFault } from '../../schedule.js';
import { carries, shapeOf } from '../../statement.js';
import { outageAttempts } from '../../timing.js';
import { Injection, type Stage } from './injection.js';

/** Fails one statement or login, once. */
export class StatementInjection extends Injection {
  constructor(stage: Stage, { input, shape, trouble }: StatementFault) {
    super(stage);
    const { servers, journal, service } = stage.harness;
    const since = journal.happenings.length;
    // A relay sends BEGIN all the time. The first BEGIN after the fetch is most likely the consumer's.
    const isDue = ({ kind }: Statement) =>
      kind !== 'begin' ||
      isRequest(service.input[input]) ||
      journal.happenings.slice(since).some((each) => each.kind === 'fetched');
    const hit = <Given extends Answer>(answer: Given): Given => {
      journal.add({ kind: 'statement-fault', shape, code: answer === 'cut' ? null : (answer?.code ?? null) });
      this.fires();
      return answer;
    };
    servers.watchers.push({
      login: () => (shape === null && !this.hasFired ? hit(serverErrors.startingUp) : null),
      statement: (statement) => {
        if (this.hasFired || shapeOf(statement) !== shape || !isDue(statement)) return null;
        if (trouble === 'read-only') return hit(serverErrors.readOnly(statement.verb));
        return hit(trouble === 'deadlock' || trouble === 'timeout' ? serverErrors[trouble] : 'cut');
      },
    });
  }
}

/** Rejects every write that contains the value. An INSERT is matched by table, because batching changes its text. */
export class RefusalInjection extends Injection {
  constructor(stage: Stage, { shape, value }: Poison & { readonly kind: 'refusal' }) {
    super(stage);
    const { servers, journal } = stage.harness;
    const targetOf = (text: string) => /^(?:[\w-]+: )?insert into [^\s(]+/i.exec(text)?.[0] ?? text;
    const error = Number.isNaN(Number(value)) ? serverErrors.badText : serverErrors.badNumber;
    let logged = 0;
    servers.watchers.push({
      statement: (statement) => {
        if (targetOf(shapeOf(statement)) !== targetOf(shape) || !carries(statement, value)) return null;
        if (logged++ < outageAttempts) journal.add({ kind: 'statement-fault', shape, code: error.code });
        this.fires();
        return error;
      },
    });
  }
}
