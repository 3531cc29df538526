import { Gate } from '../../harness/gate.ts';
import type { SideEffect } from '../../model/schedule.ts';
import { normalizeStatement } from '../../model/statement.ts';
import { Injection, type InjectionContext } from '../../run/faults/injection.ts';

/** Holds the first such statement before PostgreSQL receives it, and runs `work`, which must release it. */
export class HeldWriteInjection extends Injection {
  constructor(
    context: InjectionContext,
    change: SideEffect,
    shape: string,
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
    servers.watchers.push({
      statement: async (statement) => {
        if (this.hasFired || normalizeStatement(statement) !== shape) return null;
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
