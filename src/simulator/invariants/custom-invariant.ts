import { type LocalText, toOneLine } from '../../common/model/text.ts';
import type { QueryAnswered } from '../trace/store-event.ts';
import { addEvidence, newFindings, toVerdict } from './findings.ts';
import type { EvidenceTexts, Invariant } from './invariant.ts';

export const customEvidence = {
  'query-found-rows': ({ en = '', ru = '', row }) => {
    if (!row) return { en: toOneLine(en), ru: toOneLine(ru) };
    return {
      en: `${toOneLine(en)} (${row})`,
      ru: `${toOneLine(ru).replace(/\.$/, '')} (проверочный запрос вернул ${row}).`,
    };
  },
} satisfies EvidenceTexts;

type Code = keyof typeof customEvidence;

export const CHECK_TIMES = ['always', 'eventually'] as const;

/** `always` declares a safety property, and `eventually` a liveness property. */
export type CheckTime = (typeof CHECK_TIMES)[number];

/** An invariant that a scenario defines as a query. The engine runs the query, and each returned row is a violation. */
export interface CustomInvariantInfo {
  readonly name: string;
  readonly message: LocalText;
  readonly when?: CheckTime;
}

interface State {
  /** The query's latest result. With `always`, its first result that had rows. */
  lastResult: QueryAnswered | null;
}

const hasRows = ({ lastResult }: State) => lastResult !== null && lastResult.rows.length > 0;

const unnamedColumnPrefix = /^\?column\?=/;

export function createCustomInvariant({ name, message, when }: CustomInvariantInfo): Invariant<State, Code> {
  return {
    name,
    ...(when === 'always' && { isViolationFinal: true }),
    ...(when === 'eventually' && { waitsForWork: true }),
    initial: () => ({ lastResult: null }),
    step: (state, event) => {
      if (when === 'always' && hasRows(state)) return;
      if (event.kind === 'query-answered' && event.invariant === name) state.lastResult = event;
      // The query could not run, so its previous result is out of date.
      if (event.kind === 'step-skipped' && event.why === 'transaction-open') state.lastResult = null;
    },
    fingerprint: hasRows,
    interest: ({ kind }) => (kind === 'query-answered' || kind === 'step-skipped' ? 'event' : 'nothing'),
    verdict: ({ lastResult }) => {
      const findings = newFindings<Code>();
      if (!lastResult) return toVerdict(findings);
      findings.exercised = true;
      const { columns, rows } = lastResult;
      for (const row of rows) {
        const cells = columns.map((column, index) => `${column}=${row[index] ?? 'NULL'}`);
        const args = { ...message, row: cells.join(', ') };
        // PostgreSQL calls an unnamed column `?column?`. Reports omit that name and the constant of `SELECT 1`, but
        // stored output keeps both.
        const shownCells = cells
          .filter((cell) => cell !== '?column?=1')
          .map((cell) => cell.replace(unnamedColumnPrefix, ''));
        const shownArgs = { ...message, row: shownCells.join(', ') };
        // A query result does not show which step caused the violation.
        addEvidence(findings, {
          code: 'query-found-rows',
          step: 0,
          args,
          ...(shownArgs.row !== args.row && { shownArgs }),
        });
      }
      return toVerdict(findings);
    },
  };
}
