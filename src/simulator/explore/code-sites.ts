import { type CodeRole, type Instruction, listInstructions, parseCode } from '../programs/written/code.js';
import { groupInstances } from '../scenario/generate/instances.js';
import { withBranchCode } from '../scenario/scenario.js';
import type { ProcessSpec } from '../scenario/setup.js';
import { summarizeSql } from '../scenario/sql-summary.js';
import type { Move } from './free-run/move.js';
import { type RunSetup, selectedBranch } from './free-run/setup.js';
import type { CallSite } from './search/state-graph.js';

/** Returns a lookup from a move to its row in the fault matrix, for inline code. The instances of a program share their rows. */
export function createCodeSiteLookup({ base, scenario }: RunSetup): (move: Move) => CallSite['code'] {
  const originals = withBranchCode(base.scenario, selectedBranch(base)).processes;
  const programs = new Map<string, { readonly spec: ProcessSpec; readonly labels: ReadonlyMap<number, string> }>();
  for (const instances of groupInstances(scenario.processes)) {
    const spec = originals.find(({ name }) => name === instances[0]?.name);
    if (spec?.programOptions.code === undefined) continue;
    const instructions = listInstructions(parseCode(spec.programOptions.code, spec.program as CodeRole));
    const labels = new Map(instructions.map((instruction) => [instruction.line, labelInstruction(instruction)]));
    for (const { name } of instances) programs.set(name, { spec, labels });
  }
  return ({ actor, action, codeLine = 0 }) => {
    const program = programs.get(actor);
    if (!program) return undefined;
    const { name, codeLines } = program.spec;
    const label = program.labels.get(codeLine) ?? action;
    // A BEGIN with modes is two operations.
    const setsModes = label === 'BEGIN' && action === 'sql';
    return { process: name, line: codeLines[codeLine - 1] ?? null, label: setsModes ? 'SET TRANSACTION' : label };
  };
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
