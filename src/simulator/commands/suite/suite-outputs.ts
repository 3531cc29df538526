import type { Language } from '../../../common/model/text.ts';
import { escapeCiCommands } from '../../../common/text/visible.ts';
import { type Output, standardOutput } from '../../../terminal/output.ts';
import { detectDisplay } from '../../../terminal/terminal.ts';
import { wordings } from '../../messages/wordings.ts';
import { defaultReporter } from '../../report/reporters/default.ts';
import { githubReporter } from '../../report/reporters/github.ts';
import { jsonReporter } from '../../report/reporters/json.ts';
import { junitReporter } from '../../report/reporters/junit.ts';
import type { SuiteReporter } from '../../report/reporters/reporter.ts';
import { tapReporter } from '../../report/reporters/tap.ts';
import { type OutputRules, openNamedOutput } from '../files/named-output.ts';
import { toRepositoryPath } from './repository-path.ts';
import type { ReporterTarget } from './test-flags.ts';

/** Forwards each call to all reporters, and writes their text to their outputs. */
export interface SuiteOutputs extends SuiteReporter {
  /** Flushes all outputs. @throws UsageError if writing fails. */
  finish(): Promise<void>;
  abandon(): void;
}

/** @throws UsageError if a reporter's file cannot be written, or must not be replaced. */
export function openSuiteOutputs(
  targets: readonly ReporterTarget[],
  rules: OutputRules,
  lang: Language,
  createDefault = defaultReporter,
): SuiteOutputs {
  // CI commands are escaped per reporter instead, in `withEscapedCommands`.
  const stdoutOutput = standardOutput(process.stdout, (text) => text);
  const openOutputs: Output[] = [stdoutOutput];
  const destinations = targets.map((target): { reporter: SuiteReporter; output: Output } => {
    const output = target.file === null ? stdoutOutput : openNamedOutput('--reporter', target.file, rules);
    openOutputs.push(output);
    const reporter = createReporter(target, lang, createDefault);
    return { reporter: target.reporter === 'github' ? reporter : withEscapedCommands(reporter), output };
  });
  const broadcast = (render: (reporter: SuiteReporter) => string) => {
    for (const { reporter, output } of destinations) {
      const text = render(reporter);
      if (text !== '') output.write(text);
    }
    return '';
  };
  return {
    begin: (planned) => broadcast((reporter) => reporter.begin(planned)),
    caseEnded: (result) => broadcast((reporter) => reporter.caseEnded(result)),
    end: (summary) => broadcast((reporter) => reporter.end(summary)),
    finish: async () => {
      for (const output of new Set(openOutputs)) await output.finish();
    },
    abandon: () => {
      for (const output of openOutputs) output.abandon();
    },
  };
}

/** Only the `github` reporter may send workflow commands to a CI runner. */
function withEscapedCommands({ begin, caseEnded, end }: SuiteReporter): SuiteReporter {
  return {
    begin: (planned) => escapeCiCommands(begin(planned)),
    caseEnded: (result) => escapeCiCommands(caseEnded(result)),
    end: (summary) => escapeCiCommands(end(summary)),
  };
}

function createReporter(
  { reporter, file }: ReporterTarget,
  lang: Language,
  createDefault: typeof defaultReporter,
): SuiteReporter {
  const wording = wordings[lang];
  switch (reporter) {
    case 'default':
      return createDefault(wording, {
        ...detectDisplay(process.stdout, process.env, file !== null),
        wraps: process.stdout.isTTY === true && file === null,
      });
    case 'junit':
      return junitReporter(wording);
    case 'tap':
      return tapReporter(wording);
    case 'github':
      return githubReporter(wording, toRepositoryPath);
    case 'json':
      return jsonReporter();
  }
}
