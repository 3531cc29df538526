import { LANGUAGES } from '../../../common/model/text.ts';
import { wordings } from '../../../simulator/messages/wordings.ts';
import { diagnosticWordings } from '../../../simulator/report/errors/diagnostics.ts';

const serverCommand = {
  en: '“inbox-sim run FILE --postgres local” in a terminal',
  ru: '«inbox-sim run ФАЙЛ --postgres local» в терминале',
};

type Sentence = (...args: never[]) => string;

/** Rewords the messages that suggest a command-line flag, because a page has no flags. Affects the whole worker. */
export function adaptAdviceToPage(): void {
  for (const lang of LANGUAGES) {
    const { failure } = wordings[lang];
    Object.assign(failure, { raise: () => '' });
    for (const table of [failure.engine, diagnosticWordings[lang].sentences]) {
      for (const [key, write] of Object.entries<Sentence>(table)) {
        const reworded: Sentence = (...args) => write(...args).replace(/--postgres (?:local|URL)/, serverCommand[lang]);
        Object.assign(table, { [key]: reworded });
      }
    }
  }
}
