import type { Command } from 'commander';
import { languageOption } from '../../terminal/shared-options.ts';
import { explainMessages } from '../messages/explain-messages.ts';
import type { ExplainFlags } from './explain.ts';

export function addExplain(program: Command, setExitCode: (code: number) => void): void {
  const { help } = explainMessages();
  program
    .command('explain')
    .description(help.explain.about)
    .argument('[term...]', help.explain.term)
    .addOption(languageOption())
    .action(async (term: string[], flags: ExplainFlags) =>
      setExitCode(await (await import('./explain.ts')).explain(term, flags)),
    );
}
