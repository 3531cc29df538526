// Builds a challenge's scenario with the student's edits applied.

import { assertDefined } from '../../common/base/assert.ts';
import { limits } from '../../common/base/limits.ts';
import { isWarning } from '../../common/model/diagnostic.ts';
import { findDeclared } from '../../common/model/instance-name.ts';
import type { LocalText } from '../../common/model/text.ts';
import { findSourceRange, withBlocks } from '../../common/yaml/rewrite.ts';
import { findDefinedTables } from '../../servers/postgres/sql/defined-tables.ts';
import { withSeededFunctions } from '../../servers/postgres/sql/unrepeatable.ts';
import { type LoadedScenario, parseFile } from '../../simulator/load/load.ts';
import { CodeProblem, parseCode } from '../../simulator/programs/inline/code.ts';
import type { CodeRole } from '../../simulator/programs/inline/commands.ts';
import { diagnosticSentence } from '../../simulator/report/errors/diagnostics.ts';
import type { ChallengePart } from '../../simulator/scenario/challenge.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import { findViewError, lineAt, SchemaMismatchError, StudentCodeError } from './code-errors.ts';
import { challengeTexts } from './texts.ts';
import { normalizeTypography } from './typography.ts';

/** The student's text for each part, by part id. A missing part keeps its starter code. */
export type PartTexts = Readonly<Record<string, string>>;

export interface EditedChallenge {
  readonly source: string;
  readonly scenario: Scenario;
  readonly file: LoadedScenario['file'];
}

const yamlPathOf = ({ kind, of: owner }: ChallengePart) => [kind === 'code' ? 'processes' : 'databases', owner, kind];

export { normalizeTypography };

/** @throws StudentCodeError */
export function applyPartTexts({ file, scenario }: LoadedScenario, texts: PartTexts): EditedChallenge {
  const isModule = ({ kind, of: owner }: ChallengePart) =>
    kind === 'code' && findDeclared(owner, scenario.processes)?.module;
  const parts = assertDefined(scenario.challenge, 'challenge').parts.filter(
    (part) => part.solution !== null && !isModule(part),
  );
  const blocks = parts.map((part) => {
    const text = texts[part.id] ?? part.start;
    const error = findPartError(part, normalizeTypography(text), scenario);
    if (error) throw error;
    return toBlock(part, text);
  });
  const source = withBlocks(file.text, blocks);
  const loaded = parseFile({ ...file, text: source });
  if (loaded.kind === 'scenario') return { source, scenario: loaded.scenario, file };
  const problem = assertDefined(
    loaded.diagnostics.find(({ code }) => !isWarning(code)),
    'diagnostic',
  );
  const why = { en: diagnosticSentence(problem, 'en'), ru: diagnosticSentence(problem, 'ru') };
  for (const part of parts) {
    const viewError =
      problem.code === 'unknown-name' && findViewError(problem.args.name, part.id, texts[part.id] ?? '');
    if (viewError) throw viewError;
    const [start, end] = findSourceRange(source, yamlPathOf(part));
    const problemStart = problem.span.start;
    if (problemStart < start || problemStart >= end) continue;
    // Line 0 is the `|` that opens the block.
    const lineInPart = lineAt(source, problemStart) - lineAt(source, start);
    throw new StudentCodeError(
      part.id,
      lineInPart === 0 ? null : lineInPart,
      problem.code === 'wrong-code' ? problem.args.why : why,
    );
  }
  // A step of the challenge pauses or fails at a command that the student removed.
  if (problem.code === 'fault-not-in-step')
    throw new StudentCodeError(null, null, challengeTexts.keepCommand(problem.args.operation));
  if (problem.code === 'unknown-name' && problem.args.what === 'end-of-run')
    throw new StudentCodeError(null, null, challengeTexts.keepCommand(problem.args.name));
  // The diagnostic is about a key of the challenge, which the student has not written.
  const key = source.slice(problem.span.start, problem.span.end);
  throw new SchemaMismatchError(describeDroppedTable(key, parts, texts) ?? why);
}

/** Null unless `text` names a table of a starter schema that the student's schema lacks. */
function describeDroppedTable(text: string, parts: readonly ChallengePart[], texts: PartTexts): LocalText | null {
  const listTables = (sql: string) => findDefinedTables(sql).tables.map(({ name }) => name);
  for (const { id, of: database, start } of parts.filter(({ kind }) => kind === 'schema')) {
    const ownTables = listTables(texts[id] ?? start);
    const table = listTables(start).find((name) => !ownTables.includes(name) && text.split(/\W+/).includes(name));
    if (table) return challengeTexts.noTable(database, table);
  }
  return null;
}

/** The path and the value of a part in a scenario's YAML. */
export function toBlock(part: ChallengePart, text: string): readonly [path: string[], value: string] {
  // A text must not be empty, and a schema must not be read as a path or the name of a built-in schema.
  const suffix = part.kind === 'code' ? '\n' : '\n;\n--\n';
  return [yamlPathOf(part), withSeededFunctions(normalizeTypography(text)) + suffix];
}

/** Returns null if the text is short enough, and parses. */
export function findPartError(
  { id, kind, of: owner }: ChallengePart,
  text: string,
  { processes }: Scenario,
): StudentCodeError | null {
  if (text.trim().length > limits.partCharacters)
    return new StudentCodeError(id, null, challengeTexts.tooLong(limits.partCharacters));
  try {
    if (kind === 'code') parseCode(text, findDeclared(owner, processes)?.program as CodeRole);
    return null;
  } catch (error) {
    if (error instanceof CodeProblem) return new StudentCodeError(id, error.line, error.why);
    throw error;
  }
}
