// The line protocol in ../README.md.
import { createInterface } from 'node:readline';

export const [brokers, clientId, feature] = process.argv.slice(2);

const bytesOf = (text) => (text === '-' ? null : Buffer.from(text, 'hex'));
const textOf = (bytes) => bytes?.toString('hex') ?? '-';

export function parse(word) {
  const [partition, key, value, headers] = word.split(':');
  const pairs = headers ? headers.split(',').map((header) => header.split('=')) : [];
  return {
    partition: Number(partition),
    key: bytesOf(key),
    value: bytesOf(value),
    headers: pairs.map(([name, text]) => [name, bytesOf(text)]),
  };
}

/** Prints a record, and tells whether to commit after it. */
export function show({ offset, partition, key, value }, headers) {
  const texts = headers.map(([name, bytes]) => `${name}=${textOf(bytes)}`);
  console.log(`record ${offset} ${partition}:${textOf(key)}:${textOf(value)}:${texts}`);
  return headers.some(([name]) => String(name) === 'commit');
}

function messagesOf(error) {
  return [error.message, ...[error.cause ?? [], error.errors ?? []].flat().flatMap(messagesOf)];
}

export function tell(kind, error) {
  console.log(kind, [...new Set(messagesOf(error))].join(' < ').replace(/\s+/g, ' '));
}

/** Answers each command with the results of its function, until the input ends. */
export async function answer(commands) {
  for await (const line of createInterface({ input: process.stdin })) {
    const [name, ...words] = line.split(' ');
    try {
      console.log(['ok', ...((await commands[name](...words)) ?? [])].join(' '));
    } catch (error) {
      tell('failed', error);
    }
  }
}
