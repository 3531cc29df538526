// The uncaught errors that crashed an entry after a fault. They do not change the verdict.

import type { ProgramModule, UncaughtError } from '../../../common/model/program-module.ts';
import type { Language } from '../../../common/model/text.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';

export function listCrashWarnings(
  processes: readonly { readonly module?: ProgramModule | undefined }[],
): UncaughtError[] {
  return [...new Set(processes.flatMap(({ module }) => [...(module?.crashWarnings?.values() ?? [])]))];
}

export function describeCrashWarning({ process, location, message, fix }: UncaughtError, language: Language): string {
  const culprit = location ? `${process} (${location})` : process;
  const warning = {
    en: `Warning: after a fault, ${culprit} crashes with an uncaught error, and needs a restart: "${message}".`,
    ru: `Предупреждение: после сбоя ${culprit} падает с необработанной ошибкой, и ему нужен перезапуск: "${message}".`,
  };
  // An error's message may have several lines.
  return `${warning[language]} ${fix[language]}`.split(/\r?\n/).map(escapeControlChars).join('\n');
}
