import { ModuleStopped, SetupAborted, UsageError } from '../../../common/model/errors.ts';
import type { Language } from '../../../common/model/text.ts';
import { bugText } from '../../../terminal/version.ts';
import type { CaseResult, Finding } from '../../report/reporters/result.ts';
import { explainError } from '../../run/error-texts.ts';

export function classifyError(
  error: unknown,
  file: string,
  lang: Language,
  included: Finding['included'],
): Pick<Finding, 'code' | 'text'> & Pick<CaseResult, 'status'> {
  const explained = explainError(error, file, lang, included);
  if (explained instanceof UsageError) return { status: 'invalid', code: 'refused', text: explained.message };
  if (explained instanceof ModuleStopped && explained.failure.kind === 'defect')
    return { status: 'failed', code: 'stopped', text: explained.message };
  if (explained instanceof SetupAborted) return { status: 'inconclusive', code: 'stopped', text: explained.message };
  return { status: 'bug', code: 'bug', text: bugText(error) };
}
