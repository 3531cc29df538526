import { withoutSignalHandlers } from '../../cli/interrupt.js';
import { standardOutput } from '../../cli/output.js';
import { detectDisplay, resolveLanguage } from '../../cli/terminal/terminal.js';
import { readScenario } from '../load/scenario-files.js';
import { renderScript } from '../report/listing/script.js';
import { loadAndWarn } from './load.js';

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
