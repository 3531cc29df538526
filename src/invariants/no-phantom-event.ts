import { recordName } from '../model/record.js';
import { sourceEventOf } from '../model/sql.js';
import { type BuiltInInvariant, byName, find, type InvariantTexts, noFindings, verdictOf } from './invariant.js';

const texts = {
  explanation: {
    en: 'Every event in Kafka has a committed row in a "source" table. A service violates this when it publishes before the commit and the transaction then rolls back.',
    ru: 'Для каждого события в Kafka есть закоммиченная строка в таблице с ролью "source". Нарушается, когда сервис публикует событие до commit, а транзакция откатывается.',
  },
  lesson: 'dual-write-four-outcomes',
  notExercised: {
    en: 'There is no table with the role source, or no record in the log that carries an event.',
    ru: 'Нет таблицы с ролью source, или в логе нет записи с событием.',
  },
  evidence: {
    'event-without-fact': ({ event, record, table }) => ({
      en: `${record} carries ${event}, but ${table} never had a committed row for it.`,
      ru: `В Kafka лежит событие ${event} (${record}), а закоммиченной строки для него в ${table} никогда не было.`,
    }),
  },
} satisfies InvariantTexts;

type Code = keyof typeof texts.evidence;

export interface State {
  /** Every event of which some source has ever had a committed row. */
  readonly facts: Record<string, true>;
}

/** Every event in the log tells of a fact: a row of it was committed in a source, or will be before the end. */
export const noPhantomEvent: BuiltInInvariant<State, Code> = {
  name: 'no-phantom-event',
  texts,
  initial: () => ({ facts: byName() }),
  step: (state, event, world) => {
    if (event.kind !== 'rows-committed') return;
    for (const { table, after } of event.changes) {
      const id = sourceEventOf(world.table(event.database, table).info, after);
      if (id !== null) state.facts[id] = true;
    }
  },
  interest: ({ kind }) => (kind === 'rows-committed' ? 'event' : 'nothing'),
  verdict: ({ facts }, world) => {
    const findings = noFindings<Code>();
    const sources = world.tablesOf('source');
    if (sources.length === 0) return verdictOf(findings);
    const tables = sources.map(({ database, table }) => `${database}.${table.info.name}`).join(', ');
    for (const partitions of world.partitions.values()) {
      for (const { record, event, step } of partitions.flatMap(({ records }) => records)) {
        if (event === null) continue;
        findings.exercised = true;
        if (facts[event]) continue;
        find(findings, {
          code: 'event-without-fact',
          step,
          args: { event, record: recordName(record), table: tables },
        });
      }
    }
    return verdictOf(findings);
  },
};
