import { type Finding, verdicts } from './classify.ts';

export const describeSetup = ({ target, workload }: Finding): string =>
  `${target.name}, ${workload.databases.length === 1 ? 'one database' : 'two databases'}`;

export const describeKind = ({ sqlCase }: Finding): string => sqlCase?.kind ?? 'final tables';

export function groupFindings(findings: readonly Finding[], toKey: (finding: Finding) => string) {
  const keys = [...new Set(findings.map(toKey))].sort();
  return new Map(keys.map((key) => [key, findings.filter((finding) => toKey(finding) === key)]));
}

/** Two tables: the verdicts of the cases by setup, and the silent differences by kind of case and setup. */
export function formatCounts(findings: readonly Finding[]): string {
  const count = (group: readonly Finding[], verdict: Finding['verdict']) =>
    group.filter((finding) => finding.verdict === verdict).length;
  const cases = findings.filter((finding) => finding.sqlCase);
  const bySetup = [...groupFindings(cases, describeSetup)].map(([setup, group]) => [
    setup,
    ...verdicts.map((verdict) => count(group, verdict)),
  ]);
  const setups = [...groupFindings(findings, describeSetup).keys()];
  const byKind = [...groupFindings(findings, describeKind)].map(([kind, group]) => {
    const parts = groupFindings(group, describeSetup);
    const cells = setups.map((setup) => parts.get(setup) ?? []);
    return [kind, ...cells.map((cell) => `${count(cell, 'silent')}/${cell.length}`)];
  });
  const tables = [
    [['cases', ...verdicts], ...bySetup],
    [['silent/all', ...setups], ...byKind],
  ];
  return tables.map(formatTable).join('\n\n');
}

function formatTable(rows: readonly (readonly (string | number)[])[]): string {
  const widths = rows[0]!.map((_title, column) => Math.max(...rows.map((row) => String(row[column]).length)));
  const formatRow = (row: readonly (string | number)[]) =>
    row.map((cell, column) => String(cell).padEnd(widths[column]!)).join('  ');
  return rows.map((row) => formatRow(row).trimEnd()).join('\n');
}
