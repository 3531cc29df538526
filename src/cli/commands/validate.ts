import { resolve } from 'node:path';
import { UsageError } from '../../app/errors.js';
import { parseFile } from '../../app/load.js';
import { parseCourseFile } from '../../app/load-course.js';
import { parseServiceFile } from '../../app/load-service.js';
import { escapeControlChars } from '../../common/text/visible.js';
import { normalizeSource } from '../../common/yaml/normalize-source.js';
import { withLauncher } from '../../library/launcher.js';
import {
  isValid,
  renderValidation,
  renderValidationJson,
  type ValidatedFile,
  warningCount,
} from '../../output/report/errors/validation.js';
import { detectFileKind } from '../../simulator/scenario/expand/definitions.js';
import { exitCodes } from '../exit-codes.js';
import { withoutSignalHandlers } from '../interrupt.js';
import { standardOutput } from '../output.js';
import { expandTargets, readTarget } from '../scenario-paths.js';
import { detectDiagnosticLayout, resolveLanguage } from '../terminal/terminal.js';

export interface ValidateFlags {
  readonly format: 'text' | 'json';
  readonly strict?: boolean;
  readonly lang?: string;
}

/** Validates scenarios, service files and courses without running them; by default, all lessons. Returns the exit code. */
export async function validate(paths: readonly string[], flags: ValidateFlags): Promise<number> {
  const lang = resolveLanguage(flags.lang, process.stdout, process.env);
  const files = await withoutSignalHandlers(() => validateAll(expandTargets(paths, 'keep')));
  const output = standardOutput(process.stdout);
  output.write(
    flags.format === 'json'
      ? renderValidationJson(files, lang)
      : withLauncher(renderValidation(files, lang, detectDiagnosticLayout(process.stdout, process.env))),
  );
  await output.finish();
  const passes = files.every(isValid) && !(flags.strict && warningCount(files) > 0);
  return passes ? exitCodes.success : exitCodes.usage;
}

/** Validating a course also validates its custom lessons. */
function validateAll(targets: readonly string[]): ValidatedFile[] {
  const named = new Set(targets.map((path) => resolve(path)));
  return targets.flatMap((target) => {
    const lessons: string[] = [];
    const file = validateFile(target, (path) => lessons.push(path));
    const others = lessons.filter((path) => !named.has(resolve(path)) && named.add(resolve(path)));
    return [file, ...others.map((path) => validateFile(path))];
  });
}

function validateFile(target: string, onLesson?: (path: string) => void): ValidatedFile {
  try {
    const { path, name, text } = readTarget(target);
    const kind = detectFileKind(text);
    // A typo in "chapters" must not cause a course to be treated as a scenario.
    const isCourse =
      kind === 'course' || (/(?:^|[/\\])course\.ya?ml$/.test(path) && !/^(?:steps|branches):/m.test(text));
    const course = isCourse ? parseCourseFile({ path, text }) : null;
    for (const { file } of course?.lessons ?? []) onLesson?.(file.path);
    const loaded =
      course?.loaded ?? (kind === 'service' ? parseServiceFile({ path, text }, 'check') : parseFile({ path, text }));
    const diagnostics = loaded.kind === 'diagnostics' ? loaded.diagnostics : loaded.warnings;
    return {
      file: name,
      text: normalizeSource(text),
      diagnostics,
      problem: null,
      isOtherKind: isCourse || kind === 'service',
    };
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return { file: escapeControlChars(target), text: '', diagnostics: [], problem: error.message };
  }
}
