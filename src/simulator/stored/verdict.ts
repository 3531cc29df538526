import type { Verdict } from '../../common/model/verdict.ts';
import { overallVerdict, type Run } from '../engine/run.ts';
import type { DocumentVerdict } from '../json-trace/document.ts';

/** Results and JSON traces say "announced" for "expected". */
const storedVerdicts: Readonly<Record<Verdict, DocumentVerdict>> = {
  'as-expected': 'as-announced',
  'not-as-expected': 'not-as-announced',
  inconclusive: 'inconclusive',
};

/** The overall verdict of the runs, in its stored spelling. */
export function storedVerdict(runs: readonly Run[]): DocumentVerdict {
  return storedVerdicts[overallVerdict(runs)];
}
