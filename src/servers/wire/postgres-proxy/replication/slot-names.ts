// A slot belongs to the whole server, and every schedule wants the same name. So each database has a prefix for its slots.

import { createHash } from 'node:crypto';
import { headerBytes, typeOf } from '../../../postgres/framing.js';
import { type Token, tokensOf } from '../../../postgres/sql/lexer.js';
import { isWord } from '../../../postgres/sql/split.js';
import { messageOf } from '../../postgres-framing/messages.js';
import { Refused } from '../proxy-event.js';

export const prefixLength = 7;

/** PostgreSQL allows 63 characters. */
export const longestSlotName = 63 - prefixLength;
export const tooLongName = `inbox-sim: the name of a replication slot may have at most ${longestSlotName} characters`;

export const slotPrefixSql = `left(md5(current_database()), ${prefixLength})`;

export function slotPrefix(database: string): string {
  return createHash('md5').update(database).digest('hex').slice(0, prefixLength);
}

/** A command of the replication protocol that names a slot. */
export interface SlotCommand {
  /** What the server gets. */
  readonly text: string;
  /** As the client knows it. */
  readonly slot: string;
  /** The names and values that START_REPLICATION gives the output plugin, in turns. Null for any other command. */
  readonly options: readonly string[] | null;
}

const slotCommands = ['create', 'drop', 'read', 'alter'].map((verb) => `${verb}_replication_slot`);

/** Null for SQL, whose functions add the prefix themselves. @throws Refused */
export function slotCommandOf(text: string, prefix: string): SlotCommand | null {
  const tokens = [...tokensOf(text)].filter(({ kind }) => kind !== 'comment');
  const starts = isWord(tokens[0], 'start_replication') && isWord(tokens[1], 'slot');
  const name = starts ? tokens[2] : isWord(tokens[0], ...slotCommands) ? tokens[1] : undefined;
  if (!name?.closed || (name.kind !== 'word' && name.kind !== 'identifier')) return null;
  if (name.value.length > longestSlotName) throw new Refused({ reason: 'slot-name' }, '42622', tooLongName);
  return {
    text: `${text.slice(0, name.start)}"${prefix}${name.value.replaceAll('"', '""')}"${text.slice(name.end)}`,
    slot: name.value,
    options: starts ? optionsOf(tokens) : null,
  };
}

function optionsOf(tokens: readonly Token[]): string[] {
  return tokens.flatMap((token, at) => (token.kind === 'string' ? [tokens[at - 1]?.value ?? '', token.value] : []));
}

/** Takes the prefix out of an error, or out of the row that begins with the name of a new slot. */
export function withoutPrefix(message: Buffer, prefix: string): Buffer {
  if (typeOf(message) === 'E') {
    const text = message.toString('latin1', headerBytes);
    return messageOf('E', Buffer.from(text.replaceAll(`"${prefix}`, '"'), 'latin1'));
  }
  const valueAt = headerBytes + 6;
  if (message.toString('latin1', valueAt, valueAt + prefixLength) !== prefix) return message;
  const head = Buffer.from(message.subarray(headerBytes, valueAt));
  head.writeInt32BE(head.readInt32BE(2) - prefixLength, 2);
  return messageOf('D', head, message.subarray(valueAt + prefixLength));
}

/** Whether the SQL itself calls the function that creates a logical slot. */
export function createsSlot(text: string): boolean {
  const name = 'pg_create_logical_replication_slot';
  return text.toLowerCase().includes(name) && [...tokensOf(text)].some((token) => isWord(token, name));
}
