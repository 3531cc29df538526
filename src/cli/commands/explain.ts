import { UsageError } from '../../app/errors.js';
import { renderTermList, renderTerms } from '../../explain/explain.js';
import { findMeanings, suggestedNames } from '../../explain/meanings.js';
import { explainWordings } from '../../explain/terms.js';
import { nearest } from '../../scenario/yaml/nearest.js';
import { visible } from '../../text/visible.js';
import { withLauncher } from '../launcher.js';
import { standardOutput } from '../output.js';
import { displayOf, languageOf } from '../terminal/terminal.js';

export interface ExplainFlags {
  readonly lang?: string;
}

/**
 * Explains the term or code that `words` spell together. Without words, lists all terms.
 * @throws UsageError for an unknown term, with suggestions.
 */
export async function explain(words: readonly string[], flags: ExplainFlags): Promise<number> {
  const lang = languageOf(flags.lang, process.stdout, process.env);
  const { columns } = displayOf(process.stdout, process.env, false);
  const name = words.join(' ').trim();
  const output = standardOutput(process.stdout);
  if (name === '') output.write(renderTermList(lang, columns));
  else {
    const terms = findMeanings(name, lang);
    if (terms.length === 0) {
      const suggestions = nearest(name.replace(/\s+/g, '-'), suggestedNames(lang));
      throw new UsageError(explainWordings[lang].unknown(visible(name), suggestions));
    }
    output.write(withLauncher(renderTerms(terms, lang, columns)));
  }
  await output.finish();
  return 0;
}
