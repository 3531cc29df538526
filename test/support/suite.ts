import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { relativeFileReader } from '../../src/simulator/load/scenario-files.ts';
import { detectFileKind } from '../../src/simulator/scenario/expand/definitions.ts';
import { loadScenario } from '../../src/simulator/scenario/load.ts';
import { declaredCases, type SuiteCase } from '../../src/simulator/suite/cases.ts';

const loadedCases = new Map<string, readonly SuiteCase[]>();

/**
 * The test cases that `inbox-sim test` would run for the scenarios in `folder`.
 * @throws if a scenario has an error or a warning.
 */
export function casesIn(folder: URL, prefix = ''): readonly SuiteCase[] {
  const key = `${folder.href}${prefix}`;
  const cases = loadedCases.get(key) ?? loadCases(folder, prefix);
  loadedCases.set(key, cases);
  return cases;
}

function loadCases(folder: URL, prefix: string): SuiteCase[] {
  const files = readdirSync(folder).filter((file) => file.startsWith(prefix) && file.endsWith('.yaml'));
  return files.sort().flatMap((file) => {
    const path = fileURLToPath(new URL(file, folder));
    const source = readFileSync(path, 'utf8');
    if (detectFileKind(source) === 'definitions') return [];
    const loaded = loadScenario(source, relativeFileReader(path));
    const diagnostics = loaded.kind === 'scenario' ? loaded.warnings : loaded.diagnostics;
    if (loaded.kind !== 'scenario' || diagnostics.length > 0)
      throw new Error(`${file}: ${JSON.stringify(diagnostics)}`);
    if (`${loaded.scenario.id}.yaml` !== file) throw new Error(`${file} has the scenario ${loaded.scenario.id}`);
    return declaredCases(loaded.scenario);
  });
}

/** Real-life failures: those in `test/suites/lessons/cases`, and those that exist only in the stored files of a release. */
export function realFailures(): SuiteCase[] {
  const own = casesIn(new URL('../suites/lessons/cases/', import.meta.url));
  const stored = casesIn(new URL('../compat/v0.1.0/scenarios/', import.meta.url), 'case-');
  return [...own, ...stored.filter(({ name }) => !own.some((suiteCase) => `case-${suiteCase.name}` === name))];
}
