import type { TableRows } from '../trace/table-rows.ts';
import type { WorldState } from '../trace/world-state.ts';
import { addEvidence, type Findings, newFindings, toVerdict } from './findings.ts';
import type { BuiltInInvariant, InvariantTexts } from './invariant.ts';

const texts = {
  explanation: {
    en: 'Every inbox row (deduplication marker) has a matching row in an "effect" table, and vice versa. With only the inbox row, the event counts as processed and its data is lost. With only the "effect" row, the next delivery adds a duplicate.',
    ru: 'Запись в inbox и строка в таблице с ролью "effect" должны сохраняться вместе. Если есть только запись в inbox, событие считается обработанным, а данные потеряны. Если есть только строка, повторная доставка добавит вторую.',
  },
  lesson: 'split-transaction-bug',
  notExercised: {
    en: 'No event has a row in a table with the role marker or effect.',
    ru: 'Ни у одного события нет строки в таблице с ролью marker или effect.',
  },
  evidence: {
    'marker-without-row': ({ event, table, others }) => ({
      en: `${event} is marked as processed in ${table} but has no row${others ? ` in ${others}` : ''}.`,
      ru: `Событие ${event} отмечено в ${table} как обработанное, а строки${others ? ` в ${others}` : ''} нет.`,
    }),
    'row-without-marker': ({ event, table, others }) => ({
      en: `${event} has a row in ${table} but is not marked as processed${others ? ` in ${others}` : ''}.`,
      ru: `У ${event} есть строка в ${table}, а отметки об обработке${others ? ` в ${others}` : ''} нет.`,
    }),
  },
} satisfies InvariantTexts;

type Code = keyof typeof texts.evidence;

/** Compares the event ids in the `marker` and `effect` tables of each database, in both directions. */
export const markerWithRow: BuiltInInvariant<null, Code> = {
  name: 'marker-with-row',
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
    impact: 'early-warning',
    toleratedBy: 'nothing',
    reportsLostEvents: false,
  },
  initial: () => null,
  step: () => {},
  interest: () => 'nothing',
  verdict: (_, world) => {
    const findings = newFindings<Code>();
    for (const database of world.databases.keys()) checkDatabase(findings, world, database);
    return toVerdict(findings);
  },
};

function checkDatabase(findings: Findings<Code>, world: WorldState, database: string): void {
  const markers = world.tablesOf('marker', database).map(({ table }) => table);
  const effects = world.tablesOf('effect', database).map(({ table }) => table);
  const listNames = (tables: TableRows[]) => tables.map(({ info }) => `${database}.${info.name}`).join(', ');
  const reportUnmatched = (
    tables: TableRows[],
    counterparts: TableRows[],
    code: 'marker-without-row' | 'row-without-marker',
  ) => {
    for (const table of tables) {
      for (const event of table.events()) {
        findings.exercised = true;
        if (counterparts.some((other) => other.hasEvent(event, table.eventType))) continue;
        addEvidence(findings, {
          code,
          step: table.ofEvent(event)[0]?.step ?? 0,
          args: { table: `${database}.${table.info.name}`, event, others: listNames(counterparts) },
        });
      }
    }
  };
  reportUnmatched(markers, effects, 'marker-without-row');
  reportUnmatched(effects, markers, 'row-without-marker');
}
