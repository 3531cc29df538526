import type { Located, Reader } from '../../common/yaml/reader.js';
import { parseTemplate, referenceText } from '../../common/yaml/template.js';
import type { Content } from './bytes.js';
import { counterNames, createCopy, repeatCount } from './counter.js';
import type { ParsedCommand, ParsedInput } from './grammar.js';
import { METHODS, type ParsedBytes, type ParsedHttp, type ParsedSave, type ParsedSend } from './grammar-input.js';
import { serviceDefaults, serviceLimits } from './limits.js';
import { contentTypes, hasOneOf, linkBytes, reportTemplate } from './link-parts.js';
import { isJsonArray, parseRecordLines, type RecordLine } from './record-lines.js';
import type { Command, HttpInput, Input, RunInput, SendInput, Service, Template } from './service.js';
import type { ServiceFiles } from './service-files.js';
import { escapeTemplate, templateNames } from './template.js';
import { expected, templateProblems } from './texts.js';

export interface InputScope extends Pick<Service, 'topics' | 'processes' | 'helpers' | 'env'> {
  readonly files: ServiceFiles;
  readonly reader: Reader;
  /** Links a command and validates its templates, except references to saved values. */
  command(parsed: ParsedCommand): Command;
}

/** The input scope plus the names saved by earlier inputs. */
type Scope = InputScope & { readonly saved: Set<string> };

const commandKeys = ['cwd', 'env', 'database', 'save', 'idempotent', 'atomic'] as const;

export function linkInput(items: Located<readonly ParsedInput[]>, inputScope: InputScope): Input[] {
  const scope = { ...inputScope, saved: new Set<string>() };
  const { reader } = scope;
  const all: Input[] = [];
  if (items.value.length === 0 && !reader.hasReportedIn(items.span)) reader.wrongValue(items.span, expected.someInput);
  for (const item of items.value) {
    if (!hasOneOf(item, ['send', 'http', 'run'], reader)) continue;
    const misplaced = item.run ? undefined : commandKeys.find((key) => item[key] !== undefined);
    if (misplaced) reader.wrongValue(item.span, expected.besideRun(misplaced));
    if (item.send) all.push(...linkSend(item.send, scope));
    if (item.http) all.push(...linkHttp(item.http, scope));
    if (item.run) all.push(linkRun({ ...item, run: item.run }, scope));
    const repeat = (item.send ?? item.http)?.repeat;
    const copies = all.reduce((sum, input) => sum + repeatCount(input), 0);
    if (repeat && copies > serviceLimits.copies && !reader.hasReportedIn(repeat.span))
      reader.wrongValue(repeat.span, expected.fewerCopies, String(copies));
    if (all.length <= serviceLimits.inputs) continue;
    reader.wrongValue(item.send?.file?.span ?? item.span, expected.fewerInputs);
    break;
  }
  return all;
}

/** Returns the names of the saved values that the templates use, and reports undefined ones. */
function findSavedReferences(
  texts: readonly (Template | null)[],
  parsed: Pick<ParsedInput, 'span'>,
  { saved, reader }: Scope,
): string[] {
  const names = new Set(
    texts.flatMap((text) => templateNames(text ?? '')).filter((name) => /^saved(?:\.|$)/.test(name)),
  );
  return [...names].map((name) => {
    const used = name.slice('saved.'.length);
    if (!saved.has(used)) reportTemplate(name, templateProblems.notSaved([...saved]), parsed.span, reader);
    return used;
  });
}

function linkSaves(save: ParsedSave | undefined, { saved, reader }: Scope): Pick<HttpInput, 'saves'> {
  const saves = (save?.value ?? []).map(({ name, value }) => {
    if (saved.has(name.value)) reader.wrongValue(name.span, expected.otherSavedName);
    saved.add(name.value);
    return { name: name.value, from: value.value };
  });
  return saves.length > 0 ? { saves } : {};
}

