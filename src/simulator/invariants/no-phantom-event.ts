import { recordName } from '../../common/model/record.ts';
import { sourceEventOf } from '../../common/model/sql.ts';
import {
  type DirtyReads,
  findAbortedEffects,
  mayReadDirty,
  newDirtyReads,
  trackDirtyReads,
} from './aborted-effects.ts';
import { eventKey, findBySourceId } from './event-ids.ts';
import { addEvidence, newFindings, toVerdict } from './findings.ts';
import { type BuiltInInvariant, type InvariantTexts, newDictionary } from './invariant.ts';
import { requiredRecordsByRow } from './row-records.ts';
import { isCommittedRecord } from './transactions.ts';

const texts = {
  explanation: {
    en: 'Every event in Kafka has a committed row in a "source" table. A service violates this when it publishes before the commit and the transaction then rolls back (the dual write problem). An aborted Kafka record does not count as an event, so the row, call or record that a read_uncommitted consumer derives from it violates this too.',
    ru: 'Для каждого события в Kafka есть закоммиченная строка в таблице с ролью "source". Нарушается, когда сервис публикует событие до commit, а транзакция откатывается (проблема dual write). Запись отменённой транзакции Kafka — не событие, поэтому строка, вызов или запись, которые сделал из неё консьюмер с read_uncommitted, тоже нарушение.',
  },
  lesson: 'dual-write-four-outcomes',
  notExercised: {
    en: 'There is no table with the role source, or no record in the log that carries an event.',
    ru: 'Нет таблицы с ролью source, или в логе нет записи с событием.',
  },
  evidence: {
    'event-without-fact': ({ event, record, table }) => ({
      en: `${record} carries ${event}, but ${table} never had a committed row for it.`,
      ru: `Событие ${event} ушло в Kafka (${record}), а его строку в ${table} так и не закоммитили.`,
    }),
    'row-of-aborted': ({ event, table, record }) => ({
      en: `${event} has a row in ${table}, but the transaction of ${record} did not commit.`,
      ru: `Событие ${event} попало в таблицу ${table}, хотя транзакция Kafka, в которой его отправили (${record}), не закоммичена.`,
    }),
    'call-of-aborted': ({ event, effect, record }) => ({
      en: `${effect} was called for ${event}, but the transaction of ${record} did not commit.`,
      ru: `Для события ${event} вызвали ${effect}, хотя транзакция Kafka, в которой его отправили (${record}), не закоммичена.`,
    }),
    'record-of-aborted': ({ event, topic, record }) => ({
      en: `${event} was forwarded to topic ${topic}, but the transaction of ${record} did not commit.`,
      ru: `Событие ${event} переслали в топик ${topic}, хотя исходная транзакция Kafka (${record}) не закоммичена.`,
    }),
  },
} satisfies InvariantTexts;

type Code = keyof typeof texts.evidence;

export interface State {
  /** Every event that has ever had a committed row in a `source` table. */
  readonly sourceEvents: Record<string, true>;
  /** The events that are in Kafka before the first step. Their rows may be long deleted, so they are not checked. */
  readonly initialEvents: Record<string, true>;
  readonly dirtyReads: DirtyReads;
}

/**
 * Compares the log with the source rows only when computing the verdict, so a row may be committed after its record is
 * sent.
 */
export const noPhantomEvent: BuiltInInvariant<State, Code> = {
  name: 'no-phantom-event',
  texts,
  needs: [],
  requiresClaim: false,
  isViolationFinal: false,
  waitsForWork: false,
  traits: {
    needsEventIds: true,
    dependsOnLogOrder: false,
    isCheckedThroughout: false,
    isCheckedAfterDrain: false,
    impact: 'incorrect-data',
    toleratedBy: 'nothing',
    reportsLostEvents: false,
  },
  initial: () => ({ sourceEvents: newDictionary(), initialEvents: newDictionary(), dirtyReads: newDirtyReads() }),
  step: (state, event, world) => {
    trackDirtyReads(state.dirtyReads, event, world);
    if (event.kind === 'record-appended' && event.initial && event.event !== null)
      state.initialEvents[event.event] = true;
    if (event.kind !== 'rows-committed') return;
    for (const { table, after } of event.changes) {
      const { info, eventType } = world.table(event.database, table);
      const id = sourceEventOf(info, after);
      if (id !== null) state.sourceEvents[eventKey(id, eventType)] = true;
    }
    // Fan-out records may have their own ids.
    for (const { parts } of requiredRecordsByRow(event, world)) {
      for (const { id } of parts) if (id !== null) state.sourceEvents[id] = true;
    }
  },
  interest: (event, { dirtyReads }) => {
    if (mayReadDirty(dirtyReads, event)) return 'logs';
    const isInitialRecord = event.kind === 'record-appended' && event.initial;
    return event.kind === 'rows-committed' || isInitialRecord ? 'event' : 'nothing';
  },
  verdict: ({ sourceEvents, initialEvents, dirtyReads }, world) => {
    const findings = newFindings<Code>();
    for (const evidence of findAbortedEffects(dirtyReads, world)) addEvidence(findings, evidence);
    const sources = world.tablesOf('source');
    const tables = sources.map(({ database, table }) => `${database}.${table.info.name}`).join(', ');
    for (const partitions of world.partitions.values()) {
      for (const stored of partitions.flatMap(({ records }) => records)) {
        const { record, event, step, transaction } = stored;
        if (event === null || initialEvents[event]) continue;
        findings.exercised ||= sources.length > 0 || transaction !== undefined;
        if (sources.length === 0) continue;
        const hadSourceRow = findBySourceId(sourceEvents, event, world);
        if (hadSourceRow || !isCommittedRecord(world, record)) continue;
        addEvidence(findings, {
          code: 'event-without-fact',
          step,
          args: { event, record: recordName(record), table: tables },
        });
      }
    }
    return toVerdict(findings);
  },
};
