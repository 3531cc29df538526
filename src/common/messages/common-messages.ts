import { en } from './general.en.ts';
import { ru } from './general.ru.ts';
import { currentLanguage } from './language.ts';

export function commonMessages(): typeof en {
  return { en, ru }[currentLanguage()];
}

/** Describes a file system error without the paths in its original message. */
export function fileErrorText(error: unknown): string {
  const { code, message } = error as Error & { readonly code?: string };
  const reasons: Readonly<Record<string, string>> = commonMessages().fileErrors;
  return reasons[code ?? ''] ?? code ?? message;
}
