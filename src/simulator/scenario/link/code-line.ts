import { IMPLICIT_COMMIT, type Operation } from '../../../common/model/names.ts';
import type { OperationSite } from '../../../common/model/operation-site.ts';
import type { LocalText } from '../../../common/model/text.ts';
import type { Located, Reader } from '../../../common/yaml/reader.ts';
import { lastLineOf, operationOf } from '../../programs/inline/code.ts';
import { listProcessInstructions } from '../../programs/inline/programs.ts';
import type { ProcessSpec } from '../setup.ts';

const texts = {
  noCode: {
    en: '"line" needs a "run" step of a handler, an endpoint or a poller',
    ru: '"line" допустим только в шаге "run" для handler, endpoint или poller',
  },
  noOperation: (lines: string) => ({
    en: `no operation is sent here; count from the first line of "code", and choose one of: ${lines}`,
    ru: `здесь нет операции; считайте от первой строки "code" и выберите одну из этих: ${lines}`,
  }),
  otherOperation: (found: string, named: string) => ({
    en: `its operation is ${found}, not ${named}`,
    ru: `здесь операция ${found}, а не ${named}`,
  }),
};

/** Finds the operation at a line of inline code. `namedOperation` is the one that the step expects there, if any. */
export function linkCodeLine(
  { value: line, span }: Located<number>,
  namedOperation: Operation | null,
  process: ProcessSpec | undefined,
  reader: Reader,
): OperationSite | undefined {
  const report = (why: LocalText) => reader.report('wrong-code', span, { line, why });
  if (process?.programOptions.code === undefined) return report(texts.noCode);
  // Invalid code was already reported.
  if (process.codeLines.length === 0) return undefined;
  const instructions = listProcessInstructions(process).filter(operationOf);
  const instruction = instructions.find((candidate) => candidate.line <= line && line <= lastLineOf(candidate));
  const operation = instruction && operationOf(instruction);
  if (!operation) {
    const lines = listCodeLines(process).map((candidate) => candidate.line);
    return report(texts.noOperation(lines.join(', ')));
  }
  const isOwnCommit = namedOperation === IMPLICIT_COMMIT && operation === 'sql';
  if (namedOperation && namedOperation !== operation && !isOwnCommit)
    return report(texts.otherOperation(operation, namedOperation));
  return { operation: namedOperation ?? operation, codeLine: instruction.line };
}

/** The lines of a process's inline code that send an operation. Empty if the code has an error. */
export function listCodeLines(process: ProcessSpec | undefined): { operation: Operation; line: number }[] {
  if (!process || process.codeLines.length === 0) return [];
  return listProcessInstructions(process)
    .flatMap((instruction) => {
      const operation = operationOf(instruction);
      return operation ? { operation, line: instruction.line } : [];
    })
    .sort((one, other) => one.line - other.line);
}
