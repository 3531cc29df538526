// The errors that a module or an entry caught and logged during a counterexample.

import type { LoggedError } from '../../common/model/program-module.ts';
import type { Language, LocalText } from '../../common/model/text.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import type { Run } from '../../simulator/engine/run.ts';

const maxShown = 5;

const title = (process: string): LocalText => ({
  en: `Errors in the log of ${process}:`,
  ru: `Ошибки в логе ${process}:`,
});
const further = (count: number): LocalText => ({ en: `... ${count} more`, ru: `... ещё ${count}` });

/** A Kafka client logs each of its retries, so its lines matter only if the service has none of its own. */
export function selectLoggedErrors({ loggedErrors = [] }: Run): readonly LoggedError[] {
  const hasOwnError = (process: string) =>
    loggedErrors.some((error) => error.process === process && !error.isFromClient);
  return loggedErrors.filter(({ process, isFromClient }) => !isFromClient || !hasOwnError(process));
}

/** For each process: a heading, and then its errors. */
export function loggedErrorTexts(run: Run, language: Language): string[][] {
  const errors = selectLoggedErrors(run);
  return [...new Set(errors.map(({ process }) => process))].map((name) => {
    const lines = errors.filter(({ process }) => process === name).map(describeError);
    const omitted = lines.length > maxShown ? [further(lines.length - maxShown)[language]] : [];
    return [title(name)[language], ...lines.slice(0, maxShown), ...omitted];
  });
}

function describeError({ location, text, count }: LoggedError): string {
  return escapeControlChars(
    [...(location ? [`${location}:`] : []), text, ...(count > 1 ? [`(×${count})`] : [])].join(' '),
  );
}
