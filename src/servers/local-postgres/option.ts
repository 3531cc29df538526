import { oldestVersion } from '../postgres/server/unavailable.ts';

/** The value of the `postgres` option that starts a temporary server. */
export const localServer = 'local';

/** The major versions that a user may ask for. */
export const versionRange = [oldestVersion, 99] as const;

const localeName = /^[a-z][\w.@() -]{0,99}$/i;

/** Only `initdb` knows whether the locale exists. Names on Windows contain spaces and parentheses. */
export function isLocaleName(text: string): boolean {
  return localeName.test(text);
}
