import { type LocalText, toOneLine } from '../../common/model/text.js';
import type { QueryAnswered } from '../trace/store-event.js';
import { addEvidence, newFindings, toVerdict } from './findings.js';
import type { EvidenceTexts, Invariant } from './invariant.js';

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

/** An invariant that a scenario defines as a query. The engine runs the query, and each returned row is a violation. */
export interface CustomInvariantInfo {
  readonly name: string;
  readonly message: LocalText;
}

interface State {
  /** The query's latest result. */
  last: QueryAnswered | null;
}

export function createCustomInvariant({ name, message }: CustomInvariantInfo): Invariant<State, Code> {
  return {
    name,
    initial: () => ({ last: null }),
    step: (state, event) => {
      if (event.kind === 'query-answered' && event.invariant === name) state.last = event;
      // The query could not run, so its previous result is out of date.
      if (event.kind === 'step-skipped' && event.why === 'transaction-open') state.last = null;
    },
    interest: ({ kind }) => (kind === 'query-answered' || kind === 'step-skipped' ? 'event' : 'nothing'),
    verdict: ({ last }) => {
      const findings = newFindings<Code>();
      if (!last) return toVerdict(findings);
      findings.exercised = true;
      const { columns, rows } = last;
      for (const row of rows) {
        const cells = columns.map((column, index) => `${column}=${row[index] ?? 'NULL'}`);
        const args = { ...message, row: cells.join(', ') };
        // `SELECT 1` returns a value that tells the reader nothing. Stored output keeps it.
        const shown = cells.filter((cell) => cell !== '?column?=1').map((cell) => cell.replace(/^\?column\?=/, ''));
        const shownArgs = { ...message, row: shown.join(', ') };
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
