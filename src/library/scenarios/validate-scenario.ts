import { platform } from '#platform';
import { fileDocument } from '../../output/report/errors/validation.js';
import { checkOptions, checkSignal } from '../arguments.js';
import type { ScenarioSource } from '../types/scenario.js';
import type { ValidateOptions, ValidationResult } from '../types/validation.js';
import { resolveSource } from './scenario-source.js';
import { validateFile } from './validate-file.js';

export async function checkAndValidate(source: ScenarioSource, options: ValidateOptions): Promise<ValidationResult> {
  const { target, read } = resolveSource(source);
  checkOptions(options, { signal: checkSignal });
  await platform.preloadStringWidth();
  options.signal?.throwIfAborted();
  return fileDocument(validateFile(target, read), 'en');
}
