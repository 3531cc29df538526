import type { Language, LocalText } from '../../common/model/text.ts';
import { explainStepFailure } from '../../explore/error-texts.ts';
import type { AppliedEdit, EditedRun } from '../../explore/stepping/edited-run.ts';
import { edits as en } from '../../simulator/messages/edits.en.ts';
import { edits as ru } from '../../simulator/messages/edits.ru.ts';
import { stepping as steppingEn } from '../../simulator/messages/stepping.en.ts';
import { stepping as steppingRu } from '../../simulator/messages/stepping.ru.ts';
import { operationName } from '../../simulator/report/narration/reply.ts';

export const editMessages = { en: { ...en, stepping: steppingEn }, ru: { ...ru, stepping: steppingRu } };

export function editText(write: (words: typeof editMessages.en, lang: Language) => string): LocalText {
  return { en: write(editMessages.en, 'en'), ru: write(editMessages.ru, 'ru') };
}

export function describeEdit({ edit, operation }: AppliedEdit): LocalText {
  const { at } = edit;
  let name = '';
  if (at !== 'end') name = `${at.actor} · ${operation ? operationName(operation) : at.operation}`;
  return editText((words) => {
    if (edit.kind === 'fault') return edit.fault ? words.fault(edit.fault, name) : words.noFault(name);
    let place: string;
    if (at === 'end') place = words.atEnd;
    else if (at.operation) place = words.before(name);
    else place = words.beforeStep(at.step);
    return `${edit.kind === 'wait' ? words.wait : words.stepping.actions[edit.kind](edit.process)} ${place}`;
  });
}

export function explainSkippedEdit({ skipReason }: AppliedEdit): LocalText | null {
  if (!skipReason) return null;
  if (typeof skipReason === 'string') return editText((words) => words.why[skipReason]);
  return editText((_, lang) => explainStepFailure(skipReason, lang));
}

export function skippedEditNotices({ edits }: EditedRun): LocalText[] {
  return edits.flatMap((edit) => {
    const why = explainSkippedEdit(edit);
    return why ? editText((words, lang) => words.editSkipped(describeEdit(edit)[lang], why[lang])) : [];
  });
}
