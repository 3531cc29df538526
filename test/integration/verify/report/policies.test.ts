import { describe, expect, test } from 'vitest';
import { type PolicyWarning, policyLine } from '../../../../src/verify/model/policy.ts';
import { emptyComparisonSummary } from '../../../../src/verify/model/result.ts';
import { toSuiteSummary } from '../../../../src/verify/report/cases.ts';
import { renderVerificationHtml } from '../../../../src/verify/report/page/document.ts';
import { TextReport } from '../../../../src/verify/report/text-report.ts';
import { verificationStatus } from '../../../../src/verify/report/verdict.ts';
import { ReportView } from '../../../../src/verify/report/view.ts';
import { made, ofFile } from '../../../support/verify/result-fixtures.ts';
import { loadAmong, serviceAround } from '../../../support/verify/service-file.ts';
import { jump, sketches } from '../../../support/verify/sketches.ts';

const { result, baselineSummary } = made(sketches['no-inbox']);

describe.each<PolicyWarning>([
  { name: 'head-of-line', milliseconds: 6000 },
  { name: 'long-session', group: 'stock', milliseconds: 300_000 },
  { name: 'skips-records', jump },
  { name: 'stops-on-fetch-error', process: 'api' },
  { name: 'stops-after-retention', process: 'api' },
])('the warning $name', (warning) => {
  function createVerification(isAccepted: boolean) {
    const schedules = ['1a', '2a'].map((id) => ({ ...result.schedule, id }));
    const outcome = { kind: 'policy', warning, isAccepted } as const;
    const results = schedules.map((schedule) => ({ ...result, schedule, outcome }));
    return { ...emptyComparisonSummary, baselineSummary, schedules, results, stoppedBy: null };
  }

  test('fails the run only with --strict, and only until it is accepted', () => {
    const statuses = [false, true].flatMap((isAccepted) =>
      [false, true].map((isStrict) => verificationStatus(createVerification(isAccepted), { ...ofFile, isStrict })),
    );
    expect(statuses).toEqual(['passed', 'failed', 'passed', 'passed']);
  });

  test('is one entry in each report, with the line that accepts it', async () => {
    const verification = createVerification(false);
    const view = new ReportView(ofFile, 'en');
    const line = policyLine(warning)!;
    expect(new TextReport(view).end(verification).match(/(?<=If intended +)\S.*/g)).toEqual([line]);
    expect(new TextReport(view).end(verification)).toContain('line goes at the top level of service.yaml.');
    expect(renderVerificationHtml(verification, ofFile, 'en')).toContain(line);
    const skipped = { code: warning.name, text: expect.stringContaining(line) };
    expect(toSuiteSummary(verification, view)).toMatchObject({ results: [], skipped: [skipped, skipped] });
    expect(await loadAmong(serviceAround(line))).toMatchObject({ service: { intended: [warning.name] } });
  });
});

test('the warning about a repeated request shows the key for its input, and no top-level line', () => {
  const outcome = { kind: 'policy', warning: { name: 'not-idempotent', differences: [] }, isAccepted: false } as const;
  const results = [{ ...result, outcome }];
  const verification = {
    ...emptyComparisonSummary,
    baselineSummary,
    schedules: [result.schedule],
    results,
    stoppedBy: null,
  };
  const report = new TextReport(new ReportView(ofFile, 'en')).end(verification);
  expect([verificationStatus(verification, ofFile), report.match(/(Add to input|If intended) +.*/g)]).toEqual([
    'passed',
    ['Add to input   idempotent: true'],
  ]);
});
