import { platform } from '#platform';
import { checkOptions, checkSignal } from '../../common/api/arguments.ts';
import { fileDocument } from '../../simulator/report/errors/validation.ts';
import { resolveSource } from './scenario-source.ts';
import type { ScenarioSource } from './scenario-types.ts';
import { validateFile } from './validate-file.ts';
import type { ValidateOptions, ValidationResult } from './validation-types.ts';

export async function checkAndValidate(source: ScenarioSource, options: ValidateOptions): Promise<ValidationResult> {
  const { target, read } = resolveSource(source);
  checkOptions(options, { signal: checkSignal });
  await platform.preloadStringWidth();
  options.signal?.throwIfAborted();
  return fileDocument(validateFile(target, read), 'en');
}
