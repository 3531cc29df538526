import { isMap, isScalar, isSeq, type Node } from 'yaml';
import { assertDefined, unreachable } from '../../../common/base/assert.ts';
import { limits } from '../../../common/base/limits.ts';
import { parseDuration } from '../../../common/base/time.ts';
import type { ImpossibleFault, Span } from '../../../common/model/diagnostic.ts';
import {
  type Arrival,
  DELAY_KINDS,
  type DelayKind,
  effectOnRequest,
  FAULT_KINDS,
  type Fault,
  isCrash,
  isLoss,
  takesValue,
} from '../../../common/model/fault.ts';
import {
  type CommandOperation,
  isCommandOperation,
  isKafkaOperation,
  type Operation,
  SLOT_OPERATIONS,
  TRANSACTION_OPERATIONS,
} from '../../../common/model/names.ts';
import type { OperationSite } from '../../../common/model/operation-site.ts';
import { closesSession } from '../../../common/model/sql.ts';
import { type Field, mapping, optional } from '../../../common/yaml/collections.ts';
import { findSimilarNames } from '../../../common/yaml/nearest.ts';
import {
  type Located,
  type NodePair,
  pairsOf,
  type Reader,
  sourceOf,
  spanOf,
  valueNode,
} from '../../../common/yaml/reader.ts';
import { integer, type JsonSchema, oneOf, type Read, type Rule, text } from '../../../common/yaml/rules.ts';
import { injectableErrors } from '../../../servers/kafka/errors.ts';
import { allOperations } from '../../programs/operations.ts';
import type { PlannedFault } from '../scenario.ts';
import { type FaultTarget, suggestFault } from '../suggest/fault.ts';
import { codeLineRule } from './values.ts';

const plainKinds = FAULT_KINDS.filter((kind) => !takesValue(kind));

const isFaultKind = (word: string) => FAULT_KINDS.some((kind) => kind === word);

/** A fault without a value. An unknown word gets the list of all faults, including those that take a value. */
const plainKind: Rule<Located<(typeof plainKinds)[number]>> = {
  ...oneOf('fault', plainKinds),
  read: (node, reader) => {
    const kind = oneOf('fault', FAULT_KINDS).read(node, reader);
    if (!kind) return undefined;
    const { value, span } = kind;
    return takesValue(value) ? reader.wrongValue(span, { is: 'with-detail', kind: value }, value) : { value, span };
  },
};

const delayFields = Object.fromEntries(DELAY_KINDS.map((kind) => [kind, optional(text)])) as Record<
  DelayKind,
  Field<Located<string>, false>
>;

/** For example `{error: 53300, occurrence: 2}`, `{kind: lost-reply, noticed: later}` or `{delay: 5s}`. */
export const longForm = mapping({
  kind: optional(plainKind),
  error: optional(text),
  ...delayFields,
  noticed: optional(text),
  connection: optional({ ...text, schema: { enum: ['kept'] } }),
  retries: optional({ ...text, schema: { enum: ['fail'] } }),
  line: optional(codeLineRule),
  occurrence: optional(integer(1, limits.faultOccurrence)),
});

const oneFault: JsonSchema = { oneOf: [{ enum: plainKinds }, longForm.schema] };
/** One fault, or a list of faults for different occurrences of the operation. */
export const operationFaultsSchema: JsonSchema = {
  oneOf: [...(oneFault.oneOf as JsonSchema[]), { type: 'array', items: longForm.schema }],
};

/** The JSON Schema of the input of {@link readFaults}. */
export const faultSchema: JsonSchema = {
  oneOf: [
    { enum: plainKinds },
    longForm.schema,
    { type: 'array', items: longForm.schema },
    {
      type: 'object',
      properties: Object.fromEntries(allOperations.map((operation) => [operation, operationFaultsSchema])),
      minProperties: 1,
      additionalProperties: false,
    },
  ],
};

/** The facts about a step that are needed to read its faults. */
export interface FaultContext {
  readonly operations: readonly Operation[];
  /** The target of a fault that names no operation; null unless the step has exactly one. */
  readonly defaultOperation: Operation | null;
  linkLine(line: Located<number>, operation: Operation | null): OperationSite | undefined;
  /** The operations of the process's inline code, for error messages. */
  listCodeLines(): readonly FaultTarget[];
  isLaterLabel(name: string): boolean;
  /** A few labels of later steps, for error messages. */
  laterLabels(): readonly string[];
}

