// A trace has the lines that sent operations, but no `if` and no loop. The results of those lines determine the rest.

import { parseRowCount } from '../../common/model/sql.ts';
import {
  type Code,
  hasTrait,
  type Instruction,
  listInstructions,
  setsRows,
} from '../../simulator/programs/inline/code.ts';
import type { OperationDone } from '../../simulator/trace/event.ts';

interface SentLine {
  readonly instruction: Instruction;
  readonly operation: OperationDone;
}

/** An `if` or a loop that was reached, and the statement whose result it tested. */
export interface Decision<Line> {
  readonly block: Instruction;
  readonly tested: Line;
}

/** A transaction command sends nothing if it has no effect, such as a COMMIT outside a transaction. */
function maySendNothing(instruction: Instruction): boolean {
  return ['begin', 'commit', 'rollback'].includes(instruction.kind) || hasTrait(instruction, 'may-send-nothing');
}

export function findDecisions<Line extends SentLine>(code: Code, lines: readonly Line[]): Decision<Line>[] {
  const decisions: Decision<Line>[] = [];
  let position = 0;
  let tested: Line | undefined;

  /** Like the two functions below, it returns false if the code went no further. */
  function followLine(instruction: Instruction): boolean {
    const line = lines[position];
    if (line?.instruction !== instruction) return line !== undefined && maySendNothing(instruction);
    position++;
    const { client } = line.operation;
    if (client !== 'ok') return client !== 'crashed' && hasTrait(instruction, 'ignores-failure');
    if (setsRows(instruction)) tested = line;
    // The modes of a BEGIN are set by a second statement.
    const hasModes = instruction.kind === 'begin' && lines[position]?.instruction === instruction;
    return !hasModes || followLine(instruction);
  }

  function follow(instruction: Instruction): boolean {
    if (instruction.kind !== 'if' && instruction.kind !== 'each') return followLine(instruction);
    if (tested) decisions.push({ block: instruction, tested });
    const result = tested?.operation.result;
    const { rows, tag } = result?.kind === 'sql' ? result : { rows: [], tag: '' };
    if (instruction.kind === 'each') return rows.every(() => followBlock(instruction.body));
    return followBlock((parseRowCount(tag) ?? rows.length) > 0 ? instruction.ifRowBody : instruction.ifNoRowBody);
  }

  function followBlock(body: readonly Instruction[]): boolean {
    return body.every(follow) && !body.some((instruction) => hasTrait(instruction, 'ends-code'));
  }

  followBlock(code.main);
  const errorSection = code.errorSections.find(({ body }) =>
    listInstructions({ main: body, errorSections: [] }).some((line) => line === lines[position]?.instruction),
  );
  if (errorSection) followBlock(errorSection.body);
  return decisions;
}
