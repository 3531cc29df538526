import type { Command } from 'commander';
import { languageOption } from '../../cli/shared-options.js';
import { explainMessages } from '../messages/explain-messages.js';
import type { ExplainFlags } from './explain.js';

export function addExplain(program: Command, setExitCode: (code: number) => void): void {
  const { help } = explainMessages();
  program
    .command('explain')
    .description(help.explain.about)
    .argument('[term...]', help.explain.term)
    .addOption(languageOption())
    .action(async (term: string[], flags: ExplainFlags) =>
      setExitCode(await (await import('./explain.js')).explain(term, flags)),
    );
}
