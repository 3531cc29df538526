import { resolve } from 'node:path';
import { withLauncher } from '../common/api/launcher.ts';
import { findSourceRange } from '../common/yaml/rewrite.ts';
import { validateFile } from '../library/scenario/validate-file.ts';
import { scenarioIdIn } from '../simulator/commands/files/scenario-id.ts';
import { expandTargets, readTarget } from '../simulator/commands/scenario-paths.ts';
import { diagnoseScenario } from '../simulator/diagnosis/scenario.ts';
import { parseFile } from '../simulator/load/load.ts';
import {
  isValid,
  renderValidation,
  renderValidationJson,
  type ValidatedFile,
  warningCount,
} from '../simulator/report/errors/validation.ts';
import { exitCodes } from '../terminal/exit-codes.ts';
import { withoutSignalHandlers } from '../terminal/interrupt.ts';
import { standardOutput } from '../terminal/output.ts';
import { detectDiagnosticLayout, resolveLanguage } from '../terminal/terminal.ts';

export interface ValidateFlags {
  readonly format: 'text' | 'json';
  readonly strict?: boolean;
  readonly lang?: string;
}

/**
 * Validates scenarios, service files and courses without running them; by default, those in the current folder. Returns the
 * exit code.
 */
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
  const hasPassed = files.every(isValid) && !(flags.strict && warningCount(files) > 0);
  return hasPassed ? exitCodes.success : exitCodes.usage;
}

/** Validating a course also validates its custom lessons. */
function validateAll(targets: readonly string[]): ValidatedFile[] {
  const seenPaths = new Set(targets.map((path) => resolve(path)));
  const filesById = new Map<string, IdOwner>();
  return targets.flatMap((target) => {
    const lessons: string[] = [];
    const file = checkId(
      validateWithHints(target, (path) => lessons.push(path)),
      target,
      filesById,
    );
    const newLessons: string[] = [];
    for (const path of lessons) {
      if (seenPaths.has(resolve(path))) continue;
      seenPaths.add(resolve(path));
      newLessons.push(path);
    }
    return [file, ...newLessons.map((path) => validateWithHints(path))];
  });
}

interface IdOwner {
  readonly file: string;
  readonly path: string;
}

/** Reports a scenario whose id an earlier file has. `test` rejects such a pair too. */
function checkId(validated: ValidatedFile, target: string, filesById: Map<string, IdOwner>): ValidatedFile {
  const { file, text, diagnostics, isOtherKind } = validated;
  const id = isOtherKind || !isValid(validated) ? null : scenarioIdIn(text);
  if (id === null) return validated;
  const owner = filesById.get(id) ?? { file, path: resolve(target) };
  filesById.set(id, owner);
  if (owner.path === resolve(target)) return validated;
  const [start, end] = findSourceRange(text, ['id']);
  const args = { id, otherFile: owner.file };
  return { ...validated, diagnostics: [{ code: 'duplicate-name', args, span: { start, end } }, ...diagnostics] };
}

function validateWithHints(target: string, onLesson?: (path: string) => void): ValidatedFile {
  let path = target;
  const read = () => {
    const file = readTarget(target);
    path = file.path;
    return file;
  };
  const validated = validateFile(target, read, onLesson);
  const { text, isOtherKind } = validated;
  if (isOtherKind || !/\bcode\W?:/.test(text)) return validated;
  const parsed = parseFile({ path, text });
  if (parsed.kind === 'diagnostics') return validated;
  return { ...validated, diagnostics: diagnoseScenario(text, parsed, validated.diagnostics) };
}
