import { courseMessages } from '../../course/messages/course-messages.ts';
import { PromptCancelled } from '../../terminal/interactive/prompt-cancelled.ts';
import { createPrompter } from '../../terminal/interactive/prompter.ts';
import { cliMessages } from '../../terminal/messages/cli-messages.ts';
import { TEMPLATES, type TemplateName } from './templates/template.ts';

/** Prompts for the missing values. Returns null if the user cancels. */
export async function askForScenario(
  providedValues: { readonly id: string | undefined; readonly template: TemplateName | undefined },
  findProblem: (id: string) => string | null,
): Promise<{ readonly id: string; readonly template: TemplateName } | null> {
  const prompter = createPrompter(false);
  try {
    const id = providedValues.id ?? (await prompter.input(cliMessages().askId, undefined, findProblem));
    const labels = {
      ...cliMessages().templates,
      ...cliMessages().examples.choices,
      course: courseMessages().template.choice,
    };
    const choices = TEMPLATES.map((name) => ({ value: name, name: labels[name] }));
    const template = providedValues.template ?? (await prompter.choose(cliMessages().askTemplate, choices));
    return { id, template };
  } catch (error) {
    if (error instanceof PromptCancelled) return null;
    throw error;
  }
}
