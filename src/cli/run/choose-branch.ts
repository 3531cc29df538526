import type { Language } from '../../common/model/text.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { simulatorMessages } from '../../simulator/messages/simulator-messages.ts';
import type { BranchSpec, Scenario } from '../../simulator/scenario/scenario.ts';
import type { Prompter } from '../../terminal/interactive/prompter.ts';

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
