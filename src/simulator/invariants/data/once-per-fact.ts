import type { LocalText } from '../../../common/model/text.ts';
import { receivedResponse } from '../../trace/step-facts.ts';
import type { WorldState } from '../../trace/world-state.ts';
import { addEvidence, type Findings, newFindings, notExercisedVerdict, toVerdict } from '../findings.ts';
import type { DataInvariantTexts, EvidenceArgs, Invariant, Verdict } from '../invariant.ts';
import { withRemovedRecords } from '../place-kind.ts';
import { timesInRussian } from '../russian-times.ts';
import { fieldsKey, keyTypes } from './comparison.ts';
import { type NamedRow, parseFields, readNamedRows, valuesText } from './fields.ts';
import { findInTransit, type InTransit } from './in-transit.ts';
import {
  abortedFacts,
  affectsFacts,
  collectFacts,
  countedRepeat,
  createDelayLookup,
  type FactHistory,
  mayHaveExternalCall,
  trackFacts,
} from './missing-facts.ts';
import { type FactSource, type FactSpec, type TableRef, tableName } from './spec.ts';
import { committedEvents, deadLetteredEvents } from './topic-events.ts';

export const factTexts = {
  explanation: {
    en: 'A business fact, such as the payment of one order, has at most one row in a "table", one external call ("effect") or one committed record in an "output" topic. An inbox does not ensure this: a sender that retries with a new event id bypasses deduplication. With "topic", each fact in that topic must have exactly one row, call or record by the end of the run. With "endpoint", so must each request that got a 2xx response.',
    ru: 'На один бизнес-факт, например оплату заказа, приходится не больше одной строки в таблице ("table"), одного внешнего вызова ("effect") или одной закоммиченной записи в топике ("output"). Inbox этого не гарантирует: повтор с новым event_id он пропустит. Если указан "topic", к концу прогона на каждый факт из топика нужна ровно одна строка, вызов или запись. Если указан "endpoint", строка нужна и на каждый запрос, получивший ответ 2xx.',
  },
  example: 'invariants:\n  - once-per-fact: { table: shop.payments, fact: order_id }',
  evidence: {
    'rows-of-one-fact': ({ table, fact, count, events }) => ({
      en: `${table} has ${count} rows for ${fact}${eventsInEnglish(events)}.`,
      ru: `Строка с ${fact} попала в таблицу ${table} ${timesInRussian(count)}${eventsInRussian(events)}.`,
    }),
    'calls-for-one-fact': ({ effect, fact, count, events }) => ({
      en: `${effect} was called ${count} times for ${fact}${eventsInEnglish(events)}.`,
      ru: `Вызов ${effect} для ${fact} выполнен ${timesInRussian(count)}${eventsInRussian(events)}.`,
    }),
    'fact-without-row': ({ table, ...source }) => ({
      en: `${describeSource(source).en}, but has no row in table ${table}.`,
      ru: `${describeSource(source).ru}, а в таблице ${table} такой строки нет.`,
    }),
    'response-without-row': ({ table, fact, endpoint }) => ({
      en: `${endpoint} told its client that the request with ${fact} succeeded, but table ${table} has no row for it.`,
      ru: `${endpoint} ответил клиенту, что запрос с ${fact} выполнен, а в таблице ${table} такой строки нет.`,
    }),
    'request-without-fact': ({ endpoint, names }) => ({
      en: `A request to ${endpoint} has no value for ${names}.`,
      ru: `В запросе к ${endpoint} нет значения ${names}.`,
    }),
    'fact-without-call': ({ effect, ...source }) => ({
      en: `${describeSource(source).en}, but ${effect} was never called for it.`,
      ru: `${describeSource(source).ru}, а вызова ${effect} так и не было.`,
    }),
    'records-of-one-fact': ({ output, fact, count }) => ({
      en: `${fact} has ${count} committed records in topic ${output}.`,
      ru: `Запись с ${fact} закоммичена в топик ${output} ${timesInRussian(count)}.`,
    }),
    'fact-without-record': ({ output, ...source }) => ({
      en: `${describeSource(source).en}, but has no committed record in topic ${output}.`,
      ru: `${describeSource(source).ru}, а в топике ${output} такой закоммиченной записи нет.`,
    }),
    'fact-of-aborted': ({ fact, topic }) => ({
      en: `${fact} was handled, but no transaction committed it to topic ${topic}.`,
      ru: `Событие с ${fact} обработано, хотя в топик ${topic} его так и не закоммитили.`,
    }),
    'no-record-with-fact': ({ output, names }) => ({
      en: `No committed record in topic ${output} has a value for ${names}.`,
      ru: `В топике ${output} нет закоммиченных записей со значением ${names}.`,
    }),
    'call-of-unknown-fact': ({ effect, fact }) => ({
      en: `It is unclear whether ${effect} was called for ${fact}: the check needs an event in Kafka with a unique id.`,
      ru: `Неясно, был ли вызов ${effect} для ${fact}: для этого в Kafka нужно событие с уникальным id.`,
    }),
    'no-event-with-fact': ({ topic, names }) => ({
      en: `No new event in topic ${topic} has a value for ${names}.`,
      ru: `В топике ${topic} нет новых событий со значением ${names}.`,
    }),
    'no-row-with-fact': ({ table, names }) => ({
      en: `No row in ${table} has a value for ${names}.`,
      ru: `В таблице ${table} нет строк со значением ${names}.`,
    }),
    'no-call-with-fact': ({ effect, names }) => ({
      en: `${effect} was never called for an event in Kafka that has ${names}.`,
      ru: `Вызов ${effect} не выполнялся ни для одного события из Kafka, в котором есть ${names}.`,
    }),
  },
} satisfies DataInvariantTexts;

