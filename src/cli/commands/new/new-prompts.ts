import { words } from '../../../app/words.js';
import { PromptCancelled } from '../../terminal/prompt-cancelled.js';
import { talk } from '../../terminal/talk.js';
import { TEMPLATES, type TemplateName } from './templates/template.js';

/** Asks for what is not known yet; null where the user ends it. `problemOf` says what is wrong with an id. */
export async function askForScenario(
  known: { readonly id: string | undefined; readonly template: TemplateName | undefined },
  problemOf: (id: string) => string | null,
): Promise<{ readonly id: string; readonly template: TemplateName } | null> {
  const asking = talk(false);
  try {
    const id = known.id ?? (await asking.enter(words().askId, undefined, problemOf));
    const choices = TEMPLATES.map((name) => ({ value: name, name: words().templates[name] }));
    const template = known.template ?? (await asking.choose(words().askTemplate, choices));
    return { id, template };
  } catch (error) {
    if (error instanceof PromptCancelled) return null;
    throw error;
  }
}
