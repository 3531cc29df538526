import type { DataInvariantTexts, Invariant } from '../invariant.ts';
import { copyMatchesSource, copyTexts } from './copy-matches-source.ts';
import { counterMatchesEvents, counterTexts } from './counter-matches-events.ts';
import { inTransitTexts } from './in-transit.ts';
import { factTexts, oncePerFact } from './once-per-fact.ts';
import type { DataInvariantKind, DataInvariantSpec } from './spec.ts';

export const dataInvariantTexts: Readonly<Record<DataInvariantKind, DataInvariantTexts>> = {
  'copy-matches-source': copyTexts,
  'once-per-fact': factTexts,
  'counter-matches-events': counterTexts,
};

export const dataEvidence = {
  ...copyTexts.evidence,
  ...factTexts.evidence,
  ...counterTexts.evidence,
  ...inTransitTexts,
};
export type DataEvidenceCode = keyof typeof dataEvidence;

export function createDataInvariant(spec: DataInvariantSpec): Invariant<unknown, DataEvidenceCode> {
  switch (spec.kind) {
    case 'copy-matches-source':
      return copyMatchesSource(spec);
    case 'once-per-fact':
      return oncePerFact(spec);
    case 'counter-matches-events':
      return counterMatchesEvents(spec);
  }
}
