import { formatLocation } from '../../common/model/place-text.js';
import type { Language } from '../../common/model/text.js';
import type { EvidenceArgs } from '../../simulator/invariants/invariant.js';
import { type EvidenceSentences, evidenceSentences } from '../../simulator/invariants/registry.js';

/**
 * Returns evidence messages with human-readable record and partition names. The raw arguments use the stored output
 * format.
 */
export function readableEvidence(language: Language): EvidenceSentences {
  const withReadableLocations = ({ record, partition, ...otherArgs }: EvidenceArgs): EvidenceArgs => {
    const recordArg = record === undefined ? {} : { record: formatLocation(record, language, 'inside') };
    const partitionArg = partition === undefined ? {} : { partition: formatLocation(partition, language, 'inside') };
    return { ...otherArgs, ...recordArg, ...partitionArg };
  };
  const sentences = Object.entries(evidenceSentences(language)).map(([code, sentence]) => [
    code,
    (args: EvidenceArgs, shownArgs = args) => sentence(withReadableLocations(shownArgs)),
  ]);
  return Object.fromEntries(sentences);
}
