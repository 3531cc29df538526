import type { DataInvariantTexts, Invariant } from '../invariant.js';
import { copyMatchesSource, copyTexts } from './copy-matches-source.js';
import { counterMatchesEvents, counterTexts } from './counter-matches-events.js';
import { inTransitTexts } from './in-transit.js';
import { factTexts, oncePerFact } from './once-per-fact.js';
import type { DataInvariantKind, DataInvariantSpec } from './spec.js';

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
