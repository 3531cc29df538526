import { recordName } from '../model/record.js';
import { sourceEventOf } from '../model/sql.js';
import { addEvidence, newFindings, verdictOf } from './findings.js';
import { type BuiltInInvariant, type InvariantTexts, newDictionary } from './invariant.js';
import { partsOfRows } from './row-records.js';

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
  /** Every event that has ever had a committed row in a `source` table. */
  readonly sourceEvents: Record<string, true>;
  /** The events that are in Kafka before the first step. Their rows may be long deleted, so they are not judged. */
  readonly initialEvents: Record<string, true>;
}

/** Compares the log with the source rows only at the verdict, so a row may be committed after its record is sent. */
export const noPhantomEvent: BuiltInInvariant<State, Code> = {
  name: 'no-phantom-event',
  texts,
  needs: [],
  initial: () => ({ sourceEvents: newDictionary(), initialEvents: newDictionary() }),
  step: (state, event, world) => {
    if (event.kind === 'record-appended' && event.initial && event.event !== null)
      state.initialEvents[event.event] = true;
    if (event.kind !== 'rows-committed') return;
    for (const { table, after } of event.changes) {
      const id = sourceEventOf(world.table(event.database, table).info, after);
      if (id !== null) state.sourceEvents[id] = true;
    }
    // The records of a fan-out may have ids of their own.
    for (const [, parts] of partsOfRows(event, world)) {
      for (const { id } of parts) if (id !== null) state.sourceEvents[id] = true;
    }
  },
  interest: (event) =>
    event.kind === 'rows-committed' || (event.kind === 'record-appended' && event.initial) ? 'event' : 'nothing',
  verdict: ({ sourceEvents, initialEvents }, world) => {
    const findings = newFindings<Code>();
    const sources = world.tablesOf('source');
    if (sources.length === 0) return verdictOf(findings);
    const tables = sources.map(({ database, table }) => `${database}.${table.info.name}`).join(', ');
    for (const partitions of world.partitions.values()) {
      for (const { record, event, step } of partitions.flatMap(({ records }) => records)) {
        if (event === null || initialEvents[event]) continue;
        findings.exercised = true;
        if (sourceEvents[event]) continue;
        addEvidence(findings, {
          code: 'event-without-fact',
          step,
          args: { event, record: recordName(record), table: tables },
        });
      }
    }
    return verdictOf(findings);
  },
};
