import { Gate } from '../../harness/gate.ts';
import type { SideEffectFault } from '../../model/schedule.ts';
import { normalizeStatement } from '../../model/statement.ts';
import { Injection, type InjectionContext } from '../../run/faults/injection.ts';

/** Holds a statement before PostgreSQL receives it, and runs `work`, which must release it. */
export class HeldStatementInjection extends Injection {
  constructor(
    context: InjectionContext,
    { faultPoint: { change }, shape, earlierExecutions = 0 }: SideEffectFault & { readonly shape: string },
    work: (release: () => void) => Promise<unknown>,
  ) {
    super(context);
    const { servers, journal, sessionExpiry } = context.harness;
    const gate = new Gate();
    servers.gates.push(gate);
    const release = () => {
      journal.add({ kind: 'fault', change, shape, fault: 'released' });
      gate.open();
    };
    /** How often each session has run the statement in its current transaction. */
    const executionCounts = new WeakMap<object, number>();
    servers.watchers.push({
      statement: async (statement, session) => {
        if (statement.writesBefore === null) executionCounts.delete(session);
        if (this.hasFired || normalizeStatement(statement) !== shape) return null;
        const executions = executionCounts.get(session) ?? 0;
        executionCounts.set(session, executions + 1);
        if (executions < earlierExecutions) return null;
        gate.close();
        journal.add({ kind: 'fault', change, shape, fault: 'held' });
        this.recordHit();
        this.runInBackground(sessionExpiry.disableDuring(() => work(release)));
        await gate.pass();
        return null;
      },
    });
  }
}
