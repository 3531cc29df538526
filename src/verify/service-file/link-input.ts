import type { Span } from '../../common/model/diagnostic.js';
import type { Located, Reader } from '../../common/yaml/reader.js';
import { METHODS, type ReadHttp, type ReadInput, type ReadSend } from './grammar.js';
import { serviceDefaults, serviceLimits } from './limits.js';
import { isArray, type RecordLine, recordLines } from './record-lines.js';
import type { HttpInput, Input, SendInput, Service } from './service.js';
import type { ServiceFiles } from './service-files.js';
import { expected } from './texts.js';

export interface InputScope {
  readonly topics: Service['topics'];
  readonly processes: readonly string[];
  readonly files: ServiceFiles;
  readonly reader: Reader;
}

export const contentTypes = {
  json: 'application/json',
  form: 'application/x-www-form-urlencoded',
  body: 'text/plain; charset=utf-8',
} as const;

export function linkInput(items: Located<readonly ReadInput[]>, scope: InputScope): Input[] {
  const { reader } = scope;
  const all: Input[] = [];
  if (items.value.length === 0 && !reader.hasReportedIn(items.span)) reader.wrongValue(items.span, expected.someInput);
  for (const item of items.value) {
    if (!hasOneOf(item, ['send', 'http'], reader)) continue;
    if (item.send) all.push(...linkSend(item.send, scope));
    if (item.http) all.push(...linkHttp(item.http, scope));
    if (all.length <= serviceLimits.inputs) continue;
    reader.wrongValue(item.send?.file?.span ?? item.span, expected.fewerInputs);
    break;
  }
  return all;
}

/** A key with a wrong name or value reads as missing, and already has its error. */
function hasOneOf<T extends { readonly span: Span }>(
  read: T,
  keys: readonly (keyof T & string)[],
  reader: Reader,
): boolean {
  const count = keys.filter((key) => read[key] !== undefined).length;
  if (count > 1 || (count === 0 && !reader.hasReportedIn(read.span)))
    reader.wrongValue(read.span, expected.oneOf(keys));
  return count === 1;
}

function linkSend(send: ReadSend, { topics, files, reader }: InputScope): SendInput[] {
  if (!hasOneOf(send, ['value', 'file'], reader)) return [];
  const topic = send.topic.value;
  const shared = {
    kind: 'send',
    topic,
    partition: send.partition?.value ?? null,
    key: send.key?.value ?? null,
    headers: (send.headers ?? []).flat().map(({ name, value }) => [name.value, value.value] as const),
  } as const;
  const lines = send.file ? linesOf(send.file, files, reader) : [{ value: send.value?.value ?? null }];
  const records = lines.map((line) => ({ ...shared, ...line }));
  const count = topics.find(({ name }) => name === topic)?.partitions ?? serviceDefaults.partitions;
  const beyond = records.find(({ partition }) => partition !== null && partition >= count);
  if (beyond && !reader.isBroken(topic)) {
    const { span } = (beyond.partition === shared.partition ? send.partition : send.file) ?? send;
    reader.wrongValue(span, expected.partitionOf(topic, count), String(beyond.partition));
  }
  return records;
}

function linesOf(path: Located<string>, files: ServiceFiles, reader: Reader): readonly RecordLine[] {
  const text = files.text(path);
  const lines = text === undefined ? [] : recordLines(text, serviceLimits.inputs);
  if (!Array.isArray(lines)) return files.refuse(path, lines) ?? [];
  if (text !== undefined && isArray(text)) reader.report('array-as-record', path.span, { file: path.value });
  return lines;
}

function linkHttp(http: ReadHttp, { processes, reader }: InputScope): HttpInput[] {
  const method = hasOneOf(http, METHODS, reader) ? METHODS.find((each) => http[each]) : undefined;
  const path = method && http[method];
  if (path && !path.value.startsWith('/')) reader.wrongValue(path.span, expected.requestPath, path.value);
  if (http.to && processes.length > 0 && !processes.includes(http.to.value))
    reader.unknownName('process', http.to, processes);
  if (!http.to && processes.length > 1 && !reader.hasReportedIn(http.span))
    reader.report('missing-key', http.span, { keys: ['to'] });
  const kinds = ['json', 'form', 'body'] as const;
  const [kind, second] = kinds.filter((each) => http[each]);
  if (second) reader.wrongValue((http[second] ?? http).span, expected.atMostOneOf(kinds));
  const headers = (http.headers ?? []).map(({ name, value }) => {
    if (/[^\t -~]/.test(value.value)) reader.wrongValue(value.span, expected.headerValue, value.value);
    return [name.value, value.value] as const;
  });
  if (kind && !headers.some(([name]) => /^content-type$/i.test(name)))
    headers.push(['content-type', contentTypes[kind]]);
  const form = http.form?.value.map(({ name, value }) => [name.value, value.value].map(encodeURIComponent).join('='));
  if (!path) return [];
  return [
    {
      kind: 'http',
      to: http.to?.value ?? processes[0] ?? '',
      method: method.toUpperCase(),
      path: path.value.replace(/[^!-~]+/g, encodeURIComponent),
      headers: Object.fromEntries(headers),
      body: http.json?.value ?? http.body?.value ?? form?.join('&') ?? null,
      idempotent: http.idempotent?.value ?? false,
    },
  ];
}
