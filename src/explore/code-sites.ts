import { labelSite } from '../common/model/program-module.ts';
import { summarizeSql } from '../servers/postgres/sql/summary.ts';
import type { Instruction } from '../simulator/programs/inline/code.ts';
import { listProcessInstructions } from '../simulator/programs/inline/programs.ts';
import { groupInstances } from '../simulator/scenario/generate/instances.ts';
import { type Scenario, withBranchCode } from '../simulator/scenario/scenario.ts';
import type { Move } from './free-run/move.ts';
import { type RunSetup, selectedBranch } from './free-run/setup.ts';
import type { CallSite } from './search/state-graph.ts';

/** An instruction of inline code. The instances of a program share it. */
export interface CodeSite {
  readonly instruction: Instruction;
  /** The names of the program's instances. */
  readonly instances: readonly string[];
  /** Its row in the fault matrix. */
  readonly code: NonNullable<CallSite['code']>;
}

export function listCodeSites({ base, scenario }: RunSetup): CodeSite[] {
  const originals = withBranchCode(base.scenario, selectedBranch(base)).processes;
  return groupInstances(scenario.processes).flatMap((specs) => {
    const spec = originals.find(({ name }) => name === specs[0]?.name);
    if (!spec || specs[0]?.externalHandler) return [];
    return listProcessInstructions(spec).map((instruction) => ({
      instruction,
      instances: specs.map(({ name }) => name),
      code: {
        process: spec.name,
        line: spec.codeLines[instruction.line - 1] ?? null,
        label: labelInstruction(instruction),
      },
    }));
  });
}

/** Returns the row of a move in the fault matrix, if inline code makes the move. */
export function findCodeRow(
  sites: readonly CodeSite[],
  { actor, action, codeLine }: Pick<Move, 'actor' | 'action' | 'codeLine'>,
): CallSite['code'] {
  const programSites = sites.filter(({ instances }) => instances.includes(actor));
  const [first] = programSites;
  if (!first) return undefined;
  const site = programSites.find(({ instruction }) => instruction.line === codeLine);
  if (!site) return { process: first.code.process, line: null, label: action };
  // A BEGIN with modes is two operations.
  return site.instruction.kind === 'begin' && action === 'sql' ? { ...site.code, label: 'SET TRANSACTION' } : site.code;
}

/** Like {@link findCodeRow}, for a module. */
export function findModuleRow({ processes }: Scenario, { actor, action, codeLine = 0 }: Move): CallSite['code'] {
  const { module } = processes.find(({ name }) => name === actor) ?? {};
  if (!module) return undefined;
  const site = module.sites[codeLine - 1];
  return { process: module.name, line: null, label: site ? labelSite(site) : action };
}

/** Returns a short label, such as `INSERT inbox`, `COMMIT` or `send`. */
function labelInstruction(instruction: Instruction): string {
  switch (instruction.kind) {
    case 'sql': {
      const verb = instruction.tokens.find(({ kind }) => kind === 'word')?.value ?? 'sql';
      return `${verb.toUpperCase()} ${summarizeSql(instruction.text).table ?? ''}`.trim();
    }
    case 'effect':
      return `effect ${instruction.name}`;
    case 'begin':
    case 'commit':
    case 'rollback':
      return instruction.kind.toUpperCase();
    default:
      return instruction.kind.replace('-', ' ');
  }
}
