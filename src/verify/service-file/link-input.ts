import type { Located, Reader } from '../../common/yaml/reader.ts';
import { parseTemplate, referenceText } from '../../common/yaml/template.ts';
import type { Content } from './bytes.ts';
import { counterNames, createCopy, repeatCount } from './counter.ts';
import type { ParsedCommand, ParsedInput } from './grammar.ts';
import { METHODS, type ParsedBytes, type ParsedHttp, type ParsedSave, type ParsedSend } from './grammar-input.ts';
import { serviceDefaults, serviceLimits } from './limits.ts';
import { contentTypes, hasOneOf, linkBytes, reportTemplate } from './link-parts.ts';
import type { SchemaLinker } from './link-schemas.ts';
import { withDecodedProtobuf } from './link-schemas.ts';
import { isJsonArray, listRecordLineNumbers, parseRecordLines, type RecordLine } from './record-lines.ts';
import type { Command, HttpInput, Input, RunInput, SendInput, Service, Template } from './service.ts';
import type { ServiceFiles } from './service-files.ts';
import { escapeTemplate, templateNames } from './template.ts';
import { expected, templateProblems } from './texts.ts';

export interface InputScope extends Pick<Service, 'topics' | 'processes' | 'helpers' | 'env'> {
  readonly files: ServiceFiles;
  readonly reader: Reader;
  readonly schemas: SchemaLinker;
  /** Links a command and validates its templates, except references to saved values. */
  command(parsed: ParsedCommand): Command;
}

/** The input scope plus the names saved by earlier inputs. */
type Scope = InputScope & { readonly saved: Set<string> };

/** A value such as `{base64: ...}`, which was probably meant for the `bytes` key. */
const bytesWrittenAsJson = /^\{"(?:\$?base64|\$file)":"[^"]*"\}$/;

