import { isScalar } from 'yaml';
import { assertDefined } from '../../../../common/base/assert.ts';
import { limits } from '../../../../common/base/limits.ts';
import { IMPLICIT_COMMIT, NEXT_LINE, type Operation } from '../../../../common/model/names.ts';
import { type OperationSite, siteText } from '../../../../common/model/operation-site.ts';
import type { LocalText } from '../../../../common/model/text.ts';
import { quoteBlank } from '../../../../common/text/visible.ts';
import {
  type Entry,
  entries,
  list,
  mapping,
  optional,
  required,
  shorthand,
} from '../../../../common/yaml/collections.ts';
import type { Located, Reader } from '../../../../common/yaml/reader.ts';
import { described, integer, type Read, type Rule, text } from '../../../../common/yaml/rules.ts';
import { listProcessInstructions } from '../../../programs/inline/programs.ts';
import { describeOperation, programOperations } from '../../../programs/operations.ts';
import type { Request } from '../../../programs/ports.ts';
import type { Program } from '../../../programs/program.ts';
import { programOf } from '../../../programs/registry.ts';
import { type RequestValue, requestTexts } from '../../../programs/request.ts';
import type { OperationDone } from '../../../trace/event.ts';
import { fetchedRecords } from '../../../trace/fetched-records.ts';
import type { StepSkipped } from '../../../trace/skip-event.ts';
import { eventsOf, operationsSentByStep, type StepEvents } from '../../../trace/steps.ts';
import { firstCharacterOf } from '../../first-character.ts';
import { codeLineRule } from '../../grammar/values.ts';
import { linkCodeLine } from '../../link/code-line.ts';
import { findByName, type SymbolTable } from '../../link/symbol-table.ts';
import type { ProcessSpec } from '../../setup.ts';
import { defineWorldStep, type LinkContext, RESULT_KEYS } from '../step-type.ts';

/** Where a `run` step stops: when the process has nothing left to do, or before it sends an operation. */
export type StopCondition = 'idle' | (OperationSite & { readonly occurrence: number });

const untilRule = shorthand(
  'operation',
  mapping({
    operation: optional(text),
    line: optional(codeLineRule),
    occurrence: optional(integer(1, limits.faultOccurrence)),
  }),
);

const jsonLiteralPattern = /^(?:true|false|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?)$/;

/** A YAML number that JSON does not allow, such as `007`, stays a string. */
const requestValueRule: Rule<RequestValue> = {
  ...text,
  read: (node, reader) => {
    const source = text.read(node, reader)?.value;
    if (source === undefined) return undefined;
    const isLiteral = isScalar(node) && typeof node.value !== 'string' && jsonLiteralPattern.test(source);
    return isLiteral ? { literal: source } : source;
  },
};

const longForm = mapping({
  process: required(text),
  until: optional(untilRule),
  request: optional(entries(text, requestValueRule)),
  order: optional(
    described(
      'For a module: the operations to send. Each number is a position among those that are pending at that point.',
      list(integer(1, limits.modules.operations)),
    ),
  ),
});

/** For editors, which must also accept the form without a process. The step type `run-all` reads that form. */
const { required: requiredKeys, ...schemaOfKeys } = longForm.schema;
const onlyUntilIdle = { properties: { until: { const: 'idle' } }, required: ['until'], maxProperties: 1 };
const longFormSchema = { ...schemaOfKeys, if: onlyUntilIdle, else: { required: requiredKeys } };

