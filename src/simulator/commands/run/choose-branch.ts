import type { Prompter } from '../../../cli/terminal/prompter.js';
import type { Language } from '../../../common/model/text.js';
import { escapeControlChars } from '../../../common/text/visible.js';
import { simulatorMessages } from '../../messages/simulator-messages.js';
import type { BranchSpec, Scenario } from '../../scenario/scenario.js';

/** Prompts only if the scenario has several branches. @throws PromptCancelled */
export async function chooseBranch({ branches }: Scenario, lang: Language, prompter: Prompter): Promise<BranchSpec> {
  const [only, ...others] = branches;
  if (only && others.length === 0) return only;
  const choices = branches.map((branch) => ({
    value: branch,
    name: escapeControlChars(branch.title?.[lang] ?? branch.name ?? ''),
  }));
  return prompter.choose(simulatorMessages().stepping.whichBranch, choices);
}
