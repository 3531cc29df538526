import { verify as en, type VerifyWording } from '../verify/messages/verify.en.ts';
import { verify as ru } from '../verify/messages/verify.ru.ts';
import type { OutcomeName } from '../verify/verdict/severity.ts';
import type { ExplainWording } from './messages/explain.en.ts';
import { plainTerm, type Term } from './term.ts';
import type { TermKind } from './term-kinds.ts';

type Texts = Readonly<Record<string, string>>;

/** Keyed by the names of outcomes and schedule kinds. */
const lessonById: Texts = {
  lost: 'offset-before-commit',
  duplicated: 'processed-events',
  'half-done': 'dual-write-four-outcomes',
  parked: 'dead-letter-topic',
  twice: 'duplicate-900',
  hold: 'offset-before-commit',
  outage: 'storage-unavailable',
  'two-copies': 'concurrent-duplicate',
  blocked: 'poison-record',
  backlog: 'highest-offset-wins',
  retention: 'retention-before-restart',
  race: 'sequence-gap',
  rebalance: 'second-consumer-joins',
  poison: 'poison-record',
};

/** Search names besides the report labels. `doubled` is the outcome's code in JSON output. */
const synonyms: Readonly<Record<string, readonly string[]>> = {
  baseline: ['baseline run', 'эталонный прогон', 'эталон'],
  'side-effect': ['побочный эффект'],
  'recovery-timeout': ['таймаут восстановления'],
  duplicated: ['doubled'],
};

/**
 * The terms for `verify` outcomes and schedule kinds. They can also be found by their report labels, in both languages.
 */
export function verifyTerms({ verify }: ExplainWording): Term[] {
  const outcomes: Record<Exclude<OutcomeName, 'same'>, string> = verify.outcomes;
  const kindTexts = ({ kinds }: Pick<VerifyWording, 'kinds'>, field: 'name' | 'about'): Texts =>
    Object.fromEntries(Object.entries(kinds).map(([kind, texts]) => [kind, texts[field]]));
  const buildTerms = (kind: TermKind, texts: Texts, reportLabels: readonly Texts[]) =>
    Object.entries(texts).map(([name, text]) => ({
      ...plainTerm(kind, name, [text]),
      otherNames: [...reportLabels.flatMap((names) => names[name] ?? []), ...(synonyms[name] ?? [])],
      shownBy: lessonById[name] ?? null,
    }));
  return [
    ...buildTerms('word', verify.concepts, []),
    ...buildTerms('verify-outcome', outcomes, [en.names, ru.names]),
    ...buildTerms('verify-schedule', kindTexts(verify, 'about'), [kindTexts(en, 'name'), kindTexts(ru, 'name')]),
  ];
}

export function isVerifyTerm({ kind }: Term): boolean {
  return kind === 'verify-outcome' || kind === 'verify-schedule';
}
