import type { RowChange } from '../../../common/model/sql.js';
import { typeOf } from '../../postgres/framing.js';
import { isWord, splitStatements } from '../../postgres/sql/split.js';
import { messageOf } from '../postgres-framing/messages.js';
import type { Gatekeeper } from './gatekeeper.js';
import type { ProxyEvent } from './proxy-event.js';

export interface PreparedTransaction {
  readonly name: string;
  readonly transaction: string;
  readonly rows: readonly RowChange[];
}

/** The transactions of a database between PREPARE TRANSACTION and their end, which any session may cause. */
export class PreparedTransactions {
  readonly #waiting = new Set<PreparedTransaction>();

  constructor(
    private readonly gatekeeper: Gatekeeper,
    private readonly report: (event: ProxyEvent) => void,
  ) {}

  add(prepared: PreparedTransaction): void {
    this.#waiting.add(prepared);
  }

  /** The transaction that `text` commits, if that is a COMMIT PREPARED. */
  committedBy(text: string): PreparedTransaction | null {
    if (this.#waiting.size === 0) return null;
    const [statement, second] = splitStatements(text);
    const [verb, object, name] = statement?.tokens ?? [];
    if (second || !isWord(verb, 'commit') || !isWord(object, 'prepared')) return null;
    return [...this.#waiting].find((each) => each.name === name?.value) ?? null;
  }

  /** Asks the server which of them have ended, and reports each commit once. */
  async settle(): Promise<void> {
    for (const prepared of [...this.#waiting]) {
      const status = await this.gatekeeper.statusOf(prepared.transaction);
      if (status !== 'in progress' && this.#waiting.delete(prepared) && status === 'committed')
        this.report({ kind: 'committed', rows: prepared.rows });
    }
  }
}

/** The name in the PREPARE TRANSACTION that runs after `tags` statements of `query`. Null if another statement runs. */
export function preparedName(query: string, tags: number): string | null {
  const statements = splitStatements(query);
  // An Execute has one statement, however many came before it.
  const [verb, object, name] = statements[statements.length === 1 ? 0 : tags]?.tokens ?? [];
  return isWord(verb, 'prepare') && isWord(object, 'transaction') ? (name?.value ?? null) : null;
}

/** Takes the place of a Query or an Execute, and fails: as SQL it is wrong, and no portal has that name. */
export function failingRequest(request: Buffer): Buffer {
  const type = typeOf(request);
  return messageOf(type, Buffer.from('refused by inbox-sim\0'), Buffer.alloc(type === 'E' ? 4 : 0));
}
