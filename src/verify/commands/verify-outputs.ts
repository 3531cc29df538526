import { resolve } from 'node:path';
import { UsageError } from '../../common/model/errors.ts';
import type { Language } from '../../common/model/text.ts';
import { escapeCiCommands } from '../../common/text/visible.ts';
import { openNamedOutput } from '../../simulator/commands/files/named-output.ts';
import { openSuiteOutputs } from '../../simulator/commands/suite/suite-outputs.ts';
import { cliMessages } from '../../terminal/messages/cli-messages.ts';
import { type Output, standardOutput } from '../../terminal/output.ts';
import { detectDisplay } from '../../terminal/terminal.ts';
import { createSecretMask, withSecretsMasked } from '../api/secret-mask.ts';
import { findCommandPaths } from '../launch/command-paths.ts';
import { toSuiteSummary } from '../report/cases.ts';
import { TextReport } from '../report/text-report.ts';
import type { ReportedVerification } from '../report/verdict.ts';
import { type ReportSubject, ReportView } from '../report/view.ts';
import type { VerifyFlags } from './verify-flags.ts';

export interface VerifyOutputs {
  /** Writes the next section of each text report. */
  print(renderSection: (report: TextReport) => string): void;
  /**
   * Completes and flushes all reports. Pass null for `--list`, which has no summary.
   * @throws UsageError if writing fails.
   */
  finish(verification: ReportedVerification | null): Promise<void>;
  abandon(): void;
}

/** @throws UsageError if two reports would be written to the same file, or both to stdout. */
function checkDestinations({ format, out, reporter: targets }: VerifyFlags): void {
  if (!targets) return;
  const { usage } = cliMessages();
  if (out === undefined) {
    // The default reporter moves to stderr.
    const stdoutReporter = targets.find(({ reporter, file }) => file === null && reporter !== 'default')?.reporter;
    if (format === 'html' && stdoutReporter) throw new UsageError(usage.pageSharesStdout(stdoutReporter));
    return;
  }
  if (format !== 'html') throw new UsageError(usage.outWithReporter);
  if (targets.some(({ file }) => file !== null && resolve(file) === resolve(out)))
    throw new UsageError(usage.reportersShareFile);
}

/**
 * Opens the report outputs. All run data passes through them, and secrets are masked on the way.
 * @throws UsageError if a file cannot be written or must not be replaced.
 */
export function openVerifyOutputs(reportSubject: ReportSubject, flags: VerifyFlags, lang: Language): VerifyOutputs {
  checkDestinations(flags);
  const { invocation, service } = reportSubject;
  const inputs = [invocation.target, ...service.sources, ...findCommandPaths(service).files];
  const mask = createSecretMask(service);
  const overwritePolicy = { inputs, force: flags.force };
  const isPage = flags.format === 'html';
  const targets = flags.reporter ?? [{ reporter: 'default', file: isPage ? null : (flags.out ?? null) }];
  const stream = isPage && flags.out === undefined ? process.stderr : process.stdout;
  const textReports = targets
    .filter(({ reporter }) => reporter === 'default')
    .map(({ file }) => ({
      report: withSecretsMasked(
        new TextReport(new ReportView(reportSubject, lang, detectDisplay(stream, process.env, file !== null))),
        mask,
      ),
      output:
        file === null
          ? standardOutput(stream)
          : openNamedOutput(flags.reporter ? '--reporter' : '--out', file, overwritePolicy),
    }));
  const suiteOutputs = openSuiteOutputs(
    targets.filter(({ reporter }) => reporter !== 'default'),
    overwritePolicy,
    lang,
  );
  const openPage = () =>
    flags.out === undefined ? standardOutput(process.stdout) : openNamedOutput('--out', flags.out, overwritePolicy);
  const page: Output | null = isPage ? openPage() : null;
  const finishPage = async (verification: ReportedVerification) => {
    if (!page) return;
    const { renderVerificationHtml } = await import('../report/page/document.ts');
    page.write(renderVerificationHtml(verification, reportSubject, lang));
    await page.finish();
    const { out } = flags;
    if (out !== undefined) print(({ view }) => `\n${view.prose(view.words.pageWritten(out), 0).join('\n')}\n`);
  };
  const print: VerifyOutputs['print'] = (renderSection) => {
    for (const { report, output } of textReports) output.write(escapeCiCommands(renderSection(report)));
  };
  return {
    print,
    async finish(rawVerification) {
      if (!rawVerification) {
        await Promise.all(textReports.map(({ output }) => output.finish()));
        return;
      }
      print((report) => report.end(rawVerification));
      const verification = mask(rawVerification);
      await finishPage(verification);
      for (const { output } of textReports) await output.finish();
      const summary = toSuiteSummary(verification, new ReportView(reportSubject, lang));
      suiteOutputs.begin(summary.results.length + summary.notRun.length + (summary.skipped?.length ?? 0));
      for (const result of summary.results) suiteOutputs.caseEnded(result);
      suiteOutputs.end(summary);
      await suiteOutputs.finish();
    },
    abandon() {
      for (const output of [...textReports.map((textReport) => textReport.output), suiteOutputs, page])
        output?.abandon();
    },
  };
}