/**
 * Reads `fault: {operation: fault}`. The fault is a word, a mapping, or a list of mappings for several occurrences. A
 * step with a single operation may omit its name: `fault: lost-reply`. So may faults that name a `line`.
 */
export function readFaults(node: Node, context: FaultContext, reader: Reader): PlannedFault[] {
  const diagnosticsBefore = reader.diagnostics.length;
  const faults = readAnyForm(node, context, reader);
  if (reader.diagnostics.length === diagnosticsBefore) return faults;
  const targets = [...context.operations.map((operation) => ({ operation })), ...context.listCodeLines()];
  for (const [fault, operation] of splitFaults(node, context.defaultOperation, context))
    reader.addHelp(spanOf(fault), suggestFault(fault, operation, targets), diagnosticsBefore);
  return faults;
}

/** The single faults in a list or a mapping by operation, each with its operation if that is known. */
function splitFaults(node: Node, operation: Operation | null, context: FaultContext): [Node, Operation | null][] {
  if (isSeq(node) && node.items.length > 1) return (node.items as Node[]).map((item) => [item, operation]);
  const pairs = pairsOf(node);
  if (pairs.length === 0 || !pairs.every(({ key }) => context.operations.includes(wordOf(key))))
    return [[node, operation]];
  return pairs.flatMap((pair) => splitFaults(valueNode(pair), wordOf(pair.key), context));
}

function readAnyForm(node: Node, context: FaultContext, reader: Reader): PlannedFault[] {
  if (namesLines(node)) return readOccurrences(node, null, context, reader);
  const [first] = pairsOf(node);
  const omitsOperation =
    isScalar(node) || (isScalar(first?.key) && Object.hasOwn(longForm.fields, String(first.key.value)));
  if (omitsOperation && context.defaultOperation !== null) {
    const fault = readFault(node, context.defaultOperation, context, reader);
    return fault ? [fault] : [];
  }
  if (reportUnknownFault(node, reader)) return [];
  if (!isMap(node)) {
    reader.wrongType(node, 'faults-by-operation');
    return [];
  }
  if (!first || (omitsOperation && context.operations.length > 0)) {
    reader.wrongValue(spanOf(node), 'faults-by-operation');
    return [];
  }
  return pairsOf(node).flatMap((pair) => {
    const name = text.read(pair.key, reader);
    if (!name) return [];
    const operation = context.operations.find((candidate) => candidate === name.value);
    if (operation) return readOccurrences(valueNode(pair), operation, context, reader);
    reader.report('fault-not-in-step', name.span, { operation: name.value, known: context.operations });
    return [];
  });
}

function namesLines(node: Node): boolean {
  const forms = isSeq(node) ? (node.items as Node[]) : [node];
  return forms.length > 0 && forms.every((form) => pairsOf(form).some(({ key }) => wordOf(key) === 'line'));
}

function reportUnknownFault(node: Node, reader: Reader): boolean {
  const name = faultNames(node).find((candidate) => wordOf(candidate) !== '' && !isFaultKind(wordOf(candidate)));
  if (name) reader.unknownName('fault', { value: wordOf(name), span: spanOf(name) }, FAULT_KINDS);
  return name !== undefined;
}

/** Finds `timeout` in `timeout`, `[timeout]`, `{kind: timeout}` and `{timeout: 5s}`. */
function faultNames(node: Node): Node[] {
  if (isScalar(node)) return node.value === null || allOperations.includes(wordOf(node)) ? [] : [node];
  if (isSeq(node)) return (node.items as Node[]).flatMap(faultNames);
  const pairs = pairsOf(node);
  const kind = pairs.find(({ key }) => wordOf(key) === 'kind');
  if (kind) return [valueNode(kind)];
  const nonOptionPairs = pairs.filter(({ key }) => findSimilarNames(wordOf(key), optionKeys).length === 0);
  return nonOptionPairs.every(isUnknownFaultKey) ? nonOptionPairs.map(({ key }) => key) : [];
}

