import type { Language } from '../../common/model/text.ts';
import { toEscapedJson } from '../../common/text/escaped-json.ts';
import { padEnd, widthOf } from '../../common/text/layout.ts';
import type { TestFlags } from '../../simulator/commands/suite/test-flags.ts';
import { exitCodes } from '../../terminal/exit-codes.ts';
import { withoutSignalHandlers } from '../../terminal/interrupt.ts';
import { standardOutput } from '../../terminal/output.ts';
import { loadSuite } from './suite-files.ts';

/** Lists the cases without running them; as JSON with `--reporter json`. Returns the exit code. */
export async function listCases(targets: readonly string[], flags: TestFlags, lang: Language): Promise<number> {
  const { entries } = await withoutSignalHandlers(() => loadSuite(targets, flags, lang));
  const output = standardOutput(process.stdout);
  if (flags.reporter?.some(({ reporter }) => reporter === 'json')) {
    const cases = entries.map(({ name, file }) => ({ name, file }));
    output.write(`${toEscapedJson(cases, 2)}\n`);
  } else {
    const width = Math.max(...entries.map(({ name }) => widthOf(name)));
    output.write(entries.map(({ name, file }) => `${padEnd(name, width)}  ${file}\n`).join(''));
  }
  await output.finish();
  return exitCodes.success;
}
