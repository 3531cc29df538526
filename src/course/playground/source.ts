import { limits } from '../../common/base/limits.ts';
import { UsageError } from '../../common/model/errors.ts';
import type { Language } from '../../common/model/text.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { findSimilarNames } from '../../common/yaml/nearest.ts';
import { catalog } from '../../simulator/catalog/catalog.ts';
import { type LoadedScenario, loadFile, parseFile } from '../../simulator/load/load.ts';
import { readScenario, type ScenarioFile } from '../../simulator/load/scenario-files.ts';
import { simulatorMessages } from '../../simulator/messages/simulator-messages.ts';
import type { Source } from './run-spec.ts';
import { withoutStaleExpectations } from './stale-expectations.ts';

const mebibyte = 1024 * 1024;

/**
 * Inline YAML gets an empty path, so that it can read only its attached `files`.
 * @throws UsageError
 */
export function toScenarioFile(source: Source): ScenarioFile {
  if ('lesson' in source) return readLesson(source.lesson);
  const name = 'scenario.yaml';
  const { length } = new TextEncoder().encode(source.text);
  if (length > limits.scenarioBytes)
    throw new UsageError(
      simulatorMessages().tooLarge(name, (length / mebibyte).toFixed(1), limits.scenarioBytes / mebibyte),
    );
  return { target: name, path: '', name, text: source.text, ...(source.files && { attached: source.files }) };
}

/** Reads a bundled lesson. The id may come from a URL, so it must never be treated as a path. */
function readLesson(id: string): ScenarioFile {
  const bundledIds = catalog().map((entry) => entry.id);
  if (bundledIds.includes(id)) return readScenario(id);
  throw new UsageError(
    simulatorMessages().noScenario(escapeControlChars(id), findSimilarNames(id, bundledIds).join(', '), null),
  );
}

/** @throws UsageError with all diagnostics, if the scenario has errors outside its expectations. */
export function loadSource(source: Source, lang: Language): LoadedScenario {
  const file = toScenarioFile(source);
  try {
    return loadFile(file, lang);
  } catch (error) {
    const parsed = parseFile(file);
    const repairedFile = parsed.kind === 'diagnostics' && withoutStaleExpectations(file, parsed.diagnostics);
    if (!repairedFile) throw error;
    return loadFile(repairedFile, lang);
  }
}

export async function sourceText({ source }: { readonly source: Source }): Promise<string> {
  return toScenarioFile(source).text;
}
