import { expect, test } from 'vitest';
import { LANGUAGES } from '../../../../src/common/model/text.ts';
import { measureRetryPeriod } from '../../../../src/verify/kinds/outage.ts';
import type { InputEffects } from '../../../../src/verify/model/input-effects.ts';
import type { KeyWarning } from '../../../../src/verify/model/result.ts';
import { explainDiagnosis } from '../../../../src/verify/report/outcome.ts';
import { TextReport } from '../../../../src/verify/report/text-report.ts';
import { ReportView } from '../../../../src/verify/report/view.ts';
import type { Input } from '../../../../src/verify/service-file/service.ts';
import { made, ofFile, service } from '../../../support/verify/result-fixtures.ts';
import { sketches } from '../../../support/verify/sketches.ts';

const { baselineSummary, finding } = made(sketches.parked);
const post = (path: string) => ({ ...service.input[2], path }) as Input;
const placed: InputEffects = {
  rows: [{ table: 'orders', change: 'insert', count: 1 }],
  events: [{ topic: 'events', count: 1 }],
  calls: [],
};
const inputs: (readonly [Input, InputEffects])[] = [
  ...Array.from(
    { length: 150 },
    (_, at) => [at % 2 && at > 100 ? service.input[0]! : post(`/orders/${at}`), placed] as const,
  ),
  [post('/purge'), { ...placed, rows: [...'abcde'].map((table) => ({ table, change: 'delete', count: 2 })) }],
  ...[...'abcd'].map((name) => [post(`/${name}`), placed] as const),
  [post('/pay'), { rows: [{ table: 'orders', change: 'update', count: 1 }], events: [], calls: [] }],
  [post('/ping'), { rows: [], events: [], calls: [{ stub: 'bank', count: 2 }] }],
];
const entity = { table: 'orders', id: 'id=o1', inputs: [0, 1] } as const;
const warnings: KeyWarning[] = [
  { kind: 'partition-key', topic: 'events', keys: [null, 'e2'], entity },
  { kind: 'partition-key', topic: 'events', keys: ['o1', 'o1'], entity: null },
];

test.each(LANGUAGES)('the summary of many inputs is short and keeps those without an event (%s)', async (lang) => {
  const view = new ReportView({ ...ofFile, service: { ...service, input: inputs.map(([input]) => input) } }, lang);
  const summary = { ...baselineSummary, effects: inputs.map(([, effects]) => effects), warnings };
  await expect(new TextReport(view).baseline(summary, [])).toMatchFileSnapshot(`transcripts/baseline.${lang}.txt`);
});

test('a warning about parked work states how long the retries of that message lasted', () => {
  const outageMilliseconds = measureRetryPeriod([3, 8, 13, 18, 28, 38, 48].map((seconds) => seconds * 1000));
  expect(explainDiagnosis({ ...finding, outageMilliseconds }, new ReportView(ofFile, 'en'))).toContain(
    'This message used up its retries within 50 seconds of the outage.',
  );
});
