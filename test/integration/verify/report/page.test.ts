import { describe, expect, test } from 'vitest';
import { escapeHtml } from '../../../../src/common/html/markup.ts';
import { unpackJson } from '../../../../src/common/html/packed-json.ts';
import { LANGUAGES, type Language } from '../../../../src/common/model/text.ts';
import {
  type BaselineSummary,
  emptyComparisonSummary,
  type ScheduleResult,
} from '../../../../src/verify/model/result.ts';
import { CannotVerify } from '../../../../src/verify/model/setup-error.ts';
import { renderVerificationHtml } from '../../../../src/verify/report/page/document.ts';
import { buildMapRows } from '../../../../src/verify/report/page/map-rows.ts';
import { maxTimelinesSize } from '../../../../src/verify/report/page/timelines.ts';
import type { VerificationData } from '../../../../src/verify/report/page/verification-data.ts';
import { renderSchedulePage } from '../../../../src/verify/report/page.ts';
import { scheduleText } from '../../../../src/verify/report/phrases.ts';
import type { ReportedVerification } from '../../../../src/verify/report/verdict.ts';
import { ReportView } from '../../../../src/verify/report/view.ts';
import { does, made, ofFile } from '../../../support/verify/result-fixtures.ts';
import { sketches } from '../../../support/verify/sketches.ts';
import { hostileRun, hostileText, wholeRun } from '../../../support/verify/whole-run.ts';

/** What a reader without JavaScript gets. */
function reportOf(ending: ReportedVerification, subject = ofFile, lang: Language = 'en'): string {
  return /<div id="report">(.*?)<template>/s.exec(renderVerificationHtml(ending, subject, lang))?.[1] ?? '';
}

function storiesIn(page: string): string[] {
  const data = unpackJson(JSON.parse(/id="data">(.*?)<\/script>/s.exec(page)?.[1] ?? '')) as VerificationData;
  return data.timelines.map(({ id }) => id);
}

const all = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, found = '']) => found);

function endingOf(results: readonly ScheduleResult[], baselineSummary: BaselineSummary | null): ReportedVerification {
  return {
    ...emptyComparisonSummary,
    baselineSummary,
    results,
    schedules: results.map(({ schedule }) => schedule),
    stoppedBy: null,
  };
}

