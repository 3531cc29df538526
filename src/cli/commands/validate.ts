import { UsageError } from '../../app/errors.js';
import { parseFile } from '../../app/load.js';
import { readScenario } from '../../app/scenario-files.js';
import { visible } from '../../report/text/visible.js';
import {
  type CheckedFile,
  isRight,
  renderValidation,
  renderValidationJson,
  warningCount,
} from '../../report/validation.js';
import { readableText } from '../../scenario/readable-text.js';
import { exitCodes } from '../exit.js';
import { withoutSignalHandlers } from '../interrupt.js';
import { standardOutput } from '../output.js';
import { scenariosNamed } from '../scenario-paths.js';
import { diagnosticPlace, languageOf } from '../terminal/terminal.js';

export interface ValidateFlags {
  readonly format: 'text' | 'json';
  readonly strict?: boolean;
  readonly lang?: string;
}

/** Checks scenario files without running them: all bundled ones where none is named. Returns the exit code. */
export async function validate(paths: readonly string[], flags: ValidateFlags): Promise<number> {
  const lang = languageOf(flags.lang, process.stdout, process.env);
  const files = await withoutSignalHandlers(() => scenariosNamed(paths).map(check));
  const output = standardOutput(process.stdout);
  output.put(
    flags.format === 'json'
      ? renderValidationJson(files, lang)
      : renderValidation(files, lang, diagnosticPlace(process.stdout, process.env)),
  );
  await output.finish();
  const right = files.every(isRight) && !(flags.strict && warningCount(files) > 0);
  return right ? exitCodes.asAnnounced : exitCodes.usage;
}

function check(wanted: string): CheckedFile {
  try {
    const { path, name, text } = readScenario(wanted);
    const loaded = parseFile({ path, text });
    const diagnostics = loaded.kind === 'scenario' ? loaded.warnings : loaded.diagnostics;
    return { file: name, text: readableText(text), diagnostics, problem: null };
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return { file: visible(wanted), text: '', diagnostics: [], problem: error.message };
  }
}
