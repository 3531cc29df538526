// Reads the schemas of topics and records, and checks the records against them.

import type { Span } from '../../common/model/diagnostic.ts';
import { expectedText } from '../../common/model/expected.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { Located, Reader } from '../../common/yaml/reader.ts';
import type { Mismatch } from '../../servers/wire/registry/avro/from-json.ts';
import { InvalidSchema, removeComments } from '../../servers/wire/registry/avro/schema.ts';
import {
  decodeProtobufInput,
  detectSchemaType,
  findMismatch,
  type SchemaFiles,
} from '../../servers/wire/registry/schema-files.ts';
import { checkSchemaFiles } from '../../servers/wire/registry/store.ts';
import { contentToBytes } from './bytes.ts';
import { createCopy } from './counter.ts';
import type { ParsedSend } from './grammar-input.ts';
import type { RecordSchemas, SendInput } from './service.ts';
import type { ServiceFiles } from './service-files.ts';

type Paths = readonly Located<string>[];

const texts = {
  textKey: expectedText({
    en: 'text, {base64: ...} or {file: ...}; any other mapping needs a "key-schema"',
    ru: 'текст, {base64: ...} или {file: ...}; для другого словаря нужен "key-schema"',
  }),
  inField: ({ en, ru }: LocalText, field: string): LocalText =>
    field === '' ? { en, ru } : { en: `${en} in "${field}"`, ru: `${ru} в "${field}"` },
  inLine: (line: number, { en, ru }: LocalText, found: string | undefined): LocalText => ({
    en: `line ${line} does not fit the schema: expected ${en}${found === undefined ? '' : `; found "${found}"`}`,
    ru: `строка ${line} не подходит под схему: ожидается ${ru}${found === undefined ? '' : `; найдено: «${found}»`}`,
  }),
};

const maxFoundChars = 60;

/** Returns the first part of the record that does not fit its schema. A saved value is known only during a run. */
export function findRecordMismatch(record: SendInput): { part: 'key' | 'value'; mismatch: Mismatch } | null {
  const { key, value, schema, keySchema, savedValueNames, encodedParts = [] } = record;
  if (savedValueNames) return null;
  const valueMismatch = schema && value !== null && !encodedParts.includes('content') && findMismatch(value, schema);
  if (valueMismatch) return { part: 'value', mismatch: valueMismatch };
  const keyMismatch = keySchema && key !== null && !encodedParts.includes('key') && findMismatch(key, keySchema);
  return keyMismatch ? { part: 'key', mismatch: keyMismatch } : null;
}

/** Adds the JSON of a Protobuf record that is given as bytes, so that its fields have the same names as in the service's events. */
export function withDecodedProtobuf(record: SendInput): SendInput {
  const { schema, keySchema, binary = [], encodedParts = [] } = record;
  const decode = (text: string | null, part: 'key' | 'content', files: SchemaFiles | undefined) => {
    if (text === null || !files || !encodedParts.includes(part)) return null;
    return decodeProtobufInput(contentToBytes(text, binary.includes(part)), files);
  };
  const decoded = { key: decode(record.key, 'key', keySchema), value: decode(record.value, 'content', schema) };
  if (decoded.key === null && decoded.value === null) return record;
  if (!record.repeat) return { ...record, decoded };
  const template = { ...(record.repeat.template as SendInput), decoded };
  return { ...record, decoded, repeat: { ...record.repeat, template } };
}

export class SchemaLinker {
  private readonly files: ServiceFiles;
  private readonly reader: Reader;
  /** Null if the files have an error, which is reported once. */
  readonly #schemas = new Map<string, SchemaFiles | null>();

  constructor(files: ServiceFiles, reader: Reader) {
    this.files = files;
    this.reader = reader;
  }

  get hasSchemas(): boolean {
    return this.#schemas.size > 0;
  }