describe.each(LANGUAGES)('the HTML verification report in %s', (lang) => {
  const report = reportOf(wholeRun, ofFile, lang);

  test('has its sections in order, and no broken links', () => {
    expect(all(report, /<section id="(\w+)"/g)).toEqual(['bugs', 'map', 'questions', 'warnings', 'tried', 'compared']);
    expect(all(report, / id="([^"]+)"/g)).toEqual(expect.arrayContaining(all(report, /href="#([^"=]+)"/g)));
    expect(report).not.toMatch(/undefined|\[object|NaN/);
  });

  test('shows each schedule on the map once, with its description', () => {
    expect(all(report, /data-schedule="([^"]+)"/g).sort()).toEqual(wholeRun.schedules.map(({ id }) => id).sort());
    for (const { schedule, timeline } of wholeRun.results)
      expect(report).toContain(escapeHtml(scheduleText(schedule, new ReportView(ofFile, lang), timeline)));
  });

  test('has a timeline for the bug in every fixture', () => {
    for (const sketch of Object.values(sketches)) {
      const { result, baselineSummary } = made(sketch);
      const page = renderVerificationHtml(endingOf([result], baselineSummary), ofFile, lang);
      expect(page).toContain('id="bug-1"');
      expect(storiesIn(page)).toEqual([sketch.id]);
    }
  });

  test('escapes text that comes from the service', () => {
    const page = renderVerificationHtml(
      hostileRun(),
      { ...ofFile, invocation: { ...ofFile.invocation, target: hostileText } },
      lang,
    );
    expect(page).toContain(escapeHtml(hostileText));
    expect(page).not.toContain('<img');
    expect(all(page, /<\/(script|template)>/g)).toEqual(['template', 'script', 'script']);
    expect(page).toContain("default-src 'none'; script-src 'sha256-");
  });
});

test('a schedule appears in the row for its side effect, its input, or all inputs', () => {
  const rows = [...buildMapRows(wholeRun.baselineSummary, wholeRun.schedules).values()].flat();
  const rowOf = (id: string) => rows.find(({ schedules }) => schedules.some((schedule) => schedule.id === id));
  expect(rowOf('4b')).toMatchObject({ input: 2, number: 4 });
  expect(rowOf('1a+1a')).toMatchObject({ input: 0, number: 1 });
  expect(rowOf('backlog-1')).toMatchObject({ input: 1, number: null, faultPoint: { input: 1 } });
  expect(rowOf('poison-1')).toMatchObject({ input: 0, faultPoint: null });
  expect(rows.at(-1)?.schedules.map(({ id }) => id)).toEqual([
    'twice',
    'backlog-0',
    'long-backlog',
    'late-copy-1',
    'stress-1',
  ]);
});

test('every schedule that did not pass has a timeline', () => {
  const ids = '1a 1a+1a 1c 2b 4b 4d 5c backlog-6 hold-4 outage-3 twice'.split(' ');
  expect(storiesIn(renderVerificationHtml(wholeRun, ofFile, 'en')).sort()).toEqual(ids);
});

test('timelines over the limit are omitted, and the page says so', { tags: 'slow' }, () => {
  const steps = Array.from({ length: 280 }, (_, offset) => does.produce(offset));
  const { result, baselineSummary } = made({ ...sketches['no-inbox'], steps: [does.record(), steps] });
  const many = Array.from({ length: 60 }, (_, at) => ({ ...result, schedule: { ...result.schedule, id: `${at}a` } }));
  const page = renderVerificationHtml(endingOf(many, baselineSummary), ofFile, 'en');
  expect(page.length).toBeLessThan(maxTimelinesSize);
  expect(page).toContain(`timelines are omitted for ${60 - storiesIn(page).length} schedules`);
});

test('a partial run reports what is missing', () => {
  const interrupted: ReportedVerification = {
    ...wholeRun,
    results: wholeRun.results.slice(3, 4),
    stoppedBy: 'interrupt',
  };
  const report = reportOf(interrupted, { ...ofFile, part: 'quick' });
  expect(report).toMatch(/Incomplete.*Interrupted: \d+ schedules did not finish.*This was a quick run/s);
  expect(all(report, /data-schedule="([^"]+)"/g)).toHaveLength(wholeRun.schedules.length);
});

test('a run stopped by a setup error reports the reason', () => {
  const stoppedBy = new CannotVerify({ kind: 'exits', process: 'api', status: 'exit 1' }, [hostileText]);
  const report = reportOf({ ...endingOf([], null), stoppedBy });
  expect(report).toMatch(/Not verified.*exit 1/s);
  expect(report).toContain(escapeHtml(hostileText));
  expect(all(report, /<section id="(\w+)"/g)).toEqual(['obstacle']);
});

test('a single-schedule replay shows only the player', () => {
  const { result, baselineSummary } = made(sketches['no-inbox']);
  const subject = { ...ofFile, replay: ['1a'] };
  expect(renderVerificationHtml(endingOf([result], baselineSummary), subject, 'en')).toBe(
    renderSchedulePage(result, baselineSummary, subject, 'en'),
  );
  expect(reportOf(wholeRun, { ...ofFile, replay: ['kill'] })).toContain('Only these schedules were run: kill.');
});

test('the legend explains the symbol for a suspected bug', () => {
  const { result, finding, baselineSummary } = made(sketches['no-inbox']);
  const schedule = { ...result.schedule, id: '3a' };
  const suspected: ScheduleResult = { ...result, schedule, outcome: { kind: 'out-of-time', unconfirmed: finding } };
  expect(reportOf(endingOf([result, suspected], baselineSummary))).toContain('○1</span> Suspected</li>');
});
