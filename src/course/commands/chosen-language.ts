import { LANGUAGES } from '../../common/model/text.ts';
import { isInCi } from '../../terminal/terminal.ts';
import { isMenuChild } from './menu-child.ts';
import { openProgressFile } from './progress-store.ts';

/** Saves `--lang` for later commands in interactive use, just like a language chosen in the menu. */
export function rememberLanguage(flags: { readonly lang?: string | undefined; readonly progress?: boolean }): void {
  const lang = LANGUAGES.find((language) => language === flags.lang);
  const { env, stdout } = process;
  const isInteractive = stdout.isTTY && !isInCi(env);
  if (!lang || flags.progress === false || !isInteractive) return;
  // The menu passes --lang to every command, even if the language only came from the locale.
  if (isMenuChild()) return;
  const store = openProgressFile(env);
  const progress = store.read();
  if (progress.lang !== lang) store.write({ ...progress, lang });
}
