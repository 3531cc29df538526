import type { WorldState } from '../../trace/world-state.js';
import { addEvidence, newFindings, notJudged, verdictOf } from '../findings.js';
import type { DataInvariantTexts, Invariant, Verdict } from '../invariant.js';
import { fieldsOf, keyOf, type NamedRow, rowsOf, valuesText } from './fields.js';
import { type FactSpec, type TableRef, tableName } from './spec.js';

export const factTexts = {
  explanation: {
    en: 'A business fact, such as the payment of one order, has at most one row in a "table" or causes at most one outside call ("effect"). An inbox does not ensure this: a sender that retries with a new event id gets past it.',
    ru: 'На один бизнес-факт, например оплату заказа, приходится не больше одной строки в таблице ("table") или одного внешнего вызова ("effect"). Inbox этого не гарантирует: повтор с новым event_id он пропустит.',
  },
  example: 'invariants:\n  - once-per-fact: { table: shop.payments, fact: order_id }',
  evidence: {
    'rows-of-one-fact': ({ table, fact, count, events }) => ({
      en: `${table} has ${count} rows for ${fact}${events ? ` (events: ${events})` : ''}.`,
      ru: `Факт ${fact} записан в ${table} несколько раз (строк: ${count}${events ? `; события: ${events}` : ''}).`,
    }),
    'calls-for-one-fact': ({ effect, fact, count, events }) => ({
      en: `the effect ${effect} happened ${count} times for ${fact} (events: ${events}).`,
      ru: `Вызов ${effect} для ${fact} выполнен несколько раз (вызовов: ${count}; события: ${events}).`,
    }),
    'no-row-with-fact': ({ table, names }) => ({
      en: `No row in ${table} has a value for ${names}.`,
      ru: `В ${table} нет строк со значением в ${names}.`,
    }),
    'no-call-with-fact': ({ effect, names }) => ({
      en: `The effect ${effect} never happened for an event in Kafka that has ${names}.`,
      ru: `Вызов ${effect} не выполнялся ни для одного события из Kafka, в котором есть ${names}.`,
    }),
  },
} satisfies DataInvariantTexts;

type Code = keyof typeof factTexts.evidence;

/** A row or an outside call. */
interface Occurrence extends NamedRow {
  readonly event: string | null;
}

export function oncePerFact(spec: FactSpec): Invariant<null, Code> {
  return {
    name: spec.name,
    initial: () => null,
    step: () => {},
    interest: () => 'nothing',
    verdict: (_, world) => judge(spec, world),
  };
}

function judge({ target, fact }: FactSpec, world: WorldState): Verdict<Code> {
  const isTable = 'table' in target;
  const where = isTable ? { table: tableName(target) } : target;
  const byFact = new Map<string, [Occurrence, ...Occurrence[]]>();
  for (const each of isTable ? rowsIn(target, world) : callsOf(target.effect, fact, world)) {
    const key = keyOf(each.fields, fact);
    if (key === null) continue;
    const earlier = byFact.get(key);
    if (earlier) earlier.push(each);
    else byFact.set(key, [each]);
  }
  if (byFact.size === 0)
    return notJudged({
      code: isTable ? 'no-row-with-fact' : 'no-call-with-fact',
      args: { ...where, names: fact.join(', ') },
    });
  const findings = newFindings<Code>();
  findings.exercised = true;
  for (const all of byFact.values()) {
    const [first, second] = all;
    if (!second) continue;
    const events = [...new Set(all.flatMap(({ event }) => event ?? []))].join(', ');
    addEvidence(findings, {
      code: isTable ? 'rows-of-one-fact' : 'calls-for-one-fact',
      step: Math.max(first.step, second.step),
      args: { ...where, fact: valuesText(first.fields, fact), count: String(all.length), events },
    });
  }
  return verdictOf(findings);
}

function rowsIn(target: TableRef, world: WorldState): Occurrence[] {
  const eventColumn = world.table(target.database, target.table).info.binding?.eventColumn ?? 'event_id';
  return rowsOf(world, target).map((row) => ({ ...row, event: row.fields(eventColumn) ?? null }));
}

function callsOf(name: string, fact: readonly string[], world: WorldState): Occurrence[] {
  return world.ledger.flatMap(({ effect, event, step }) => {
    if (effect !== name || event === null) return [];
    const records = world.recordsOf(event).map(({ value }) => fieldsOf(value));
    const [fields, ...others] = records.filter((each) => keyOf(each, fact) !== null);
    // If one event id was reused for different facts, the call does not show which fact it was for.
    const isKnown = fields && others.every((other) => keyOf(other, fact) === keyOf(fields, fact));
    return isKnown ? [{ fields, event, step }] : [];
  });
}
