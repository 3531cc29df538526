import { formatLocation } from '../../common/model/place-text.ts';
import type { Language } from '../../common/model/text.ts';
import { quoteBlank, quoteBlankFields } from '../../common/text/visible.ts';
import type { EvidenceArgs } from '../invariants/invariant.ts';
import { type EvidenceSentences, evidenceSentences } from '../invariants/registry.ts';

/** The arguments that hold one value of the user's, and those that hold fields with their values. */
const valueArgs = ['event', 'later', 'wrote', 'saw', 'before'];
const fieldArgs = ['fact', 'key', 'row', 'item'];

function quoteBlankArgs(args: EvidenceArgs): EvidenceArgs {
  const quote = (name: string, text: string) => {
    // Next to an event, `key` is the key of its record.
    if (valueArgs.includes(name) || (name === 'key' && 'event' in args)) return quoteBlank(text);
    if (name === 'events' && text !== '') return text.split(', ').map(quoteBlank).join(', ');
    return fieldArgs.includes(name) ? quoteBlankFields(text) : text;
  };
  return Object.fromEntries(Object.entries(args).map(([name, text]) => [name, quote(name, text)]));
}

/**
 * Returns evidence messages with human-readable record and partition names. The raw arguments use the stored output
 * format. Text that users store needs `keepsBlanks`.
 */
export function readableEvidence(language: Language, { keepsBlanks = false } = {}): EvidenceSentences {
  const withReadableLocations = ({ record, partition, ...otherArgs }: EvidenceArgs): EvidenceArgs => {
    const recordArg = record === undefined ? {} : { record: formatLocation(record, language, 'inside') };
    const partitionArg = partition === undefined ? {} : { partition: formatLocation(partition, language, 'inside') };
    return { ...otherArgs, ...recordArg, ...partitionArg };
  };
  const sentences = Object.entries(evidenceSentences(language)).map(([code, sentence]) => [
    code,
    (args: EvidenceArgs, shownArgs = args) =>
      sentence(withReadableLocations(keepsBlanks ? shownArgs : quoteBlankArgs(shownArgs))),
  ]);
  return Object.fromEntries(sentences);
}
