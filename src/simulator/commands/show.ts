import { withoutSignalHandlers } from '../../terminal/interrupt.ts';
import { standardOutput } from '../../terminal/output.ts';
import { detectDisplay, resolveLanguage } from '../../terminal/terminal.ts';
import { readScenario } from '../load/scenario-files.ts';
import { renderScript } from '../report/listing/script.ts';
import { loadAndWarn } from './load.ts';

export interface ShowFlags {
  readonly lang?: string;
}

/** Writes a scenario as a script, without running it. */
export async function show(target: string, flags: ShowFlags): Promise<number> {
  const lang = resolveLanguage(flags.lang, process.stdout, process.env);
  const { columns } = detectDisplay(process.stdout, process.env, false);
  const output = standardOutput(process.stdout);
  const { scenario } = await loadAndWarn(readScenario(target), lang);
  output.write(await withoutSignalHandlers(() => renderScript(scenario, lang, columns)));
  await output.finish();
  return 0;
}
