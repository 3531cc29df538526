import type { Run } from '../../../simulator/engine/run.js';
import { wordings } from '../../wording/wordings.js';

/** Returns details of unexpected violations that `runScenario()` cannot include in `problems`, one note per line. */
export function evidenceNotes(runs: readonly Run[], file: string): string {
  const { evidence: sentences, atEnd } = wordings.en;
  return runs
    .flatMap(({ branch, invariants }) =>
      invariants.flatMap(({ name, announced, evidence, furtherEvidence }) => {
        if (announced) return [];
        // The kind of a place alone is not worth repeating the problem for.
        const notes = evidence.flatMap(({ code, shownArgs }) =>
          shownArgs && !shownArgs.placeKind ? [sentences[code](shownArgs)] : [],
        );
        if (furtherEvidence > 0) notes.push(atEnd.evidenceCut(evidence.length, furtherEvidence));
        return notes.map((note) => `${[file, branch.name ?? [], name, note].flat().join(': ')}\n`);
      }),
    )
    .join('');
}