const optionKeys = Object.keys(longForm.fields).filter((key) => !isFaultKind(key));

/** A key whose value is a fault is treated as an operation name, even if it is misspelled. */
function isUnknownFaultKey(pair: NodePair): boolean {
  const key = wordOf(pair.key);
  const value = valueNode(pair);
  return (
    !isFaultKind(key) &&
    !allOperations.includes(key) &&
    isScalar(value) &&
    findSimilarNames(wordOf(value), FAULT_KINDS).length === 0
  );
}

function wordOf(node: Node): string {
  return isScalar(node) ? sourceOf(node) : '';
}

function readOccurrences(
  value: Node,
  operation: Operation | null,
  context: FaultContext,
  reader: Reader,
): PlannedFault[] {
  const nodes = isSeq(value) ? (value.items as Node[]) : [value];
  const faults = nodes.flatMap((node) => readFault(node, operation, context, reader) ?? []);
  const seenOccurrences = new Set<string>();
  for (const { occurrence, codeLine } of faults) {
    const key = `${codeLine} ${occurrence}`;
    if (seenOccurrences.has(key)) {
      reader.wrongValue(spanOf(value), { is: 'one-for-occurrence', occurrence });
    }
    seenOccurrences.add(key);
  }
  if (nodes.length === 0) reader.wrongValue(spanOf(value), 'faults-by-operation');
  return faults;
}

function readFault(
  node: Node,
  operation: Operation | null,
  context: FaultContext,
  reader: Reader,
): PlannedFault | undefined {
  const line = reader.lineAt(spanOf(node).start);
  if (isScalar(node) && operation !== null) {
    const kind = plainKind.read(node, reader);
    if (!kind) return undefined;
    return checkPossible({ line, operation, fault: { kind: kind.value }, occurrence: 1 }, kind.span, reader);
  }
  if (reportUnknownFault(node, reader)) return undefined;
  const form = longForm.read(node, reader);
  // An invalid `kind` was already reported, so do not also report it as missing.
  if (!form || (Object.hasOwn(form, 'kind') && !form.kind)) return undefined;
  const site = form.line ? context.linkLine(form.line, operation) : operation !== null && { operation };
  if (!site) return undefined;
  const { connection } = form;
  const losesReply = isLoss(form.kind?.value) && effectOnRequest(form.kind.value) === 'executed';
  const canKeepConnection = site.operation === 'commit' && losesReply && !form.noticed;
  if (connection && (connection.value !== 'kept' || !canKeepConnection)) {
    return reader.wrongValue(connection.span, 'connection-kept');
  }
  const firstAttempt = readLongForm(form, context, reader);
  const fault =
    firstAttempt && form.retries ? readRetries(form.retries, firstAttempt, site.operation, reader) : firstAttempt;
  return fault && checkPossible({ line, ...site, fault, occurrence: form.occurrence?.value ?? 1 }, form.span, reader);
}

function readRetries(retries: Located<string>, fault: Fault, operation: Operation, reader: Reader): Fault | undefined {
  const isRetried = ['fetch', 'produce', 'commit-offset', ...TRANSACTION_OPERATIONS].includes(operation);
  if (retries.value === 'fail' && isRetried) {
    if (fault.kind === 'error') return { ...fault, retries: 'fail' };
    if (isLoss(fault.kind)) return { ...fault, kind: fault.kind, retries: 'fail' };
  }
  return reader.wrongValue(retries.span, 'retries-fail');
}

type LongForm = Read<typeof longForm>;

function readLongForm(form: LongForm, context: FaultContext, reader: Reader): Fault | undefined {
  const givenKinds = [form.kind, form.error, ...DELAY_KINDS.map((kind) => form[kind])].filter(
    (part) => part !== undefined,
  );
  if (givenKinds.length !== 1) {
    return reader.wrongValue(form.span, 'one-kind-of-fault');
  }
  const noticed = form.noticed && readArrival(form.noticed, context, reader);
  if (form.noticed && !noticed) return undefined;
  if (form.noticed && !isLoss(form.kind?.value)) {
    return reader.wrongValue(form.noticed.span, 'noticed-beside-lost');
  }
  if (form.error) return { kind: 'error', code: form.error.value };
  for (const kind of DELAY_KINDS) {
    const arrival = form[kind];
    if (!arrival) continue;
    const until = readArrival(arrival, context, reader);
    return until && { kind, until };
  }
  const kind = assertDefined(form.kind, 'kind').value;
  if (!isLoss(kind)) return { kind };
  if (form.connection) return { kind, connection: 'kept' };
  return noticed ? { kind, noticed } : { kind };
}