  link(parsed: { readonly schema?: Paths | undefined; readonly 'key-schema'?: Paths | undefined }): RecordSchemas {
    const schema = this.#read(parsed.schema);
    const keySchema = this.#read(parsed['key-schema']);
    return { ...(schema && { schema }), ...(keySchema && { keySchema }) };
  }

  /** Returns the schemas that encode the record. Bytes are sent as they are, except for the header of Protobuf. */
  linkRecord(send: ParsedSend, topic: RecordSchemas | undefined): RecordSchemas {
    const { schema, keySchema } = { ...topic, ...this.link(send) };
    const hasBytesKey = send.key !== undefined && !('value' in send.key);
    const isEncoded = (files: SchemaFiles, isBytes: boolean) => !isBytes || files.type === 'PROTOBUF';
    // A Protobuf message cannot be plain text.
    const isPlainKey = keySchema?.type === 'PROTOBUF' && send.key && !hasBytesKey && !('isJson' in send.key);
    if (send.key && 'isJson' in send.key && !keySchema && !send['key-schema'])
      this.reader.wrongValue(send.key.span, texts.textKey);
    return {
      ...(schema && isEncoded(schema, send.bytes !== undefined) && { schema }),
      ...(keySchema && !isPlainKey && isEncoded(keySchema, hasBytesKey) && { keySchema }),
    };
  }

  /** Reports the first record that does not fit. `lineNumbers` are their lines in a JSONL file. */
  check(records: readonly SendInput[], send: ParsedSend, lineNumbers: readonly number[]): void {
    for (const [index, record] of records.entries()) {
      const lastCopy = record.repeat && createCopy(record.repeat.template as SendInput, record.repeat.count);
      const found = findRecordMismatch(record) ?? (lastCopy && findRecordMismatch(lastCopy));
      if (!found) continue;
      const { part, mismatch } = found;
      const expected = texts.inField(mismatch.expected, mismatch.field);
      const shown = mismatch.found?.slice(0, maxFoundChars);
      if (send.file) this.files.reject(send.file, texts.inLine(lineNumbers[index] ?? 1, expected, shown));
      else this.reader.wrongValue(this.#locate(mismatch, (send[part] ?? send).span), expectedText(expected), shown);
      return;
    }
  }

  /** Narrows the span of a value down to the innermost field that is written there. */
  #locate({ path, found }: Mismatch, span: Span): Span {
    const source = this.reader.text.slice(span.start, span.end);
    const keys = [...source.matchAll(/([\p{L}\p{N}_]+)["']?\s*:/gu)];
    let located = span;
    let position = 0;
    // An index does not say which of several equal keys is meant.
    if (path.some((step) => typeof step === 'number' && step > 0)) return span;
    for (const name of [...path, found]) {
      const key = keys.find((candidate) => candidate.index >= position && candidate[1] === name);
      if (!key || typeof name !== 'string') continue;
      position = key.index + name.length;
      located = { start: span.start + key.index, end: span.start + position };
    }
    return located;
  }

  #read(paths: Paths | undefined): SchemaFiles | null {
    const last = paths?.at(-1);
    if (!paths || !last) return null;
    const key = JSON.stringify(paths.map(({ value }) => value));
    if (!this.#schemas.has(key)) this.#schemas.set(key, this.#readFiles(paths, last));
    return this.#schemas.get(key) ?? null;
  }

  #readFiles(paths: Paths, last: Located<string>): SchemaFiles | null {
    const files: { name: string; text: string }[] = [];
    const lastText = this.files.text(last);
    if (lastText === undefined) return null;
    const type = detectSchemaType(last.value, lastText);
    for (const path of paths) {
      const text = path === last ? lastText : this.files.text(path);
      if (text === undefined) return null;
      files.push({ name: path.value, text: type === 'AVRO' ? removeComments(text) : text });
      try {
        checkSchemaFiles({ type, files }, path === last);
      } catch (error) {
        if (!(error instanceof InvalidSchema)) throw error;
        return this.files.reject(path, error.problem) ?? null;
      }
    }
    return { type, files };
  }
}
