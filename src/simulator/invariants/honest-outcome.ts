import { isApplied } from '../../common/model/names.ts';
import { recordName } from '../../common/model/record.ts';
import { addEvidence, type Findings, newFindings, toVerdict } from './findings.ts';
import type { BuiltInInvariant, InvariantTexts } from './invariant.ts';

const texts = {
  explanation: {
    en: 'When a handler returns applied or already-applied, the committed row exists at that moment. The outcome unknown claims nothing, so it never violates this.',
    ru: 'Если обработчик вернул applied или already-applied, строка в этот момент уже закоммичена. Результат unknown ничего не обещает, поэтому нарушением не бывает.',
  },
  lesson: 'split-transaction-bug',
  notExercised: {
    en: 'No consumer returned applied or already-applied for a record with an event, in a group with an "effect" table.',
    ru: 'Ни один консьюмер не вернул applied или already-applied для записи с событием в группе, у которой есть таблица с ролью effect.',
  },
  evidence: {
    'claim-without-row': ({ process, outcome, event, table }) => ({
      en: `${process} returned ${outcome} for ${event}, but ${table} had no committed row for it.`,
      ru: `${process} вернул ${outcome} для ${event}, а закоммиченной строки в ${table} не было.`,
    }),
  },
} satisfies InvariantTexts;

type Code = keyof typeof texts.evidence;

/** At each `applied` or `already-applied`, looks for the event's committed row in the group's `effect` tables. */
export const honestOutcome: BuiltInInvariant<Findings<Code>, Code> = {
  name: 'honest-outcome',
  texts,
  needs: ['outcomes'],
  requiresClaim: false,
  isViolationFinal: true,
  waitsForWork: false,
  traits: {
    needsEventIds: true,
    dependsOnLogOrder: false,
    isCheckedThroughout: true,
    isCheckedAfterDrain: false,
    impact: 'early-warning',
    toleratedBy: 'nothing',
    reportsLostEvents: false,
  },
  initial: newFindings,
  step: (findings, event, world) => {
    if (event.kind !== 'concluded' || !isApplied(event.outcome) || event.record.event === null) return;
    const group = world.processes.get(event.process)?.group;
    const effects = group == null ? [] : world.effectTablesOf(group);
    if (effects.length === 0) return;
    findings.exercised = true;
    const id = event.record.event;
    if (effects.some(({ table }) => table.ofEvent(id).length > 0)) return;
    addEvidence(findings, {
      code: 'claim-without-row',
      step: world.step,
      args: {
        process: event.process,
        outcome: event.outcome,
        event: id,
        record: recordName(event.record),
        table: effects.map(({ database, table }) => `${database}.${table.info.name}`).join(', '),
      },
    });
  },
  verdict: toVerdict,
  interest: ({ kind }) => (kind === 'concluded' ? 'rows' : 'nothing'),
};
