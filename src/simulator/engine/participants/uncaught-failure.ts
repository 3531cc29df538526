import { describeUncaught, ModuleFailed, type UncaughtError } from '../../../common/model/program-module.ts';
import type { Language } from '../../../common/model/text.ts';
import { escapeMultiline } from '../../../common/text/visible.ts';

/** The error that ends a command, or rejects a library call, because of uncaught errors in a module. */
export function toModuleFailure(errors: readonly UncaughtError[]): ModuleFailed {
  const describe = (language: Language) =>
    escapeMultiline(errors.map((error) => describeUncaught(error, language).join('\n  ')).join('\n'));
  return new ModuleFailed({ en: describe('en'), ru: describe('ru') }, 'defect', { cause: errors[0]?.cause });
}