/** Reads `later` (after the last step), a duration, or the label of a later step. */
function readArrival(name: Located<string>, context: FaultContext, reader: Reader): Arrival | undefined {
  if (name.value === 'later') return { at: 'end' };
  const milliseconds = parseDuration(name.value);
  if (milliseconds !== null) return { at: 'after', milliseconds };
  if (context.isLaterLabel(name.value)) return { at: 'step', label: name.value };
  return reader.wrongValue(name.span, { is: 'arrival', labels: context.laterLabels() }, name.value);
}

/** Reports a fault that cannot hit its operation. */
function checkPossible(planned: PlannedFault, span: Span, reader: Reader): PlannedFault | undefined {
  const reason = whyImpossible(planned.operation, planned.fault);
  if (reason === null) return planned;
  return reader.report('impossible-fault', span, {
    operation: planned.operation,
    fault: planned.fault.kind,
    ...reason,
  });
}

const effectErrorPattern = /^[A-Za-z0-9_]{1,60}$/;
const sqlStatePattern = /^[0-9A-Z]{5}$/;
/** The SQLSTATE classes for success, warning and no data. */
const nonErrorClassPattern = /^0[012]/;

interface Impossibility {
  readonly why: ImpossibleFault;
  readonly detail: string;
}

/** Explains why the fault cannot apply to the operation, or returns null if it can. */
export function whyImpossible(operation: Operation, fault: Fault): Impossibility | null {
  if (operation === 'begin-transaction') return isCrash(fault.kind) ? null : { why: 'no-request', detail: '' };
  if (isCommandOperation(operation)) return whyImpossibleInCommand(operation, fault);
  switch (fault.kind) {
    case 'crash-before':
    case 'crash-after':
      return null;
    case 'lost-request':
    case 'lost-reply': {
      const isSlotOperation = (SLOT_OPERATIONS as readonly string[]).includes(operation);
      return fault.noticed && (isKafkaOperation(operation) || isSlotOperation) ? { why: 'noticed', detail: '' } : null;
    }
    case 'error':
      return whyImpossibleError(operation, fault.code);
    case 'delay':
    case 'late-reply':
      if (operation === 'fetch') return { why: 'fetch-delay', detail: '' };
      return operation === 'join' || operation === 'leave' ? { why: 'member-delay', detail: '' } : null;
    default:
      return unreachable(fault);
  }
}

function whyImpossibleInCommand(operation: CommandOperation, fault: Fault): Impossibility | null {
  if (operation === 'effect') {
    if ('noticed' in fault && fault.noticed) return { why: 'noticed', detail: '' };
    const isWrongCode = fault.kind === 'error' && !effectErrorPattern.test(fault.code);
    return isWrongCode ? { why: 'effect-error', detail: fault.code } : null;
  }
  const isPlainLoss = fault.kind === 'lost-reply' && !fault.noticed && !fault.connection;
  const why = ({ wait: 'wait', respond: 'response' } as const)[operation];
  return isPlainLoss || fault.kind === 'crash-before' ? null : { why, detail: '' };
}

function whyImpossibleError(operation: Operation, code: string): Impossibility | null {
  if (isKafkaOperation(operation)) {
    const brokerErrors: readonly string[] =
      (injectableErrors as Partial<Record<Operation, readonly string[]>>)[operation] ?? [];
    return brokerErrors.includes(code) ? null : { why: 'broker-error', detail: brokerErrors.join(', ') };
  }
  if (!sqlStatePattern.test(code) || nonErrorClassPattern.test(code)) return { why: 'sqlstate', detail: code };
  return operation === 'rollback' && !closesSession(code) ? { why: 'rollback-error', detail: code } : null;
}
