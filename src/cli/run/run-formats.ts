import { assert, assertDefined } from '../../common/base/assert.ts';
import { limits } from '../../common/base/limits.ts';
import { courseCommandMessages } from '../../course/messages/course-command-messages.ts';
import type { RunFlags } from '../../simulator/commands/run-flags.ts';
import { extractPictures } from '../../simulator/json-trace/pictures.ts';
import { renderMarkdown } from '../../simulator/report/formats/markdown.ts';
import { renderMermaid } from '../../simulator/report/formats/mermaid.ts';
import { renderSvg } from '../../simulator/report/formats/svg.ts';
import { renderHtml } from '../../simulator/report/html/page.ts';
import { renderJson, traceDocument } from '../../simulator/report/json-trace.ts';
import type { Report } from '../../simulator/report/report.ts';
import { writeStderr } from '../../terminal/stderr.ts';

const pictureRenderers = { svg: renderSvg, mermaid: renderMermaid, markdown: renderMarkdown };

/** Renders a finished run. Only `html` takes more than one report; `html` and `json` always hold every branch. */
export function renderFormat(
  format: Exclude<RunFlags['format'], 'text'>,
  reports: readonly Report[],
  branch: number | 'all' = 'all',
): string {
  assert(format !== 'csv', 'only --solution writes CSV');
  const report = assertDefined(reports[0], 'a report');
  const { lang } = report.options;
  if (format === 'json') return renderJson(report);
  if (format === 'html') return warnIfLarge(renderHtml({ traces: reports.map(traceDocument), lang }));
  const isWanted = (index: number) =>
    branch === 'all' || report.runs[index]?.branch.name === report.scenario.branches[branch - 1]?.name;
  const pictures = extractPictures(traceDocument(report)).filter((_, index) => isWanted(index));
  return pictureRenderers[format](pictures, lang);
}

function warnIfLarge(html: string): string {
  const size = Math.ceil(Buffer.byteLength(html) / 1000);
  const limit = limits.pageBytes / 1000;
  if (size > limit) writeStderr(`${courseCommandMessages().pages.largePage(size, limit)}\n`);
  return html;
}
