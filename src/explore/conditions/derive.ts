import { assert, assertDefined } from '../../common/base/assert.ts';
import { limits } from '../../common/base/limits.ts';
import { isoInstant, scenarioStart } from '../../common/base/time.ts';
import { readScalar, withBlocks } from '../../common/yaml/rewrite.ts';
import { quoteTable } from '../../servers/postgres/table.ts';
import { withSessionPath } from '../../simulator/engine/world/databases.ts';
import type { Copies, Derivation, TableOutage } from '../../simulator/scenario/generate/derivation.ts';
import type { BaseScenario } from '../../simulator/scenario/generate/scenario-yaml.ts';
import type { ScheduledStep } from '../../simulator/scenario/generate/schedule.ts';
import { inventCopy } from './identity.ts';
import { readWorkload, toStep, type Workload } from './inputs.ts';
import { loadScript, writeScript } from './single-run.ts';

export const diskFull = '53100';

/** Generates the scenario that tests a condition. It remembers its origin, so that a token works with the user's file. */
export function deriveScenario(base: BaseScenario, derivation: Derivation): BaseScenario {
  const { steps, instances, split, spread, admins, writers, copies, outage, otherOutages = [] } = derivation;
  const plainSource = writeScript(
    {
      ...base,
      processes: 1,
      instances: new Map(instances),
      split,
      spread,
      groupActors: new Map(admins),
      databaseActors: new Map(writers),
    },
    copies ? [...steps, ...listCopies(readWorkload(base), copies)] : steps,
  );
  const source = (outage ? [outage, ...otherOutages] : []).reduce(withFailingTable, plainSource);
  const { scenario } = loadScript(source);
  return { source, scenario, branch: null, variant: null, processes: 1, origin: { base, derivation } };
}

export function listCopies(workload: Workload, { input, count }: Copies): ScheduledStep[] {
  // The count may come from a replay token.
  assert(count <= 2 * limits.backlog.batchRows, 'too many copies');
  const original = assertDefined(workload.inputs[input], 'input');
  return Array.from({ length: count }, (_, index) => toStep(inventCopy(workload, original, index + 1)));
}

/** Adds a trigger, which also catches a write by a function or another trigger. A generated scenario has inline schemas. */
function withFailingTable(source: string, { database, table, after, before }: TableOutage, index: number): string {
  const name = index === 0 ? 'simulated_outage' : `simulated_outage_${index + 1}`;
  const path = ['databases', database, 'schema'];
  const schema = readScalar(source, path);
  const toInstant = (milliseconds: number) => isoInstant(scenarioStart + Number(milliseconds));
  const trigger = `
CREATE FUNCTION ${name}() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN RAISE EXCEPTION 'the disk is full' USING ERRCODE = '${diskFull}'; END $$;
CREATE TRIGGER ${name} BEFORE INSERT OR UPDATE OR DELETE ON ${quoteTable(table, schema)} FOR EACH ROW
  WHEN (clock_timestamp() > '${toInstant(after)}' AND clock_timestamp() < '${toInstant(before)}')
  EXECUTE FUNCTION ${name}();
`;
  return withBlocks(source, [[path, `${withSessionPath(schema)}\n;${trigger}`]]);
}
