import { addEvidence, newFindings, toVerdict } from './findings.ts';
import type { BuiltInInvariant, InvariantTexts } from './invariant.ts';
import { timesInRussian } from './russian-times.ts';

const texts = {
  explanation: {
    en: 'Each event has at most one row in the tables with the role "effect". A consumer violates this when it treats a redelivered record as new: it has no inbox, or it writes the inbox row and the business data in separate transactions.',
    ru: 'В таблицах с ролью "effect" на каждое событие приходится не больше одной строки. Нарушается, когда консьюмер принимает дубль за новое событие: у него нет inbox или он пишет inbox и бизнес-данные в разных транзакциях.',
  },
  lesson: 'duplicate-900',
  notExercised: {
    en: 'No event has a row in a table with the role effect.',
    ru: 'Ни у одного события нет строки в таблице с ролью effect.',
  },
  evidence: {
    'rows-of-one-event': ({ event, table, count }) => ({
      en: `${event} has ${count} rows in ${table}.`,
      ru: `Событие ${event} записано в ${table} ${timesInRussian(count)}.`,
    }),
  },
} satisfies InvariantTexts;

type Code = keyof typeof texts.evidence;

/** Counts the committed rows of each event, separately in each `effect` table. */
export const oneRowPerEvent: BuiltInInvariant<null, Code> = {
  name: 'one-row-per-event',
  texts,
  needs: [],
  requiresClaim: false,
  isViolationFinal: false,
  waitsForWork: false,
  traits: {
    needsEventIds: false,
    dependsOnLogOrder: false,
    isCheckedThroughout: false,
    isCheckedAfterDrain: false,
    impact: 'incorrect-data',
    toleratedBy: 'nothing',
    reportsLostEvents: false,
  },
  initial: () => null,
  step: () => {},
  interest: () => 'nothing',
  verdict: (_, world) => {
    const findings = newFindings<Code>();
    for (const { database, table } of world.tablesOf('effect')) {
      for (const event of table.events()) {
        findings.exercised = true;
        const rows = table.ofEvent(event);
        if (rows.length <= 1) continue;
        addEvidence(findings, {
          code: 'rows-of-one-event',
          step: rows.at(-1)?.step ?? 0,
          args: { table: `${database}.${table.info.name}`, event, count: String(rows.length) },
        });
      }
    }
    return toVerdict(findings);
  },
};