export const run = defineWorldStep({
  grammar: described(
    'Lets a process handle one unit of work, or run to the point given in "until". With only "until: idle", runs all processes.',
    shorthand('process', { ...longForm, schema: longFormSchema }),
  ),
  link({ process: name, until: parsedUntil, request, order }, context) {
    const process = findProcess(name, context);
    if (!process) return undefined;
    const program = programOf(process);
    const until = parsedUntil ? linkUntil(parsedUntil, process, context) : null;
    const linkedRequest = request ? linkRequest(request, name, program, context.reader) : null;
    if (until === undefined || linkedRequest === undefined) return undefined;
    if (order && !process.module)
      return context.reader.unknownKey({ value: 'order', span: name.span }, ['process', 'until', 'request']);
    const positions = order && { order: order.map(({ value }) => value) };
    return { actor: process.name, until, request: linkedRequest, ...positions };
  },
  modifiers: ['fault'],
  expectKeys: RESULT_KEYS,
  operations: ({ actor }, symbols) =>
    targetableOperations(assertDefined(findByName(symbols.processes, actor), 'process'), symbols),
  formatScriptLine: ({ actor, until, request }) =>
    `run ${actor}${until ? ` until ${untilText(until)}` : ''}${request ? ` request ${requestText(request)}` : ''}`,
  subject: ({ until, request }) => ({
    ...(until ? { until: until === 'idle' ? 'idle' : until.operation } : {}),
    ...(until !== 'idle' && until?.codeLine ? { codeLine: until.codeLine } : {}),
    ...(request ? { text: requestText(request) } : {}),
  }),
  heading({ until, codeLine, text: request }, step) {
    const isSkipped = eventsOf(step.events, 'step-skipped').some(({ why, of }) => !of && skipsWholeRun.includes(why));
    if (isSkipped) return { en: 'cannot run', ru: 'не может работать' };
    if (until === 'idle') return { en: 'runs until idle', ru: 'обрабатывает всё, что есть' };
    const isPauseMissed = eventsOf(step.events, 'step-skipped').some(({ why, of }) => why === 'never-came' && !of);
    const place = codeLine ? { en: `line ${codeLine}`, ru: `строкой ${codeLine}` } : { en: until, ru: until };
    const withPause = ({ en, ru }: LocalText) =>
      until === undefined || until === NEXT_LINE || isPauseMissed
        ? { en, ru }
        : { en: `${en}, pauses before ${place.en}`, ru: `${ru}, пауза перед ${place.ru}` };
    if (request !== undefined)
      return withPause({ en: `handles a request (${request})`, ru: `принимает запрос (${request})` });
    if (step.events.some(({ kind }) => kind === 'still-asleep')) return { en: 'does not run', ru: 'не работает' };
    const fetch = findFetchInHeading(step);
    if (!fetch) {
      const [first] = operationsSentByStep(step);
      const isContinuation = first && describeOperation(first.name).isFollowUp;
      return isContinuation
        ? withPause({ en: 'continues', ru: 'продолжает' })
        : withPause({ en: 'runs', ru: 'работает' });
    }
    const records = fetchedRecords(fetch);
    if (records.length > 1)
      return withPause(describeBatch(records.map(({ event, offset }) => quoteBlank(event ?? `offset ${offset}`))));
    const [record] = records;
    if (!record) return { en: 'finds nothing to read', ru: 'не находит новых записей' };
    const { offset } = record;
    const event = record.event === null ? null : quoteBlank(record.event);
    return event === null
      ? withPause({ en: `reads offset ${offset}`, ru: `читает offset ${offset}` })
      : withPause({ en: `reads ${event} at offset ${offset}`, ru: `читает ${event}, offset ${offset}` });
  },
});

const skipsWholeRun: readonly StepSkipped['why'][] = ['dead', 'not-started', 'frozen', 'waiting'];

function describeBatch(names: readonly string[]): LocalText {
  const shown = (names.length > 3 ? [names[0], '…', names.at(-1)] : names).join(', ');
  return { en: `reads a batch (${shown})`, ru: `читает батч (${shown})` };
}

/** The fetch that the heading of a `run` step already reports. */
export function findFetchInHeading(step: StepEvents): OperationDone | undefined {
  const { action, subject } = step.began;
  if (action !== 'run' || subject.until === 'idle') return undefined;
  return operationsSentByStep(step).find(({ name, client, error }) => name === 'fetch' && client === 'ok' && !error);
}