/** A path starts with a slash or a saved value. */
const requestPathStart = /^(?:\/|\$\{saved\.)/;
/** Anything but a tab or printable ASCII. */
const invalidHeaderCharacter = /[^\t -~]/;
const commandKeys = ['cwd', 'env', 'database', 'save', 'idempotent', 'atomic'] as const;

export function linkInput(items: Located<readonly ParsedInput[]>, inputScope: InputScope): Input[] {
  const scope = { ...inputScope, saved: new Set<string>() };
  const { reader } = scope;
  const inputs: Input[] = [];
  // A draft already asks for input under `todo`.
  const isReported = reader.hasReportedIn(items.span) || reader.diagnostics.some(({ code }) => code === 'todo');
  if (items.value.length === 0 && !isReported) reader.wrongValue(items.span, expected.someInput);
  for (const item of items.value) {
    if (!hasOneOf(item, ['send', 'http', 'run'], reader)) continue;
    const commandOnlyKey = item.run ? undefined : commandKeys.find((key) => item[key] !== undefined);
    if (commandOnlyKey) reader.wrongValue(item.span, expected.besideRun(commandOnlyKey));
    if (item.send) inputs.push(...linkSend(item.send, scope));
    if (item.http) inputs.push(...linkHttp(item.http, scope));
    if (item.run) inputs.push(linkRun({ ...item, run: item.run }, scope));
    const repeat = (item.send ?? item.http)?.repeat;
    const copies = inputs.reduce((sum, input) => sum + repeatCount(input), 0);
    if (repeat && copies > serviceLimits.copies && !reader.hasReportedIn(repeat.span))
      reader.wrongValue(repeat.span, expected.fewerCopies, String(copies));
    if (inputs.length <= serviceLimits.inputs) continue;
    reader.wrongValue(item.send?.file?.span ?? item.span, expected.fewerInputs);
    break;
  }
  return inputs;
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
    const savedName = name.slice('saved.'.length);
    if (!saved.has(savedName)) reportTemplate(name, templateProblems.notSaved([...saved]), parsed.span, reader);
    return savedName;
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
  savedValueNames: string[],
  syntax?: 'json' | 'form',
): Linked {
  const template = { ...input, ...(savedValueNames.length > 0 && { savedValueNames }), ...(syntax && { syntax }) };
  return { ...createCopy(template, 1), ...(repeat && { repeat: { count: repeat.value, template } }) };
}

function checkCounterHasRepeat(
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
  const { topics, files, reader, schemas } = scope;
  if (!hasOneOf(send, ['value', 'bytes', 'file'], reader)) return [];
  if (send.value?.isJson && bytesWrittenAsJson.test(send.value.value ?? ''))
    reader.report('bytes-as-json', send.value.span, {});
  if (send.file && send.repeat) reader.wrongValue(send.repeat.span, expected.atMostOneOf(['file', 'repeat']));
  const topic = send.topic.value;
  const key = textOrBytes(send.key, scope);
  const value = textOrBytes(send.bytes ?? send.value, scope);
  const headers = (send.headers ?? [])
    .flat()
    .map((entry) => [entry.name.value, textOrBytes(entry.value, scope)] as const);
  const declaredTopic = topics.find(({ name }) => name === topic);
  const commonFields = {
    kind: 'send',
    topic,
    partition: send.partition?.value ?? null,
    key: key?.text ?? null,
    headers: headers.map(([name, content]) => [name, content?.text ?? null] as const),
    ...schemas.linkRecord(send, declaredTopic),
  } as const;
  const fileText = send.file && files.text(send.file);
  const lines: readonly RecordLine[] = send.file
    ? parseRecordFile(send.file, fileText, scope)
    : [{ value: value?.text ?? null }];
  const texts = [commonFields.key, value?.text ?? null, ...commonFields.headers.flat()];
  checkCounterHasRepeat(texts, send, scope);
  const savedValueNames = findSavedReferences(texts, send, scope);
  const records = lines.map((line) => {
    // A key or headers in the line replace those from the service file.
    const binary: ('key' | 'content' | number)[] = [];
    if (key?.isBinary && line.key === undefined) binary.push('key');
    if (value?.isBinary) binary.push('content');
    if (!line.headers) binary.push(...headers.flatMap(([, content], index) => (content?.isBinary ? index : [])));
    const encodedParts: ('key' | 'content')[] = [];
    if (commonFields.keySchema && send.key && !('value' in send.key) && line.key === undefined)
      encodedParts.push('key');
    if (commonFields.schema && send.bytes) encodedParts.push('content');
    const record: SendInput = {
      ...commonFields,
      ...line,
      ...(binary.length > 0 && { binary }),
      ...(encodedParts.length > 0 && { encodedParts }),
    };
    return withDecodedProtobuf(linkFirstCopy(record, send, savedValueNames, send.value?.isJson && 'json'));
  });
  schemas.check(records, send, listRecordLineNumbers(fileText ?? ''));
  const partitionCount = declaredTopic?.partitions ?? serviceDefaults.partitions;
  const outOfRange = records.find(({ partition }) => partition !== null && partition >= partitionCount);
  if (outOfRange && !reader.isBroken(topic)) {
    const partitionSource = outOfRange.partition === commonFields.partition ? send.partition : send.file;
    const { span } = partitionSource ?? send;
    reader.wrongValue(span, expected.partitionOf(topic, partitionCount), String(outOfRange.partition));
  }
  return records;
}

/** Parses a JSONL file. Templates are not supported there, so all text is escaped. */
function parseRecordFile(path: Located<string>, text: string | undefined, { files, reader }: Scope): RecordLine[] {
  const lines = text === undefined ? [] : parseRecordLines(text, serviceLimits.inputs);
  if (!Array.isArray(lines)) {
    files.reject(path, lines);
    return [];
  }
  if (text !== undefined && isJsonArray(text)) reader.report('array-as-record', path.span, { file: path.value });
  const escapeOrNull = (text: string | null) => text && escapeTemplate(text);
  return lines.map(({ key, value, headers, ...rest }) => ({
    ...rest,
    value: escapeOrNull(value),
    ...(key !== undefined && { key: escapeOrNull(key) }),
    ...(headers && { headers: headers.map(([name, header]) => [escapeTemplate(name), escapeOrNull(header)] as const) }),
  }));
}

function linkHttp(http: ParsedHttp, scope: Scope): HttpInput[] {
  const { reader } = scope;
  const method = hasOneOf(http, METHODS, reader) ? METHODS.find((method) => http[method]) : undefined;
  const path = method && http[method];
  if (path && !requestPathStart.test(path.value)) reader.wrongValue(path.span, expected.requestPath, path.value);
  const to = resolveTarget(http, scope);
  const kinds = ['json', 'form', 'body', 'bytes'] as const;
  const [kind, secondKind] = kinds.filter((candidate) => http[candidate]);
  if (secondKind) reader.wrongValue((http[secondKind] ?? http).span, expected.atMostOneOf(kinds));
  const headers = (http.headers ?? []).map(({ name, value }) => {
    if (invalidHeaderCharacter.test(value.value)) reader.wrongValue(value.span, expected.headerValue, value.value);
    return [name.value, value.value] as const;
  });
  if (kind && !headers.some(([name]) => /^content-type$/i.test(name)))
    headers.push(['content-type', contentTypes[kind]]);
  const form = http.form?.value.map(({ name, value }) => [name.value, value.value].map(urlEncodeLiterals).join('='));
  const content = textOrBytes(http.json ?? http.body ?? http.bytes, scope);
  const body = content?.text ?? form?.join('&') ?? null;
  const texts = [path?.value ?? null, body, ...headers.map(([, value]) => value)];
  checkCounterHasRepeat(texts, http, scope);
  const savedValueNames = findSavedReferences(texts, http, scope);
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
    ...(http.idempotent?.value === false && { isSentOnce: true }),
    ...(content?.isBinary && { binary: ['content'] }),
    ...saves,
  };
  return [linkFirstCopy(request, http, savedValueNames, kind === 'json' || kind === 'form' ? kind : undefined)];
}

