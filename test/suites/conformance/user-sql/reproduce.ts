import type { EmbeddedServer } from '../../../support/embedded-server.ts';
import { classify, type Finding } from './classify.ts';
import { runProduct } from './product.ts';
import { runReference } from './reference.ts';
import { writeScenario } from './scenario.ts';
import type { DatabaseDefinition, Workload } from './workload.ts';

/** Returns a small scenario that gives the same verdict, with the difference in a comment. */
export async function reproduce(server: EmbeddedServer, finding: Finding): Promise<string> {
  const { target, workload, sqlCase, verdict } = finding;
  for (const candidate of listCandidates(finding)) {
    const reference = await runReference(server, candidate);
    const product = await runProduct(target, candidate.databases, candidate.cases);
    const [repeated] = classify(target, candidate, reference, product);
    if (repeated?.verdict !== verdict) continue;
    const expected = sqlCase ? reference.outcomes.get(sqlCase)?.reply : undefined;
    return formatComment(repeated) + writeScenario(candidate.databases, candidate.cases, expected).yaml;
  }
  return formatComment(finding) + writeScenario(workload.databases, workload.cases).yaml;
}

/** Parts of the workload with at most one case, the smallest first. */
function listCandidates({ workload, sqlCase }: Finding): Workload[] {
  const { seed, databases } = workload;
  const keep = (features: readonly (string | null)[]): DatabaseDefinition[] =>
    databases.map(({ name, blocks }) => ({
      name,
      blocks: blocks.filter(({ feature }) => feature === null || features.includes(feature)),
    }));
  const allFeatures = new Set(databases[0]!.blocks.flatMap(({ feature }) => feature ?? []));
  const suspects = sqlCase
    ? [[sqlCase.feature], [sqlCase.feature, 'tables']]
    : Array.from(allFeatures, (name) => [name]);
  const definitions = [...suspects.map(keep), databases];
  if (sqlCase && databases.length > 1) {
    definitions.unshift(keep([sqlCase.feature]).filter(({ name }) => name === sqlCase.database));
  }
  return definitions.map((kept) => ({ seed, databases: kept, cases: sqlCase ? [sqlCase] : [] }));
}

function formatComment({ verdict, sqlCase, target, workload, detail }: Finding): string {
  const title = `${verdict}: ${sqlCase?.kind ?? 'final tables'} (target ${target.name}, seed ${workload.seed})`;
  return `${`${title}\n${detail}`.replace(/^/gm, '# ')}\n`;
}
