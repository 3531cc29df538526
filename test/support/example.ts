import { type Diagnostic, SERVICE_CODES } from '../../src/common/model/diagnostic.ts';
import { diagnoseScenario } from '../../src/simulator/diagnosis/scenario.ts';
import { readAttached } from '../../src/simulator/load/attached-files.ts';
import { loadScenario } from '../../src/simulator/scenario/load.ts';
import { loadService } from '../../src/verify/service-file/load.ts';
import type { LoaderHost } from '../../src/verify/service-file/service-files.ts';

/** The files that the examples refer to. */
export const exampleFiles = readAttached({
  'db/V1__tables.sql': 'CREATE TABLE t (a int)',
  'db/V2_index.sql': 'CREATE INDEX ON t (a)',
  'events.json': '[{"id": "e1"}, {"id": "e2"}]',
  'events.jsonl': '{"id": "e1"}\n{"id": "e2"}',
});

/** The base scenario of the examples. The keys of an example replace the keys here. */
const around: Readonly<Record<string, string>> = {
  id: 'id: example',
  title: 'title: An example',
  teaches: 'teaches: something',
  databases: 'databases: {history: {schema: history}}',
  topics: 'topics: {tickets: {partitions: 1}}',
  groups: 'groups: {history: {topic: tickets, reset: earliest}}',
  processes: 'processes: {history: {program: history, group: history, database: history}}',
  invariants: 'invariants: [drained]',
  steps: 'steps:\n  - say: over',
};

/** Expands an example into a complete scenario. An empty example stays empty. */
export function scenarioAround(example: string): string {
  const parts = example.split(/\n(?=[a-z])/);
  const own = Object.fromEntries(parts.map((part) => [part.slice(0, part.indexOf(':')), part]));
  if (parts.every((part) => part.startsWith('#'))) return `${example}\n`;
  return `${Object.values({ ...around, ...own }).join('\n')}\n`;
}

/** Expands a diagnostic's example into a complete scenario or service file, and loads it. */
export function diagnoseExample(
  example: string,
  code?: Diagnostic['code'],
): { text: string; diagnostics: readonly Diagnostic[] } {
  const isService = code !== undefined && SERVICE_CODES.includes(code);
  const input = example.startsWith('input:') ? '' : 'input: [{http: {get: /}}]\n';
  const text = isService ? `${example}\nprocesses: {api: ./api}\n${input}` : scenarioAround(example);
  if (code === 'suspicious-code' || code === 'unknown-placeholder')
    return { text, diagnostics: diagnoseScenario(text, loadScenario(text, exampleFiles)) };
  const loaded = isService ? loadService('x.yaml', text, exampleSurroundings) : loadScenario(text, exampleFiles);
  return { text, diagnostics: loaded.kind === 'diagnostics' ? loaded.diagnostics : loaded.warnings };
}

export const exampleSurroundings: LoaderHost = {
  readFile: exampleFiles,
  readBytes: () => ({ problem: 'missing' }),
  absolutePath: (name) => name,
  hasVariable: () => true,
};