function describeSource({ fact, topic, events, isRemoved }: EvidenceArgs): LocalText {
  return {
    en: `${fact} ${isRemoved ? 'was written to' : 'is in'} topic ${topic}${eventsInEnglish(events)}`,
    ru: `${isRemoved ? `В топик ${topic} записали` : `В топике ${topic} есть`} ${fact}${eventsInRussian(events)}`,
  };
}

function eventsInEnglish(events = ''): string {
  return events && ` (events: ${events})`;
}

function eventsInRussian(events = ''): string {
  if (events === '') return '';
  const noun = events.includes(', ') ? 'события' : 'событие';
  return ` (${noun} ${events})`;
}

type Code = keyof typeof factTexts.evidence | InTransit['code'];

/** The evidence codes for each kind of target. */
const codes = {
  table: { nothingToCheckCode: 'no-row-with-fact', duplicateCode: 'rows-of-one-fact', missingCode: 'fact-without-row' },
  effect: {
    nothingToCheckCode: 'no-call-with-fact',
    duplicateCode: 'calls-for-one-fact',
    missingCode: 'fact-without-call',
  },
  output: {
    nothingToCheckCode: 'no-record-with-fact',
    duplicateCode: 'records-of-one-fact',
    missingCode: 'fact-without-record',
  },
} as const;

function describeTarget({ target }: FactSpec) {
  if ('table' in target) return { targetArgs: { table: tableName(target) }, ...codes.table };
  return { targetArgs: target, ...('effect' in target ? codes.effect : codes.output) };
}

/** A row, an external call or a record. */
interface Occurrence extends NamedRow {
  readonly event: string | null;
}

