import { headerBytes, messageType } from '../../postgres/framing.js';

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
    if (type === 'B') return this.#texts.get(nameAt(message.indexOf(0, headerBytes) + 1)) ?? null;
    if (type !== 'P' || text === null || nameAt(headerBytes) === '') return text;
    if (this.#texts.size >= maxStatements) this.#texts.delete(this.#texts.keys().next().value ?? '');
    this.#texts.set(nameAt(headerBytes), text);
    return null;
  }
}
