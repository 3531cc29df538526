// The commands that run a part of CI.

import { listFiles, tagFilter } from './parts.mjs';

/** `report` and `durations` are the files that vitest writes for the summary. */
export function listCommands(part, { report, durations }) {
  if (part.name === 'lint') return ['types', 'lint'].map((script) => ['npm', 'run', '--silent', script]);
  const reporters = [
    '--reporter=default',
    '--reporter=json',
    `--outputFile.json=${report}`,
    '--reporter=./.ci/durations-reporter.mjs',
    `--outputFile.durations=${durations}`,
  ];
  // This is the README's command, so that the gate notices if it breaks.
  if (part.name === 'unit') return [['npm', 'test', '--', ...reporters]];
  const projects = part.projects.map((project) => `--project=${project}`);
  const vitest = ['npx', 'vitest', 'run', ...listFiles(part), ...projects, `--tags-filter=${tagFilter(part)}`];
  const installs = part.tools ? [['.ci/install-toolchains', ...part.tools]] : [];
  return [...installs, [...vitest, ...reporters]];
}