/** Returns the process that receives a request. A helper, such as a token issuer, must be named explicitly. */
function resolveTarget({ to, span }: ParsedHttp, { processes, helpers, reader }: Scope): string {
  const names = [...processes, ...helpers].map(({ name }) => name);
  if (to && names.length > 0 && !names.includes(to.value)) reader.unknownName('process', to, names);
  if (!to && processes.length > 1 && !reader.hasReportedIn(span)) reader.report('missing-key', span, { keys: ['to'] });
  return to?.value ?? names[0] ?? '';
}

function urlEncodeLiterals(template: Template): Template {
  const parsed = parseTemplate(template);
  const parts = parsed.kind === 'wrong' ? [template] : parsed.template;
  return parts.map((part) => (typeof part === 'string' ? encodeURIComponent(part) : referenceText(part))).join('');
}

function linkRun(parsed: ParsedInput & ParsedCommand, scope: Scope): RunInput {
  const { processes } = scope;
  const command = scope.command(parsed);
  const texts = [command.run, command.cwd, ...Object.values(command.env)];
  const usedNames = texts.flatMap(templateNames);
  const sharedEnvNames = Object.values(scope.env).flatMap(templateNames);
  const isNamedIn = (names: readonly string[]) => (process: { readonly name: string }) =>
    names.some((name) => name.startsWith(`processes.${process.name}.`) || (name === 'port' && processes.length === 1));
  const namedProcesses = processes.filter(isNamedIn(usedNames));
  const targets =
    namedProcesses.length > 0
      ? namedProcesses
      : processes.filter((process) => process.port !== null || isNamedIn(sharedEnvNames)(process));
  const savedValueNames = findSavedReferences(texts, parsed, scope);
  return {
    kind: 'run',
    ...command,
    to: targets.map(({ name }) => name),
    idempotent: parsed.idempotent?.value ?? false,
    atomic: parsed.atomic?.value ?? null,
    ...(savedValueNames.length > 0 && { savedValueNames }),
    ...linkSaves(parsed.save, scope),
  };
}
