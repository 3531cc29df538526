// Renders one schedule with the same HTML player as the lessons.

import type { Language, LocalText } from '../../common/model/text.ts';
import type { TraceDocument } from '../../simulator/json-trace/document.ts';
import { brokerId, databaseId, externalSystemId } from '../../simulator/picture/nodes.ts';
import type { Moment, Picture, PictureChange, PictureEnd, PictureNode } from '../../simulator/picture/picture.ts';
import { renderHtml } from '../../simulator/report/html/page.ts';
import { type Explanation, explain } from '../causes/explain.ts';
import type { BaselineSummary, ScheduleResult } from '../model/result.ts';
import { replayId } from '../model/schedule.ts';
import type { Table } from '../model/state.ts';
import { type Severity, scheduleSeverity } from '../verdict/severity.ts';
import { differencesBySink } from './differences.ts';
import { actors, buildMoments, type Localize } from './moments.ts';
import { explainDiagnosis, explainOutcome, outcomeSentence } from './outcome.ts';
import { inputText, scheduleText } from './phrases.ts';
import { picturedDatabases, picturedTable } from './pictured-databases.ts';
import { truncateRow } from './scene-changes.ts';
import { suggestionText } from './suggestion.ts';
import { type ReportSubject, ReportView } from './view.ts';
import { howToAnswerText } from './warnings.ts';

const maxInitialRows = 20;

export function renderSchedulePage(
  result: ScheduleResult,
  baselineSummary: BaselineSummary,
  subject: ReportSubject,
  lang: Language,
): string {
  const severity = scheduleSeverity(result);
  // The player reads only the picture.
  const trace: TraceDocument = {
    format: 'inbox-sim/trace',
    version: 1,
    scenario: { id: result.schedule.id, hash: '' },
    options: { variant: null, lang, server: null },
    verdict: pageVerdict(severity),
    branch: null,
    steps: [],
    final: { tables: {}, groups: {}, log: {}, memberships: {}, ledger: [], blocked: [] },
    invariants: [],
    problems: [],
    picture: schedulePicture(result, baselineSummary, subject),
    branches: [],
  };
  return renderHtml({ traces: [trace], lang });
}

/** In the trace format, `as-announced` means "as expected". */
function pageVerdict(severity: Severity): 'as-announced' | 'not-as-announced' | 'inconclusive' {
  if (severity === 'passed') return 'as-announced';
  return severity === 'failed' ? 'not-as-announced' : 'inconclusive';
}

export function schedulePicture(
  result: ScheduleResult,
  baselineSummary: BaselineSummary,
  subject: ReportSubject,
): Picture {
  const views = { en: new ReportView(subject, 'en'), ru: new ReportView(subject, 'ru') };
  const localize: Localize = (render) => ({ en: render(views.en), ru: render(views.ru) });
  const { schedule, timeline } = result;
  const moments = buildMoments(result, views);
  const tables = tablesToShow(result, baselineSummary);
  const partitionCounts = new Map(subject.service.topics.map(({ name, partitions }) => [name, partitions]));
  const changes = [
    ...moments.flatMap((moment) => moment.changes),
    ...baselineSummary.faultPoints.map(({ change }) => change),
  ];
  const topics = new Set(changes.flatMap((change) => ('topic' in change ? change.topic : [])));
  const initialPartitions = [...topics].map(
    (topic): PictureChange => ({ kind: 'partitions', topic, count: partitionCounts.get(topic) ?? 1 }),
  );
  const initialRows = tables.flatMap(({ name, rows }) =>
    rows.map(
      (row): PictureChange => ({
        kind: 'row',
        ...picturedTable(name, subject.service),
        change: 'insert',
        before: null,
        after: truncateRow(row),
      }),
    ),
  );
  return {
    title: localize((view) => view.words.scheduleHeading(schedule.id, scheduleText(schedule, view, timeline))),
    branchTitle: null,
    variantSummary: localize(({ words }) => words.narration.page.summary),
    cast: buildParticipants(moments, tables, baselineSummary, subject),
    initial: [...initialPartitions, ...initialRows],
    steps: [...new Set(moments.map(({ step }) => step))].map((index) => ({
      index,
      heading: localize((view) => inputText(index - 1, view)),
    })),
    moments,
    end: buildPictureEnd(result, explain(result, baselineSummary, subject.service), subject, localize),
  };
}

