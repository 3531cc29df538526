import { INVARIANTS } from '../../../common/model/names.ts';
import { type LocalText, toOneLine } from '../../../common/model/text.ts';
import type { Run } from '../../engine/run.ts';
import { type DataInvariantSpec, tableName } from '../../invariants/data/spec.ts';
import type { Formatter } from '../formatter.ts';
import { sentence } from './local-text.ts';

/** Describes an invariant's verdict. A custom invariant has a message only for its violation. */
export function verdictText(name: string, verdict: 'holds' | 'violated', { branch }: Run): LocalText {
  const builtIn = INVARIANTS.find((invariant) => invariant === name);
  const dataInvariant = branch.dataInvariants.find((invariant) => invariant.name === name);
  const customInvariant = branch.customInvariants.find((invariant) => invariant.name === name);
  return sentence((format) => {
    const { invariants, environment } = format.wording.moments;
    if (builtIn) return invariants[builtIn][verdict];
    if (dataInvariant) return dataSentences(dataInvariant, format)[verdict];
    if (customInvariant && verdict === 'violated') return toOneLine(customInvariant.message[format.language]);
    return verdict === 'holds' ? format.words.holdingNames(name, 1) : environment.violated(name);
  });
}

/** The sentences are under `dataInvariants` in the `moments.ts` of each language. */
function dataSentences(spec: DataInvariantSpec, { wording }: Formatter): Record<'holds' | 'violated', string> {
  const words = wording.moments.dataInvariants;
  switch (spec.kind) {
    case 'copy-matches-source': {
      const { copy, source } = spec;
      return words.copy(
        tableName(copy),
        'topic' in source ? words.topic(source.topic) : words.table(tableName(source)),
      );
    }
    case 'once-per-fact': {
      const { target, fact, source } = spec;
      let place: string;
      if ('effect' in target) place = words.calls(target.effect);
      else if ('output' in target) place = words.topic(target.output);
      else place = words.table(tableName(target));
      return words.fact(fact.length > 1 ? `(${fact.join(', ')})` : fact.join(), place, source !== null);
    }
    case 'counter-matches-events':
      return words.counter(`${tableName(spec.counter)}.${spec.counter.column}`, words.topic(spec.topic));
  }
}
