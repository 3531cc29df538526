import { headerBytes, messageType } from '../../postgres/framing.ts';
import { requestType } from '../postgres-framing/message-types.ts';

const maxStatements = 1000;

/** Remembers a session's named statements, because a driver parses a statement once and then only binds it. */
export class PreparedTexts {
  readonly #texts = new Map<string, string>();

  /**
   * Call this for each message, with its SQL if it has any. For a Bind of a named statement, returns that statement's
   * SQL.
   */
  resolveText(message: Buffer, text: string | null): string | null {
    const type = messageType(message);
    const nameAt = (start: number) => message.toString('latin1', start, message.indexOf(0, start));
    if (type === requestType.bind) {
      const afterPortalName = message.indexOf(0, headerBytes) + 1;
      return this.#texts.get(nameAt(afterPortalName)) ?? null;
    }
    if (type !== requestType.parse || text === null) return text;
    const statementName = nameAt(headerBytes);
    if (statementName === '') return text;
    if (this.#texts.size >= maxStatements) {
      const [oldestName = ''] = this.#texts.keys();
      this.#texts.delete(oldestName);
    }
    this.#texts.set(statementName, text);
    return null;
  }
}