export function oncePerFact(spec: FactSpec): Invariant<FactHistory, Code> {
  return {
    name: spec.name,
    ...((spec.source || spec.requests) && { waitsForWork: true }),
    initial: () => ({
      appended: [],
      output: { appended: [] },
      initialOffsets: {},
      acknowledgedFacts: [],
      repeatedCalls: [],
      isDrained: false,
      unfinished: null,
    }),
    step: (state, event, world) => trackFacts(spec, state, event, world),
    fingerprint: (state) => ({ ...state, repeatedCalls: state.repeatedCalls.map(({ event }) => event).sort() }),
    interest: (event) => {
      const hasHistory = spec.source || spec.requests || 'output' in spec.target;
      if (hasHistory && affectsFacts(event)) return 'event';
      if (spec.requests && event.kind === 'operation' && receivedResponse(event)) return 'event';
      return countedRepeat(spec, event) === null ? 'nothing' : 'event';
    },
    verdict: (state, world) => checkFacts(spec, state, world),
  };
}

function checkFacts(spec: FactSpec, state: FactHistory, world: WorldState): Verdict<Code> {
  const { fact } = spec;
  const { targetArgs, nothingToCheckCode, duplicateCode } = describeTarget(spec);
  const types = keyTypes(spec, world);
  const byFact = new Map<string, [Occurrence, ...Occurrence[]]>();
  for (const occurrence of findOccurrences(spec, state, world)) {
    const key = fieldsKey(occurrence.fields, fact, types);
    if (key === null) continue;
    const earlierOccurrences = byFact.get(key);
    if (earlierOccurrences) earlierOccurrences.push(occurrence);
    else byFact.set(key, [occurrence]);
  }
  // Before the run ends, the next step may still supply a missing row or call.
  const source = state.unfinished === null ? null : spec.source;
  const acknowledged = state.unfinished === null ? [] : state.acknowledgedFacts;
  if (byFact.size === 0 && !source && acknowledged.length === 0)
    return notExercisedVerdict({ code: nothingToCheckCode, args: { ...targetArgs, names: fact.join(', ') } });
  const findings = newFindings<Code>();
  findings.exercised = true;
  for (const occurrences of byFact.values()) {
    const [first, second] = occurrences;
    if (!second) continue;
    const events = [...new Set(occurrences.flatMap(({ event }) => event ?? []))].join(', ');
    addEvidence(findings, {
      code: duplicateCode,
      step: Math.max(first.step, second.step),
      args: { ...targetArgs, fact: valuesText(first.fields, fact), count: String(occurrences.length), events },
    });
  }
  const abortedKeys = source ? abortedFacts(source, types, state, world) : [];
  for (const key of abortedKeys) {
    const [first] = byFact.get(key ?? '') ?? [];
    if (!first) continue;
    const args = {
      ...targetArgs,
      topic: source?.topic ?? '',
      fact: valuesText(first.fields, fact),
      events: first.event ?? '',
    };
    addEvidence(findings, { code: 'fact-of-aborted', step: first.step, args });
  }
  const handledFactKeys = new Set(byFact.keys());
  const undecidedForEvents = source
    ? addUnhandledFacts({ ...spec, source }, handledFactKeys, findings, state, world)
    : undefined;
  const undecidedForRequests =
    acknowledged.length > 0 ? addUnstoredRequests(spec, handledFactKeys, findings, state, world) : undefined;
  const undecidedVerdict = undecidedForEvents ?? undecidedForRequests;
  const verdict = toVerdict(findings);
  return undecidedVerdict && verdict.verdict !== 'violated' ? undecidedVerdict : verdict;
}

/** Adds evidence for each acknowledged request without a row. Returns a verdict only if one cannot be checked. */
function addUnstoredRequests(
  spec: FactSpec,
  handledFactKeys: ReadonlySet<string>,
  findings: Findings<Code>,
  state: FactHistory,
  world: WorldState,
): Verdict<Code> | undefined {
  const { requests, target } = spec;
  if (!requests || !('table' in target)) return undefined;
  const { endpoint, fields: names } = requests;
  for (const fields of state.acknowledgedFacts.map(parseFields)) {
    const key = fieldsKey(fields, names, keyTypes(spec, world));
    if (key === null)
      return notExercisedVerdict({ code: 'request-without-fact', args: { endpoint, names: names.join(', ') } });
    if (handledFactKeys.has(key)) continue;
    const inTransit = findInTransit(target, [target.database], state, world);
    if (inTransit) return notExercisedVerdict(inTransit);
    const args = { table: tableName(target), fact: valuesText(fields, names), endpoint };
    addEvidence(findings, { code: 'response-without-row', step: 0, args });
  }
  return undefined;
}

