import type { Run } from '../../engine/run.ts';
import { readableEvidence } from '../../messages/readable-evidence.ts';
import { wordings } from '../../messages/wordings.ts';

/** Returns details of unexpected violations that `runScenario()` cannot include in `problems`, one note per line. */
export function evidenceNotes(runs: readonly Run[], file: string): string {
  const { atEnd } = wordings.en;
  const sentences = readableEvidence('en', { keepsBlanks: true });
  return runs
    .flatMap(({ branch, invariants }) =>
      invariants.flatMap(({ name, expectsViolation, evidence, furtherEvidence }) => {
        if (expectsViolation) return [];
        // `placeKind` changes only the wording, so such a note would just repeat the problem.
        const notes = evidence.flatMap(({ code, shownArgs }) =>
          shownArgs && !shownArgs.placeKind ? [sentences[code](shownArgs)] : [],
        );
        if (furtherEvidence > 0) notes.push(atEnd.evidenceTruncated(evidence.length, furtherEvidence));
        const location = branch.name === null ? file : `${file}: ${branch.name}`;
        return notes.map((note) => `${location}: ${name}: ${note}\n`);
      }),
    )
    .join('');
}