/**
 * The operations that a fault or a pause can name. An external handler may replace any consumer, send any SQL and
 * reject records. A consumer produces only if its code does, or to the dead-letter topic of its group.
 */
function targetableOperations(process: ProcessSpec, { groups }: SymbolTable): readonly Operation[] {
  const lacksCommand = (operation: Operation) =>
    process.codeLines.length > 0 && listProcessInstructions(process).every(({ kind }) => kind !== operation);
  const sentOperations = programOperations(programOf(process)).filter(
    (operation) => (operation !== 'effect' && operation !== 'wait') || !lacksCommand(operation),
  );
  if (!process.consumer) return sentOperations;
  const hasDeadLetterTopic = findByName(groups, process.consumer.group)?.deadLetter !== undefined;
  const canProduce = hasDeadLetterTopic || process.sendsTo.length > 0 || process.module !== undefined;
  return [...new Set([...sentOperations, 'sql', 'produce'])].filter(
    (operation) => operation !== 'produce' || canProduce,
  );
}

function findProcess(name: Located<string>, { symbols, reader }: LinkContext): ProcessSpec | undefined {
  const actor = symbols.actor(name.value);
  if (!actor) return symbols.process(name);
  const writeExample = Object.hasOwn(actor.sessions, '') ? 'SELECT ...' : '{produce: ...}';
  return reader.report('actor-runs', name.span, {
    actor: actor.name,
    example: actor.consumer ? 'fetch' : writeExample,
  });
}

function linkUntil(
  until: Read<typeof untilRule>,
  process: ProcessSpec,
  { symbols, reader }: LinkContext,
): StopCondition | undefined {
  const { operation, line, occurrence, span } = until;
  if (line) {
    const site = linkCodeLine(line, operation?.value ?? null, process, reader);
    return site && { ...site, occurrence: occurrence?.value ?? 1 };
  }
  if (!operation) {
    const hasInvalidKey = 'operation' in until || 'line' in until;
    return hasInvalidKey ? undefined : reader.report('missing-key', firstCharacterOf(span), { keys: ['operation'] });
  }
  if (operation.value === 'idle')
    return occurrence ? reader.wrongValue(occurrence.span, 'occurrence-of-operation') : 'idle';
  if (operation.value === NEXT_LINE && !occurrence && process.programOptions.code !== undefined)
    return { operation: NEXT_LINE, occurrence: 1 };
  const stopPoints = ['idle', ...targetableOperations(process, symbols), IMPLICIT_COMMIT];
  if (!stopPoints.includes(operation.value)) return reader.unknownName('end-of-run', operation, stopPoints);
  return { operation: operation.value, occurrence: occurrence?.value ?? 1 };
}

/**
 * Validates a step's request: the program must accept requests, and the keys must be exactly those that it declares.
 */
function linkRequest(
  request: readonly Entry<RequestValue>[],
  process: Located<string>,
  { request: keys }: Program,
  reader: Reader,
): Request | undefined {
  if (!keys) return reader.wrongValue(process.span, { is: 'service', process: process.value }, process.value);
  const givenKeys = request.map(({ name }) => name);
  const unknownKeys = givenKeys.filter(({ value }) => keys.length > 0 && !keys.includes(value));
  for (const name of unknownKeys) reader.unknownKey(name, keys);
  if (unknownKeys.length > 0) return undefined;
  const missing = keys.filter((key) => !givenKeys.some(({ value }) => value === key));
  if (missing.length > 0) {
    const { start, end } = givenKeys[0]?.span ?? process.span;
    return reader.report('missing-key', { start, end: Math.min(end, start + 1) }, { keys: missing });
  }
  return Object.fromEntries(request.map(({ name, value }) => [name.value, value]));
}

function untilText(until: StopCondition): string {
  if (until === 'idle') return until;
  return until.occurrence > 1 ? `${siteText(until)} (#${until.occurrence})` : siteText(until);
}

export function requestText(request: Request): string {
  return Object.entries(requestTexts(request))
    .map(([key, value]) => `${key}: ${value}`)
    .join(', ');
}