/** Returns an input's first copy. Its templates are filled in immediately if it uses no saved values. */
function linkFirstCopy<Linked extends SendInput | HttpInput>(
  input: Linked,
  { repeat }: ParsedSend | ParsedHttp,
  uses: string[],
  syntax?: 'json' | 'form',
): Linked {
  const template = { ...input, ...(uses.length > 0 && { uses }), ...(syntax && { syntax }) };
  return { ...createCopy(template, 1), ...(repeat && { repeat: { count: repeat.value, template } }) };
}

function checkCounter(
  texts: readonly (Template | null)[],
  { repeat, span }: ParsedSend | ParsedHttp,
  { reader }: Scope,
): void {
  const counter = texts.flatMap((text) => templateNames(text ?? '')).find((name) => counterNames.includes(name));
  if (counter && !repeat && !reader.hasReportedIn(span))
    reportTemplate(counter, templateProblems.noRepeat, span, reader);
}

function textOrBytes(parsed: Located<string | null> | ParsedBytes | undefined, scope: Scope): Content | null {
  if (!parsed || 'value' in parsed)
    return typeof parsed?.value === 'string' ? { text: parsed.value, isBinary: false } : null;
  return linkBytes(parsed, scope.files, scope.reader);
}

function linkSend(send: ParsedSend, scope: Scope): SendInput[] {
  const { topics, files, reader } = scope;
  if (!hasOneOf(send, ['value', 'bytes', 'file'], reader)) return [];
  if (send.value?.isJson && /^\{"(?:\$?base64|\$file)":"[^"]*"\}$/.test(send.value.value ?? ''))
    reader.report('bytes-as-json', send.value.span, {});
  if (send.file && send.repeat) reader.wrongValue(send.repeat.span, expected.atMostOneOf(['file', 'repeat']));
  const topic = send.topic.value;
  const key = textOrBytes(send.key, scope);
  const value = textOrBytes(send.bytes ?? send.value, scope);
  const headers = (send.headers ?? [])
    .flat()
    .map((entry) => [entry.name.value, textOrBytes(entry.value, scope)] as const);
  const shared = {
    kind: 'send',
    topic,
    partition: send.partition?.value ?? null,
    key: key?.text ?? null,
    headers: headers.map(([name, content]) => [name, content?.text ?? null] as const),
  } as const;
  const lines: readonly RecordLine[] = send.file
    ? readRecordFile(send.file, files, reader)
    : [{ value: value?.text ?? null }];
  const texts = [shared.key, value?.text ?? null, ...shared.headers.flat()];
  checkCounter(texts, send, scope);
  const uses = findSavedReferences(texts, send, scope);
  const records = lines.map((line) => {
    const binary = [
      ...(key?.isBinary && line.key === undefined ? (['key'] as const) : []),
      ...(value?.isBinary ? (['content'] as const) : []),
      ...(line.headers ? [] : headers.flatMap(([, content], at) => (content?.isBinary ? at : []))),
    ];
    const record: SendInput = { ...shared, ...line, ...(binary.length > 0 && { binary }) };
    return linkFirstCopy(record, send, uses, send.value?.isJson && 'json');
  });
  const count = topics.find(({ name }) => name === topic)?.partitions ?? serviceDefaults.partitions;
  const outOfRange = records.find(({ partition }) => partition !== null && partition >= count);
  if (outOfRange && !reader.isBroken(topic)) {
    const { span } = (outOfRange.partition === shared.partition ? send.partition : send.file) ?? send;
    reader.wrongValue(span, expected.partitionOf(topic, count), String(outOfRange.partition));
  }
  return records;
}

/** Reads a JSONL file. Templates are not supported there, so all text is escaped. */
function readRecordFile(path: Located<string>, files: ServiceFiles, reader: Reader): readonly RecordLine[] {
  const text = files.text(path);
  const lines = text === undefined ? [] : parseRecordLines(text, serviceLimits.inputs);
  if (!Array.isArray(lines)) return files.reject(path, lines) ?? [];
  if (text !== undefined && isJsonArray(text)) reader.report('array-as-record', path.span, { file: path.value });
  const escaped = (text: string | null) => text && escapeTemplate(text);
  return lines.map(({ key, value, headers, ...rest }) => ({
    ...rest,
    value: escaped(value),
    ...(key !== undefined && { key: escaped(key) }),
    ...(headers && { headers: headers.map(([name, header]) => [escapeTemplate(name), escaped(header)] as const) }),
  }));
}

function linkHttp(http: ParsedHttp, scope: Scope): HttpInput[] {
  const { reader } = scope;
  const method = hasOneOf(http, METHODS, reader) ? METHODS.find((method) => http[method]) : undefined;
  const path = method && http[method];
  if (path && !/^(?:\/|\$\{saved\.)/.test(path.value)) reader.wrongValue(path.span, expected.requestPath, path.value);
  const to = resolveTarget(http, scope);
  const kinds = ['json', 'form', 'body', 'bytes'] as const;
  const [kind, second] = kinds.filter((candidate) => http[candidate]);
  if (second) reader.wrongValue((http[second] ?? http).span, expected.atMostOneOf(kinds));
  const headers = (http.headers ?? []).map(({ name, value }) => {
    if (/[^\t -~]/.test(value.value)) reader.wrongValue(value.span, expected.headerValue, value.value);
    return [name.value, value.value] as const;
  });
  if (kind && !headers.some(([name]) => /^content-type$/i.test(name)))
    headers.push(['content-type', contentTypes[kind]]);
  const form = http.form?.value.map(({ name, value }) => [name.value, value.value].map(formText).join('='));
  const content = textOrBytes(http.json ?? http.body ?? http.bytes, scope);
  const body = content?.text ?? form?.join('&') ?? null;
  const texts = [path?.value ?? null, body, ...headers.map(([, value]) => value)];
  checkCounter(texts, http, scope);
  const uses = findSavedReferences(texts, http, scope);
  const saves = linkSaves(http.save, scope);
  if (!path) return [];
  const request: HttpInput = {
    kind: 'http',
    to,
    method: method.toUpperCase(),
    path: path.value,
    headers: Object.fromEntries(headers),
    body,
    idempotent: http.idempotent?.value ?? false,
    ...(content?.isBinary && { binary: ['content'] }),
    ...saves,
  };
  return [linkFirstCopy(request, http, uses, kind === 'json' || kind === 'form' ? kind : undefined)];
}

/** Returns the process that receives a request. A helper, such as a token issuer, must be named explicitly. */
function resolveTarget({ to, span }: ParsedHttp, { processes, helpers, reader }: Scope): string {
  const names = [...processes, ...helpers].map(({ name }) => name);
  if (to && names.length > 0 && !names.includes(to.value)) reader.unknownName('process', to, names);
  if (!to && processes.length > 1 && !reader.hasReportedIn(span)) reader.report('missing-key', span, { keys: ['to'] });
  return to?.value ?? names[0] ?? '';
}

function formText(template: Template): Template {
  const parsed = parseTemplate(template);
  const parts = parsed.kind === 'wrong' ? [template] : parsed.template;
  return parts.map((part) => (typeof part === 'string' ? encodeURIComponent(part) : referenceText(part))).join('');
}

function linkRun(parsed: ParsedInput & ParsedCommand, scope: Scope): RunInput {
  const { processes } = scope;
  const command = scope.command(parsed);
  const texts = [command.run, command.cwd, ...Object.values(command.env)];
  const usedNames = texts.flatMap(templateNames);
  const shared = Object.values(scope.env).flatMap(templateNames);
  const isNamedIn = (names: readonly string[]) => (process: { readonly name: string }) =>
    names.some((name) => name.startsWith(`processes.${process.name}.`) || (name === 'port' && processes.length === 1));
  const named = processes.filter(isNamedIn(usedNames));
  const to =
    named.length > 0 ? named : processes.filter((process) => process.port !== null || isNamedIn(shared)(process));
  const uses = findSavedReferences(texts, parsed, scope);
  return {
    kind: 'run',
    ...command,
    to: to.map(({ name }) => name),
    idempotent: parsed.idempotent?.value ?? false,
    atomic: parsed.atomic?.value ?? null,
    ...(uses.length > 0 && { uses }),
    ...linkSaves(parsed.save, scope),
  };
}
