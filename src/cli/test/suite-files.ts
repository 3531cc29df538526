import { isAbsolute, relative, resolve } from 'node:path';
import { limits } from '../../common/base/limits.ts';
import { type Diagnostic, isEffectWarning, isWarning } from '../../common/model/diagnostic.ts';
import { UsageError } from '../../common/model/errors.ts';
import type { Language } from '../../common/model/text.ts';
import { blankUnsafe, escapeControlChars } from '../../common/text/visible.ts';
import { normalizeSource } from '../../common/yaml/normalize-source.ts';
import { mutantTexts } from '../../course/challenge/mutants/texts.ts';
import { programReplacer } from '../../simulator/commands/external-handler/program-flag.ts';
import type { ProgramFlags } from '../../simulator/commands/external-handler/program-options.ts';
import { scenarioInputPaths } from '../../simulator/commands/scenario-inputs.ts';
import { readTarget } from '../../simulator/commands/scenario-paths.ts';
import { checkFile } from '../../simulator/load/load.ts';
import { simulatorMessages } from '../../simulator/messages/simulator-messages.ts';
import { wordings } from '../../simulator/messages/wordings.ts';
import { includedPrefix } from '../../simulator/report/errors/diagnostic-location.ts';
import { diagnosticSentence, diagnosticWordings, spanFrame } from '../../simulator/report/errors/diagnostics.ts';
import { LineIndex } from '../../simulator/report/errors/line-index.ts';
import type { CaseResult, Finding } from '../../simulator/report/reporters/result.ts';
import { createCase, declaredCases, findVariantCase, type SuiteCase } from '../../simulator/suite/cases.ts';
import { writeStderr } from '../../terminal/stderr.ts';
import { ScenarioIds } from './scenario-ids.ts';

export interface SuiteFile {
  /** The path for messages: separated by `/`, and relative if the file is inside the current folder. */
  readonly file: string;
  readonly path: string;
  /** The lesson id or the path that `run` takes. */
  readonly target: string;
  readonly lineIndex: LineIndex;
  readonly warnings: readonly Finding[];
  /** Those of them that say that a part of the scenario does not act as on the real thing. */
  readonly effectWarnings: readonly Finding[];
  /** Another file with the same id, as a path for messages. */
  findDuplicate(): string | null;
}

/** A case to run, or a file with its precomputed result: an invalid scenario, or a snapshot without one. */
export type SuiteEntry = {
  readonly name: string;
  readonly file: string;
  /** The paths of the scenario and its SQL files. */
  readonly inputs: readonly string[];
} & (
  | { readonly kind: 'case'; readonly source: SuiteFile; readonly suiteCase: SuiteCase }
  | { readonly kind: 'invalid'; readonly result: CaseResult }
);

export interface Suite {
  readonly entries: readonly SuiteEntry[];
  /** The paths of all scenarios and their SQL files, including scenarios with no selected case. */
  readonly inputs: readonly string[];
}

export interface CaseSelection extends ProgramFlags {
  readonly variant?: string;
  readonly filter?: RegExp;
  readonly mutants?: boolean;
}

/** Loads the cases of the scenarios, in order. @throws UsageError if no case matches the variant and the filter. */
export function loadSuite(targets: readonly string[], selection: CaseSelection, lang: Language): Suite {
  const { variant, filter } = selection;
  const ids = new ScenarioIds();
  const files = targets.map((target) => loadSuiteFile(target, variant, ids, lang));
  const allEntries = files.flatMap(({ entries }) => entries);
  if (variant !== undefined && allEntries.length === 0)
    throw new UsageError(simulatorMessages().noCaseOfVariant(escapeControlChars(variant)));
  const selectedEntries = allEntries.filter(({ name, file }) => !filter || filter.test(name) || filter.test(file));
  if (selectedEntries.length === 0)
    throw new UsageError(simulatorMessages().noCaseFor(escapeControlChars(filter?.source ?? '')));
  const hasNoMutants = (entry: SuiteEntry) =>
    entry.kind === 'case' && entry.suiteCase.scenario.challenge?.kind !== 'fix';
  if (selection.mutants && selectedEntries.every(hasNoMutants)) throw new UsageError(mutantTexts.needsChallenge[lang]);
  const entries = selection.program ? externalHandlerEntries(selectedEntries, selection) : selectedEntries;
  return { entries, inputs: files.flatMap(({ inputs }) => inputs) };
}