/** Adds evidence for each fact that was never handled. Returns a verdict only if a fact cannot be checked. */
function addUnhandledFacts(
  spec: FactSpec & { readonly source: FactSource },
  handledFactKeys: ReadonlySet<string>,
  findings: Findings<Code>,
  state: FactHistory,
  world: WorldState,
): Verdict<Code> | undefined {
  const { target, source } = spec;
  const { topic } = source;
  const types = keyTypes(spec, world);
  const facts = collectFacts(source, types, state, world);
  if (facts.length === 0 && abortedFacts(source, types, state, world).size === 0)
    return notExercisedVerdict({ code: 'no-event-with-fact', args: { topic, names: source.fields.join(', ') } });
  const { targetArgs, missingCode } = describeTarget(spec);
  const calledEventIds = new Set(
    world.ledger.flatMap(({ effect, event }) => ('effect' in target && effect === target.effect ? [event] : [])),
  );
  const delayOf = createDelayLookup(spec, state, world);
  let undecidedVerdict: Verdict<Code> | undefined;
  const deadLetteredIds = deadLetteredEvents(world, 'table' in target ? target.database : undefined);
  for (const fact of facts.filter(({ key }) => !handledFactKeys.has(key))) {
    if (fact.events.some(({ id }) => deadLetteredIds.has(id))) {
      findings.exercised = true;
      continue;
    }
    const args = {
      ...targetArgs,
      topic,
      fact: fact.text,
      events: [...new Set(fact.events.map(({ id }) => id))].join(', '),
    };
    const evidence = { code: missingCode, step: 0, args };
    const isInTopic = fact.events.some(({ record }) => world.isInLog(record));
    const delay = delayOf(fact);
    if (delay) undecidedVerdict ??= notExercisedVerdict(delay);
    else if (mayHaveExternalCall(fact, calledEventIds))
      undecidedVerdict ??= notExercisedVerdict({ code: 'call-of-unknown-fact', args });
    else addEvidence(findings, isInTopic ? evidence : withRemovedRecords(evidence));
  }
  return undecidedVerdict;
}

function findOccurrences(
  { target, fact }: FactSpec,
  { output, repeatedCalls }: FactHistory,
  world: WorldState,
): Occurrence[] {
  if ('table' in target) return rowOccurrences(target, world);
  if ('effect' in target)
    return callOccurrences(
      [...world.ledger.filter(({ effect }) => effect === target.effect), ...repeatedCalls],
      fact,
      world,
    );
  return committedEvents(output, world).map(({ id, record }) => ({
    fields: parseFields(record.value),
    event: id,
    step: world.stored(record)?.step ?? 0,
  }));
}

function rowOccurrences(target: TableRef, world: WorldState): Occurrence[] {
  const eventColumn = world.table(target.database, target.table).info.binding?.eventColumn ?? 'event_id';
  return readNamedRows(world, target).map((row) => ({ ...row, event: row.fields(eventColumn) ?? null }));
}

function callOccurrences(
  calls: readonly Pick<Occurrence, 'event' | 'step'>[],
  fact: readonly string[],
  world: WorldState,
): Occurrence[] {
  return calls.flatMap(({ event, step }) => {
    if (event === null) return [];
    const records = world.recordsOf(event).map(({ value }) => parseFields(value));
    const [fields, ...others] = records.filter((record) => fieldsKey(record, fact, null) !== null);
    // If one event id was reused for different facts, the call does not show which fact it was for.
    const isUnambiguous =
      fields && others.every((other) => fieldsKey(other, fact, null) === fieldsKey(fields, fact, null));
    return isUnambiguous ? [{ fields, event, step }] : [];
  });
}
