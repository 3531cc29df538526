// Slot names are server-wide, and every schedule uses the same name, so each database gets its own slot name prefix.

import { createHash } from 'node:crypto';
import { headerBytes, messageType } from '../../../postgres/framing.ts';
import { type Token, tokenize } from '../../../postgres/sql/lexer.ts';
import { isWord } from '../../../postgres/sql/split.ts';
import { replyType } from '../../postgres-framing/message-types.ts';
import { encodeMessage } from '../../postgres-framing/messages.ts';
import { sqlState } from '../../postgres-framing/sql-state.ts';
import { ConnectionRejected } from '../proxy-event.ts';

export const prefixLength = 7;

/** PostgreSQL allows 63 characters. */
export const maxSlotNameLength = 63 - prefixLength;
export const nameTooLongMessage = `inbox-sim: the name of a replication slot may have at most ${maxSlotNameLength} characters`;

/** Replaces the database name in the prefix, so that a database keeps its slots when it is renamed. */
export const slotNamespaceSetting = 'inbox_sim.slot_namespace';

// Dollar quotes, because this is also used inside a string literal.
const namespaceSql = `coalesce(current_setting($name$${slotNamespaceSetting}$name$, true), current_database())`;
export const slotPrefixSql = `left(md5(${namespaceSql}), ${prefixLength})`;

export function slotPrefix(database: string): string {
  return createHash('md5').update(database).digest('hex').slice(0, prefixLength);
}

/** A replication protocol command that references a slot. */
export interface SlotCommand {
  /** The rewritten command to send to the server. */
  readonly text: string;
  /** The slot name as the client sees it. */
  readonly slot: string;
  /** The output plugin options of START_REPLICATION, as alternating names and values. Null for other commands. */
  readonly options: readonly string[] | null;
}

const slotCommands = ['create', 'drop', 'read', 'alter'].map((verb) => `${verb}_replication_slot`);

/**
 * Parses a replication command and prefixes its slot name. Returns null for ordinary SQL, where the slot functions add
 * the prefix themselves.
 * @throws ConnectionRejected
 */
export function parseSlotCommand(text: string, prefix: string): SlotCommand | null {
  const tokens = [...tokenize(text)].filter(({ kind }) => kind !== 'comment');
  const [command, firstArgument, secondArgument] = tokens;
  const isStartReplication = isWord(command, 'start_replication') && isWord(firstArgument, 'slot');
  if (!isStartReplication && !isWord(command, ...slotCommands)) return null;
  const name = isStartReplication ? secondArgument : firstArgument;
  if (!name?.closed || (name.kind !== 'word' && name.kind !== 'identifier')) return null;
  if (name.value.length > maxSlotNameLength)
    throw new ConnectionRejected({ reason: 'slot-name' }, sqlState.nameTooLong, nameTooLongMessage);
  return {
    text: `${text.slice(0, name.start)}"${prefix}${name.value.replaceAll('"', '""')}"${text.slice(name.end)}`,
    slot: name.value,
    options: isStartReplication ? parseOptions(tokens) : null,
  };
}

function parseOptions(tokens: readonly Token[]): string[] {
  return tokens.flatMap((token, index) => {
    if (token.kind !== 'string') return [];
    const optionName = tokens[index - 1]?.value ?? '';
    return [optionName, token.value];
  });
}

/** The sizes of the fields before the first value of a DataRow. */
const columnCountBytes = 2;
const valueLengthBytes = 4;

/** Removes the prefix from an error, or from the result row that starts with a new slot's name. */
export function withoutPrefix(message: Buffer, prefix: string): Buffer {
  if (messageType(message) === replyType.error) {
    const text = message.toString('latin1', headerBytes);
    return encodeMessage(replyType.error, Buffer.from(text.replaceAll(`"${prefix}`, '"'), 'latin1'));
  }
  const nameStart = headerBytes + columnCountBytes + valueLengthBytes;
  if (message.toString('latin1', nameStart, nameStart + prefixLength) !== prefix) return message;
  const head = Buffer.from(message.subarray(headerBytes, nameStart));
  const nameLength = head.readInt32BE(columnCountBytes);
  head.writeInt32BE(nameLength - prefixLength, columnCountBytes);
  return encodeMessage(replyType.dataRow, head, message.subarray(nameStart + prefixLength));
}

/** Whether the SQL itself calls the function that creates a logical slot. */
export function createsSlot(text: string): boolean {
  const name = 'pg_create_logical_replication_slot';
  return text.toLowerCase().includes(name) && [...tokenize(text)].some((token) => isWord(token, name));
}
