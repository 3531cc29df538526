import type { Language } from '../../../common/model/text.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import type { Run } from '../../engine/run.ts';
import type { RunWarning } from '../../engine/warnings/run-warning.ts';
import { settingTriggers } from '../../messages/setting-triggers.ts';

const texts = {
  en: {
    warning: 'warning',
    unused: (setting: string, owner: string | null, trigger: string) =>
      `${setting} of ${owner ?? 'the broker'} made no difference; it matters ${trigger}`,
  },
  ru: {
    warning: 'предупреждение',
    unused: (setting: string, owner: string | null, trigger: string) =>
      `настройка ${setting} у ${owner ?? 'брокера'} ни на что не повлияла; она важна, ${trigger}`,
  },
};

/** A warning of one branch, or of several that share its step. */
export interface BranchWarning extends RunWarning {
  /** Null if every branch has the warning. */
  readonly branch: string | null;
}

/** Identifies a warning across the branches. */
export function warningKey({ line, text }: RunWarning): string {
  return `${line} ${text.en}`;
}

/** Each warning once, with the first branch that has it. */
export function listRunWarnings(runs: readonly Run[]): BranchWarning[] {
  const occurrences = new Map<string, BranchWarning[]>();
  for (const { branch, warnings = [] } of runs)
    for (const warning of warnings) {
      const earlier = occurrences.get(warningKey(warning));
      if (earlier) earlier.push({ ...warning, branch: branch.name });
      else occurrences.set(warningKey(warning), [{ ...warning, branch: branch.name }]);
    }
  return [...occurrences.values()].flatMap(({ 0: first, length }) =>
    first ? { ...first, branch: length === runs.length ? null : first.branch } : [],
  );
}

/** It has the same form as a warning of `validate`. */
export function describeRunWarning({ code, text }: RunWarning, language: Language): string {
  return escapeControlChars(`${texts[language].warning} ${code}: ${text[language]}`);
}

/** What may explain a failed run: the settings that made no difference, and surprising behavior. */
export function describeFailureHints(
  { verdict, unusedSettings = [], surprises = [] }: Run,
  language: Language,
): string[] {
  const sentences = [
    ...(verdict === 'as-expected' ? [] : surprises.map((text) => text[language])),
    ...unusedSettings.map(({ name, owner, trigger }) =>
      texts[language].unused(name, owner, settingTriggers[trigger][language]),
    ),
  ];
  return sentences.map(escapeControlChars);
}
