import { expect, onTestFinished, test } from 'vitest';
import { type EmbeddedServer, startServer } from '../../../support/embedded-server.ts';
import { classify, type Finding, isNeedlesslyLoud } from './classify.ts';
import { describeKind, describeSetup, formatCounts, groupFindings } from './counts.ts';
import { generateWorkload } from './generator/workloads.ts';
import { runProduct, type Target } from './product.ts';
import { createDatabase, runReference } from './reference.ts';
import { reproduce } from './reproduce.ts';
import { casesPerWorkload } from './workload.ts';

/** The number of cases and the first seed. docs/development/testing.md shows how to run more. */
const count = Number(process.env.INBOX_SIM_CASES ?? 150);
const firstSeed = Number(process.env.INBOX_SIM_SEED ?? 1);
/** Each example takes several more runs. */
const maxExamples = Number(process.env.INBOX_SIM_EXAMPLES ?? 5);
const timeout = 180_000 + count * 1000;

async function compareWorkloads(server: EmbeddedServer): Promise<Finding[]> {
  const targets: Target[] = [
    { name: 'embedded' },
    { name: 'local', postgres: 'local' },
    { name: 'url', postgres: await createDatabase(server, 'development') },
  ];
  const findings: Finding[] = [];
  for (let index = 0; index < count / casesPerWorkload; index++) {
    const workload = generateWorkload(firstSeed + index);
    const [reference, ...products] = await Promise.all([
      runReference(server, workload),
      ...targets.map((target) => runProduct(target, workload.databases, workload.cases)),
    ]);
    findings.push(...targets.flatMap((target, position) => classify(target, workload, reference, products[position]!)));
  }
  return findings;
}

/** Prints one failure of each kind, preferably on the embedded PostgreSQL with one database. */
async function printExamples(server: EmbeddedServer, failures: readonly Finding[]): Promise<void> {
  const kinds = groupFindings(failures, (finding) => (finding.verdict === 'loud' ? 'loud' : describeKind(finding)));
  for (const group of [...kinds.values()].slice(0, maxExamples)) {
    const [simplest] = groupFindings(group, describeSetup).values();
    console.log(await reproduce(server, simplest![0]!));
  }
}

test(`${count} generated statements give PostgreSQL's result, or say why not`, { tags: 'slow', timeout }, async () => {
  const server = await startServer();
  onTestFinished(() => server.stop());
  const findings = await compareWorkloads(server);
  const failures = findings.filter((finding) => finding.verdict === 'silent' || isNeedlesslyLoud(finding));
  if (process.env.INBOX_SIM_CASES || failures.length > 0) console.log(formatCounts(findings));
  await printExamples(server, failures);

  const groups = groupFindings(failures, (finding) => `${finding.verdict}: ${describeKind(finding)}`);
  expect(Array.from(groups, ([name, group]) => `${name} (${group.length})`)).toEqual([]);
  // Refusing every schema must not pass, even where unsupported SQL is allowed.
  for (const [setup, group] of groupFindings(findings, describeSetup)) {
    expect(
      group.map((finding) => finding.verdict),
      setup,
    ).toContain('same');
  }
});
