import { platform } from '#platform';
import { checkOptions, checkSignal } from '../../common/api/arguments.js';
import { fileDocument } from '../report/errors/validation.js';
import { resolveSource } from './scenario-source.js';
import type { ScenarioSource } from './scenario-types.js';
import { validateFile } from './validate-file.js';
import type { ValidateOptions, ValidationResult } from './validation-types.js';

export async function checkAndValidate(source: ScenarioSource, options: ValidateOptions): Promise<ValidationResult> {
  const { target, read } = resolveSource(source);
  checkOptions(options, { signal: checkSignal });
  await platform.preloadStringWidth();
  options.signal?.throwIfAborted();
  return fileDocument(validateFile(target, read), 'en');
}