/** Returns one case for each scenario in which `--program` replaces a process. Invalid files are kept. */
function externalHandlerEntries(allEntries: readonly SuiteEntry[], flags: ProgramFlags): readonly SuiteEntry[] {
  const firstEntryPerFile = allEntries.filter(({ file }, index) => file !== allEntries[index - 1]?.file);
  const scenarios = firstEntryPerFile.flatMap((entry) => (entry.kind === 'case' ? [entry.suiteCase.scenario] : []));
  if (scenarios.length === 0) return allEntries;
  const replacePrograms = programReplacer(scenarios, flags);
  const entries = firstEntryPerFile.flatMap((entry): SuiteEntry[] => {
    if (entry.kind === 'invalid') return [entry];
    const scenario = replacePrograms(entry.suiteCase.scenario);
    return scenario ? [{ ...entry, name: scenario.id, suiteCase: createCase(scenario, null) }] : [];
  });
  if (entries.length < firstEntryPerFile.length)
    writeStderr(`${simulatorMessages().programFlag.skippedScenarios(firstEntryPerFile.length - entries.length)}\n`);
  return entries;
}

function loadSuiteFile(target: string, variant: string | undefined, ids: ScenarioIds, lang: Language): Suite {
  let scenarioFile: ReturnType<typeof readTarget>;
  try {
    scenarioFile = readTarget(target);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return invalidFile(toDisplayPath(target), target, {
      code: 'unreadable',
      line: null,
      text: error.message,
      frame: [],
    });
  }
  const { path, name, text } = scenarioFile;
  const lineIndex = new LineIndex(normalizeSource(text));
  const file = path === target ? toDisplayPath(path) : name;
  const referencedPaths = new Set<string>();
  const loaded = checkFile({ path, text }, (path) => referencedPaths.add(path));
  const toFinding = (diagnostic: Diagnostic): Finding => {
    const { code, span } = diagnostic;
    const label = isWarning(code) ? `${diagnosticWordings[lang].warning} ${code}` : code;
    return {
      code: isWarning(code) ? 'warning' : 'diagnostic',
      line: lineIndex.at(span.start).line,
      text: `${includedPrefix(diagnostic)}${label}: ${diagnosticSentence(diagnostic, lang)}`,
      frame: spanFrame(lineIndex, span, limits.frameColumns),
    };
  };
  if (loaded.kind === 'diagnostics') {
    const findings = loaded.diagnostics.filter(({ code }) => !isWarning(code)).map(toFinding);
    const inputs = [path, ...referencedPaths];
    return { inputs, entries: invalidFile(file, path, ...findings).entries.map((entry) => ({ ...entry, inputs })) };
  }
  const { scenario } = loaded;
  const pathWithSameId = ids.add(scenario.id, path);
  if (pathWithSameId !== undefined) {
    const idLineIndex = lineIndex.text.split('\n').findIndex((line) => /^["']?id\b/.test(line));
    const line = idLineIndex < 0 ? 1 : idLineIndex + 1;
    const text = wordings[lang].suite.sameId(scenario.id, toDisplayPath(pathWithSameId));
    return invalidFile(file, path, { code: 'same-id', line, text, frame: singleLineFrame(lineIndex, line) });
  }
  const variantCase = variant === undefined ? null : findVariantCase(scenario, variant);
  const variantCases = variantCase ? [variantCase] : [];
  const cases = variant === undefined ? declaredCases(scenario) : variantCases;
  const findDuplicate = () => {
    const duplicate = ids.findDuplicate(scenario.id, path);
    return duplicate === undefined ? null : toDisplayPath(duplicate);
  };
  const warnings = loaded.warnings.map(toFinding);
  const effectWarnings = loaded.warnings.filter(({ code }) => isEffectWarning(code)).map(toFinding);
  const source = { file, path, target, lineIndex, warnings, effectWarnings, findDuplicate };
  const inputs = [...new Set([...scenarioInputPaths({ file: scenarioFile, scenario }), ...referencedPaths])];
  return {
    inputs,
    entries: cases.map((suiteCase) => ({ kind: 'case', name: suiteCase.name, file, inputs, source, suiteCase })),
  };
}

function invalidFile(file: string, path: string, ...findings: Finding[]): Suite {
  const entry: SuiteEntry = {
    kind: 'invalid',
    name: file,
    file,
    inputs: [path],
    result: { name: file, file, status: 'invalid', snapshot: null, findings },
  };
  return { entries: [entry], inputs: entry.inputs };
}

/** A code frame of one numbered line. */
export function singleLineFrame(lineIndex: LineIndex, line: number): string[] {
  return [` ${line} | ${blankUnsafe(lineIndex.line(line)).trimEnd()}`];
}

/** Makes a path inside the current folder relative. Other paths stay as the user wrote them. */
export function toDisplayPath(path: string): string {
  const relativePath = relative(process.cwd(), resolve(path));
  const startsInParent = /^\.\.([/\\]|$)/.test(relativePath);
  const isInside = relativePath !== '' && !isAbsolute(relativePath) && !startsInParent;
  return escapeControlChars((isInside ? relativePath : path).replaceAll('\\', '/'));
}
