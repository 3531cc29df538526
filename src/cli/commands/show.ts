import { readScenario } from '../../app/scenario-files.js';
import { renderScript } from '../../output/report/listing/script.js';
import { withoutSignalHandlers } from '../interrupt.js';
import { standardOutput } from '../output.js';
import { detectDisplay, resolveLanguage } from '../terminal/terminal.js';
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