/** Returns the tables that the service writes, with their first few rows and all changed rows. */
function tablesToShow({ start, timeline }: ScheduleResult, { faultPoints }: BaselineSummary): Table[] {
  const changes = timeline.flatMap((event) => (event.kind === 'commit' ? event.rows : []));
  const writes = faultPoints.flatMap(({ change }) => (change.kind === 'commit' ? change.writes : []));
  const changedRowKeys = new Set(changes.map(({ table, before }) => JSON.stringify([table, before])));
  return [...new Set([...writes, ...changes].map(({ table }) => table))].map((name) => {
    const table = start?.tables.find((candidate) => candidate.name === name);
    if (table)
      return {
        ...table,
        rows: table.rows.filter(
          (row, index) => index < maxInitialRows || changedRowKeys.has(JSON.stringify([name, row])),
        ),
      };
    // The service created this table after the first input, so its columns are unknown.
    const row = changes.find((change) => change.table === name)?.after ?? [];
    const columns = row.map((_, index) => ({
      name: String(index + 1),
      type: 'text',
      isKey: false,
      sequence: null,
      references: null,
    }));
    return { name, columns, rows: [] };
  });
}

function buildParticipants(
  moments: readonly Moment[],
  tables: readonly Table[],
  { groups }: BaselineSummary,
  { service }: ReportSubject,
): PictureNode[] {
  const usedNodeIds = new Set(moments.flatMap(({ actor, message }) => [actor, message?.to]));
  const participant = (name: string, role: 'client' | 'service'): PictureNode[] =>
    usedNodeIds.has(name) || name === actors.first
      ? [{ id: name, name, kind: 'participant', role, group: null, variant: null }]
      : [];
  const consumerGroups = groups.flatMap(({ group, topics }) => topics.map((topic) => ({ name: group, topic })));
  const databases = picturedDatabases(service).flatMap((name): PictureNode | [] => {
    const databaseTables = tables.flatMap(({ name: qualifiedName, columns }) => {
      const { database, table } = picturedTable(qualifiedName, service);
      return database === name ? { name: table, columns: columns.map((column) => column.name), role: null } : [];
    });
    const id = databaseId(name);
    return databaseTables.length > 0 || usedNodeIds.has(id)
      ? { id, name, kind: 'database', replicaOf: null, tables: databaseTables }
      : [];
  });
  return [
    ...participant(actors.client, 'client'),
    { id: brokerId, name: 'Kafka', kind: 'broker', groups: consumerGroups },
    ...participant(actors.first, 'service'),
    ...participant(actors.second, 'service'),
    ...databases,
    ...(usedNodeIds.has(externalSystemId) ? [{ id: externalSystemId, name: 'outside', kind: 'outside' } as const] : []),
  ];
}

function buildPictureEnd(
  result: ScheduleResult,
  cause: Explanation | null,
  subject: ReportSubject,
  localize: Localize,
): PictureEnd {
  const { outcome, schedule } = result;
  const summary = localize((view) => outcomeSentence(result, view));
  const replayStep = {
    text: localize(({ words }) => words.narration.page.runAgain),
    command: subject.verifyCommand(subject.invocation, replayId(schedule)),
  };
  const warnings =
    outcome.kind === 'same' || outcome.kind === 'finding'
      ? []
      : [localize((view) => explainOutcome(outcome, result.schedule, view))];
  const finding = 'finding' in outcome ? outcome.finding : null;
  const differences = finding?.differences ?? result.questions.flatMap((question) => question.differences);
  const sinks = localize((view) => differencesBySink(differences, view));
  const invariants = sinks.en.map(({ heading, items }, sinkIndex) => ({
    name: heading,
    verdict: 'violated' as const,
    expected: false,
    text: { en: heading, ru: sinks.ru[sinkIndex]?.heading ?? '' },
    evidence: items.map(
      ({ text }, index): LocalText => ({ en: text, ru: sinks.ru[sinkIndex]?.items[index]?.text ?? '' }),
    ),
  }));
  const explanation = finding && localize((view) => explainDiagnosis(finding, view) ?? '');
  const answerHints = finding
    ? []
    : result.questions.map((question) => localize((view) => howToAnswerText(question, view)));
  const problems = [...warnings, ...(explanation?.en ? [explanation] : []), ...answerHints];
  if (!cause) return { summary, invariants, problems, teaches: null, next: [replayStep] };
  const { lesson } = cause;
  return {
    // The page shows `teaches` first and largest.
    teaches: summary,
    summary: localize((view) => suggestionText(cause, view)),
    problems,
    invariants,
    next: [
      { text: localize(({ words }) => words.narration.page.lesson), command: subject.lessonCommand(lesson), lesson },
      replayStep,
    ],
  };
}
