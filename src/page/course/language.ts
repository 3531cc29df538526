// Chooses the language of a site's pages. A language in a link takes priority over the reader's earlier choice.

import { LANGUAGES, type Language } from '../../common/model/text.ts';

const KEY = 'inbox-sim:language';

/** Returns the reader's last choice, or else the first of the browser's languages that the site has. */
export function readerLanguage(): Language | undefined {
  const preferredCodes = [rememberedLanguage(), ...navigator.languages.map((tag) => tag.toLowerCase().split('-')[0])];
  return preferredCodes.find((code): code is Language => LANGUAGES.some((lang) => lang === code));
}

export function rememberLanguage(lang: string): void {
  try {
    sessionStorage.setItem(KEY, lang);
    localStorage.setItem(KEY, lang);
  } catch {
    // If storage is blocked, the URL still carries the choice from page to page.
  }
}

/**
 * Returns the language of the current history entry, whose URL names `linked`. Back and Forward return to an entry with
 * an outdated URL, so the reader's last choice in this tab applies there, until they follow a link to another language.
 */
export function entryLanguage(linked: string | undefined): string | undefined {
  // The frames of a page share the session storage, but may have different languages.
  if (parent !== window) return linked;
  try {
    const chosen = sessionStorage.getItem(KEY) ?? undefined;
    const isRevisited = history.state !== null;
    if (isRevisited) return chosen ?? linked;
    history.replaceState({}, '');
    if (linked !== chosen) sessionStorage.removeItem(KEY);
  } catch {
    // If storage is blocked, each entry keeps its own language.
  }
  return linked;
}

function rememberedLanguage(): string | null {
  try {
    return localStorage.getItem(KEY);
  } catch {
    return null;
  }
}
