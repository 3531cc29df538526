import { SERVER_ONLY } from '../../model/refusal.js';
import { EngineRefusal, type TableRows } from '../ports.js';
import { withoutPublic, withVirtualClock } from '../sql/adapted-sql.js';
import { describeStatement } from '../sql/statement.js';

/** Checks and adapts the SQL of drivers, as loading a scenario does for the SQL of its steps. */
export class DriverSql {
  constructor(
    readonly definition: string,
    readonly tables: readonly TableRows[],
  ) {}

  adapt(session: string, text: string): string {
    const { refusal } = describeStatement(text);
    if (refusal && refusal.code !== 'session-setting' && !SERVER_ONLY.includes(refusal.code)) {
      throw new EngineRefusal('refused-sql', [session, refusal.words, refusal.code]);
    }
    return withVirtualClock(withoutPublic(text));
  }
}
