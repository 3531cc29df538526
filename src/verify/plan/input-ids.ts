// Finds the ids in a service's inputs, and replaces them to make copies that are new work.

import type { Baseline } from '../baseline/baseline.ts';
import { flattenValue, type Leaf, rowEntry } from '../compare/entries.ts';
import type { Roles } from '../compare/roles/roles.ts';
import type { Checkpoint } from '../model/checkpoint.ts';
import { writesTable } from '../model/statement.ts';
import type { HttpInput, SendInput } from '../service-file/service.ts';

export type CopyableInput = SendInput | HttpInput;

/** Keeps the copies of a numeric id apart from amounts and sequence values. */
export const numericIdStep = 1_000_003;

/** A UUID or a similar hexadecimal id, with or without dashes. */
const hexId = /^[\da-f]{8}-?[\da-f-]{16,28}$/i;
/** A JSON string or number. The groups are its key with the colon, if any, the string's content, and the number. */
const jsonScalar = /("(?:[^"\\]|\\.)*"\s*:\s*)?(?:"((?:[^"\\]|\\.)*)"|(-?[\d.]+))/g;
/** A path segment or a form value. The groups are its key with the `=`, if any, and the value. */
const formValue = /([^/?&=]*=)?([^/?&=]+)/g;
/** The quotes and the separator around a key that `jsonScalar` or `formValue` captured. */
const keyPunctuation = /^"|"?\s*[:=]\s*$/g;

const isInteger = (text: string): boolean => /^\d{1,18}$/.test(text);

/** Returns the values in an input's content, key, path and headers. Copies of an input list them in the same order. */
export function listValues(input: CopyableInput): Leaf[] {
  if (input.kind === 'send')
    return [
      ...flattenValue('', input.value),
      ...flattenValue('key', input.key),
      ...input.headers.flatMap(([name, value]) => flattenValue(name, value)),
    ];
  return [
    ...flattenValue('', input.body),
    ...input.path.split(/[/?&=]/).flatMap((word) => flattenValue('', word)),
    ...Object.entries(input.headers).flatMap(([name, value]) => flattenValue(name, value)),
  ];
}

/** Returns the input's values that the baseline stored in a unique key of a new row. A control run checks this guess. */
export function inferIds(
  { runs: [{ checkpoints }], checker: { roles } }: Baseline,
  input: CopyableInput,
  index: number,
): string[] {
  const checkpoint = checkpoints[index + 1];
  if (!checkpoint || input.binary) return [];
  const seedValues = new Set(checkpoints[0]?.state.tables.flatMap(({ rows }) => rows.flat()));
  // A number may equal a seed row's key or an amount by chance, so its name must say that it is an id.
  const values = listValues(input).filter(({ name, text }) =>
    text !== null && isInteger(text) ? roles.mayHoldId(name) : text !== '' && !seedValues.has(text),
  );
  const idsByTable = listNewKeys(checkpoint).map(({ table, keys }) => {
    const storedValues = values.filter(({ text }) => keys.includes(text));
    // The other columns of a composite key hold a tenant or a type.
    const namedLikeIds = storedValues.filter(({ name }) => roles.mayHoldId(name));
    return { table, ids: (namedLikeIds.length > 0 ? namedLikeIds : storedValues).flatMap(({ text }) => text ?? []) };
  });
  // Copies that share an upserted row, such as a balance, compete for it.
  const isUpserted = (table: string) =>
    checkpoint.statements.some(
      ({ shape }) => writesTable(shape, 'insert', table) && writesTable(shape, 'update', table),
    );
  const insertedIds = idsByTable.flatMap(({ table, ids }) => (isUpserted(table) ? [] : ids));
  return [...new Set(insertedIds.length > 0 ? insertedIds : idsByTable.flatMap(({ ids }) => ids))];
}

function listNewKeys({ sideEffects, state }: Checkpoint): { table: string; keys: (string | null)[] }[] {
  return sideEffects
    .flatMap(({ rows }) => rows)
    .flatMap(({ table: name, kind, after }) => {
      const table = state.tables.find((candidate) => candidate.name === name);
      if (!table || kind !== 'insert' || !after) return [];
      const keys = rowEntry(table, after).leaves.filter(
        ({ column }) => column?.isUnique && !column.sequence && !column.references,
      );
      return { table: name, keys: keys.map(({ text }) => text) };
    });
}

/** Returns the id for one round of copies, in the same format. */
export function freshId(id: string, round: number): string {
  if (isInteger(id)) return String(BigInt(id) + BigInt(round * numericIdStep));
  if (!hexId.test(id)) return `${id}-${round}`;
  const prefix = (Number.parseInt(id.slice(0, 4), 16) + round) % 0x10000;
  return prefix.toString(16).padStart(4, '0') + id.slice(4);
}

/** Replaces the ids wherever they are a whole value. All inputs of a round get the same replacements. */
export function replaceIds(input: CopyableInput, ids: ReadonlySet<string>, round: number, roles: Roles): CopyableInput {
  if (input.binary) return input;
  const replaceValue = (text: string) => (ids.has(text) ? freshId(text, round) : text);
  const replaceInField = (name: string, text: string) =>
    isInteger(text) && !roles.mayHoldId(name.replace(keyPunctuation, '')) ? text : replaceValue(text);
  const replaceInJson = (json: string) =>
    json.replace(jsonScalar, (all, key = '', text, number) => {
      if (text !== undefined) return `${key}"${replaceInField(key, text)}"`;
      return number === undefined ? all : key + replaceInField(key, number);
    });
  const replaceInForm = (form: string) =>
    form.replace(formValue, (_, key, text) => (key ? key + replaceInField(key, text) : replaceValue(text)));
  const replaceInContent = (text: string | null) =>
    text && (/^\s*[[{]/.test(text) ? replaceInJson(text) : replaceInForm(text));
  if (input.kind === 'send') {
    const headers = input.headers.map(([name, value]) => [name, value && replaceInField(name, value)] as const);
    return { ...input, key: input.key && replaceValue(input.key), value: replaceInContent(input.value), headers };
  }
  const headers = Object.entries(input.headers).map(([name, value]) => [name, replaceInField(name, value)]);
  return {
    ...input,
    path: replaceInForm(input.path),
    headers: Object.fromEntries(headers),
    body: replaceInContent(input.body),
  };
}
