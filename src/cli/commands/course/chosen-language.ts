import { LANGUAGES } from '../../../common/model/text.js';
import { openProgressFile } from '../../progress.js';
import { isInCi } from '../../terminal/terminal.js';

/** Keeps the `--lang` of a person at a terminal for later commands, as a choice in the menu is kept. */
export function rememberLanguage(flags: { readonly lang?: string | undefined; readonly progress?: boolean }): void {
  const lang = LANGUAGES.find((each) => each === flags.lang);
  const { env, stdout } = process;
  // The menu gives --lang to each of its commands, even if the language is only that of the locale.
  if (!lang || flags.progress === false || !stdout.isTTY || isInCi(env) || env.INBOX_SIM_MENU) return;
  const store = openProgressFile(env);
  const progress = store.read();
  if (progress.lang !== lang) store.write({ ...progress, lang });
}
