// Chooses the initial language of a site's pages. A language in the URL takes priority over this choice.

import { LANGUAGES, type Language } from '../../common/model/text.js';

const KEY = 'inbox-sim:language';

/** Returns the reader's last choice, or else the first of the browser's languages that the site has. */
export function readerLanguage(): Language | undefined {
  const preferredCodes = [rememberedLanguage(), ...navigator.languages.map((tag) => tag.toLowerCase().split('-')[0])];
  return preferredCodes.find((code): code is Language => LANGUAGES.some((lang) => lang === code));
}

export function rememberLanguage(lang: string): void {
  try {
    localStorage.setItem(KEY, lang);
  } catch {
    // If storage is blocked, the URL still carries the choice from page to page.
  }
}

function rememberedLanguage(): string | null {
  try {
    return localStorage.getItem(KEY);
  } catch {
    return null;
  }
}
