/** Renders finished runs by feeding their traces to the same code that prints a live run. */
import type { Language } from '../../../common/model/text.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { OpenTransaction } from '../../trace/session-history.ts';
import { eventsOf } from '../../trace/steps.ts';
import { WorldState } from '../../trace/world-state.ts';
import { block, Formatter, type TextOptions } from '../formatter.ts';
import { buildLookahead, type Lookahead } from '../narration/violation.ts';
import type { Report } from '../report.ts';
import { RunReport } from './run-report.ts';
import { allStoreLines } from './stores.ts';

export function renderText({ scenario, runs, options, writtenRuns }: Report, textOptions: TextOptions): string {
  const report = new RunReport(scenario, options, textOptions);
  report.writtenRuns = writtenRuns;
  let text = '';
  for (const run of runs.filter(({ branch }) => report.shows(branch))) {
    if (text === '') text = report.header(run.world);
    text += report.beginBranch(run.branch);
    report.setLookahead(buildLookahead(run));
    const world = new WorldState();
    for (const event of run.trace) {
      world.apply(event);
      text += report.addEvent(event, world).join('');
    }
    text += report.branchEnd(run);
  }
  return text + report.comparison(runs) + report.closing(runs);
}

/** The report's text for one step of the first run. */
export function renderStep(
  { scenario, runs, options }: Report,
  textOptions: TextOptions,
  stepNumber: number,
  lookahead?: Lookahead,
): string {
  const report = new RunReport(scenario, options, { ...textOptions, omitsListings: true });
  report.setLookahead(lookahead);
  const world = new WorldState();
  for (const event of runs[0]?.trace ?? []) {
    world.apply(event);
    const text = world.step === stepNumber ? report.addEvent(event, world).join('') : '';
    if (text !== '') return text;
  }
  return '';
}

/** The state of the databases and Kafka after `trace`, with every log that has received a record. */
export function renderStores(
  trace: readonly TraceEvent[],
  lang: Language,
  textOptions: TextOptions,
  uncommitted: readonly OpenTransaction[] = [],
): string {
  const world = new WorldState();
  for (const event of trace) world.apply(event);
  const format = new Formatter(lang, textOptions);
  return block(allStoreLines(eventsOf(trace, 'record-appended'), world, format, undefined, uncommitted));
}
