import { platform } from '#platform';
import { withOwnSignal } from '../../common/api/abort.ts';
import { ServiceError } from '../../common/api/errors.ts';
import { UsageError } from '../../common/model/errors.ts';
import { escapeCiCommands, escapeMultiline } from '../../common/text/visible.ts';
import { readText } from '../../simulator/load/scenario-files.ts';
import type { DataRisk } from '../launch/data-risks.ts';
import { TextReport } from '../report/text-report.ts';
import { verificationStatus } from '../report/verdict.ts';
import { ReportView, verifyWordings } from '../report/view.ts';
import { couldIsolate, decideIsolation, describeDataRisks, guardRealData } from './data-guard.ts';
import { listFindings } from './list-findings.ts';
import { loadServiceOrFail } from './load-service.ts';
import { renderRewrites } from './render-rewrites.ts';
import { runVerification } from './run-verification.ts';
import { createSecretMask, withSecretsMasked } from './secret-mask.ts';
import type { VerifySettings } from './settings.ts';
import { createReportSubject, toInvocation } from './subject.ts';
import type { VerificationResult, VerifyOptions } from './verification-types.ts';
import { toServicePath, toSettings } from './verify-arguments.ts';
import { explainVerifyError } from './verify-errors.ts';

/** The texts quote the service's output, and callers print them into CI logs. */
const escapeText = (text: string) => escapeCiCommands(escapeMultiline(text));

export async function checkAndVerify(serviceFile: string | URL, options: VerifyOptions): Promise<VerificationResult> {
  const path = toServicePath(serviceFile);
  const settings = toSettings(options);
  await platform.preloadStringWidth();
  try {
    return await withOwnSignal(options.signal, async (signal) => {
      const { view, warnings } = await loadService(path, settings);
      const note = await guardRealData(view, options.allowDataRisks === true, rejectDataRisks);
      signal.throwIfAborted();
      return runAndCollect(view, settings, signal, warnings + note);
    });
  } catch (error) {
    throw error instanceof UsageError ? new ServiceError(escapeText(error.message)) : error;
  }
}

/** @throws UsageError */
async function loadService(path: string, settings: VerifySettings): Promise<{ view: ReportView; warnings: string }> {
  if (platform.isWindows()) throw new UsageError(verifyWordings.en.needsUnix);
  // The loader would mistake a missing path with a space for a command.
  assertFileExists(path);
  const invocation = toInvocation(path, settings);
  const { recoveryTimeout, isolate } = settings;
  const warnings: string[] = [];
  const loaded = loadServiceOrFail(
    { ...invocation, recoveryTimeout, isolate },
    { onWarnings: (text) => warnings.push(text) },
  );
  const { service, whyNotIsolated } = await decideIsolation(loaded, 'en');
  return {
    view: new ReportView(createReportSubject(service, invocation, settings, whyNotIsolated), 'en'),
    warnings: warnings.join(''),
  };
}

async function rejectDataRisks(risks: readonly DataRisk[], view: ReportView): Promise<never> {
  const advice = [
    'Nothing was started. If the service uses only the test addresses, pass { allowDataRisks: true }.',
    ...(couldIsolate(view) ? ['With { isolate: true }, it can reach only the test servers.'] : []),
  ];
  throw new UsageError([...describeDataRisks(risks, view), ...advice].join('\n'));
}

/** @throws UsageError if the service cannot be verified. */
async function runAndCollect(
  view: ReportView,
  settings: VerifySettings,
  signal: AbortSignal,
  earlierNotes: string,
): Promise<VerificationResult> {
  const { subject } = view;
  const mask = createSecretMask(subject.service);
  const report = withSecretsMasked(new TextReport(view), mask);
  const sections = [report.begin()];
  const { verification, rewrites, failure } = await runVerification(
    subject,
    settings,
    { budget: settings.budget, signal },
    { onSection: (render) => sections.push(render(report)) },
  );
  if (failure) throw explainVerifyError(failure, view);
  const verdict = verificationStatus(verification, subject);
  const summary = report.end(verification);
  const notes = earlierNotes + renderRewrites(rewrites, view);
  if (verdict === 'invalid') throw new UsageError(`${summary.trim()}\n\n${notes.trim()}`.trim());
  return {
    verdict,
    ...listFindings(mask(verification), view),
    text: escapeText([...sections, summary].join('')),
    notes: escapeText(notes),
  };
}

/** @throws UsageError with the system's reason, from the failed read. */
function assertFileExists(path: string): void {
  const shownName = path;
  if (!platform.files.exists(path)) readText(path, shownName);
}
