import { present } from '../../../base/assert.js';
import { renderHtml } from '../../../report/html/page.js';
import type { Report } from '../../../report/report.js';
import { renderJson, traceDocument } from '../../../report/stored/json-trace.js';
import type { RunFlags } from './run-flags.js';

/** Renders a format that needs the finished run. Only `html` takes more than one report. */
export function renderFormat(format: Exclude<RunFlags['format'], 'text'>, reports: readonly Report[]): string {
  const report = present(reports[0], 'a report');
  switch (format) {
    case 'json':
      return renderJson(report);
    case 'html':
      return renderHtml({ traces: reports.map(traceDocument), lang: report.options.lang });
  }
}
