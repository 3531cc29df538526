// Renders one schedule with the same HTML player as the lessons.

import type { Language, LocalText } from '../../../common/model/text.js';
import type { BaselineSummary, ScheduleResult } from '../../../verify/model/result.js';
import { replayId } from '../../../verify/model/schedule.js';
import type { Table } from '../../../verify/model/state.js';
import { type Severity, scheduleSeverity } from '../../../verify/verdict/severity.js';
import type { TraceDocument } from '../../json-trace/document.js';
import { brokerId, databaseId, externalSystemId } from '../../picture/nodes.js';
import type { Moment, Picture, PictureChange, PictureEnd, PictureNode } from '../../picture/picture.js';
import { renderHtml } from '../html/page.js';
import { differencesByPlace } from './differences.js';
import { lessonByFix } from './fix-lessons.js';
import { actors, buildMoments, type Localize } from './moments.js';
import { explainDiagnosis, explainOutcome, outcomeSentence } from './outcome.js';
import { inputText, scheduleText } from './phrases.js';
import { picturedDatabases, picturedTable } from './pictured-databases.js';
import { shownRow } from './scene-changes.js';
import { suggestFix, suggestPoisonFix } from './suggested-fix.js';
import { type ReportSubject, ReportView } from './view.js';
import { howToAnswerText } from './warnings.js';

const seedRows = 20;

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
  const local: Localize = (write) => ({ en: write(views.en), ru: write(views.ru) });
  const { schedule, timeline } = result;
  const moments = buildMoments(result, views);
  const tables = tablesToShow(result, baselineSummary);
  const counts = new Map(subject.service.topics.map(({ name, partitions }) => [name, partitions]));
  const changes = [
    ...moments.flatMap((moment) => moment.changes),
    ...baselineSummary.sites.map(({ change }) => change),
  ];
  const topics = new Set(changes.flatMap((change) => ('topic' in change ? change.topic : [])));
  return {
    title: local((view) => view.words.replays(schedule.id, scheduleText(schedule, view, timeline))),
    branchTitle: null,
    variantSummary: local(({ words }) => words.narration.page.summary),
    cast: buildParticipants(moments, tables, baselineSummary, subject),
    initial: [
      ...[...topics].map((topic): PictureChange => ({ kind: 'partitions', topic, count: counts.get(topic) ?? 1 })),
      ...tables.flatMap(({ name: table, rows }) =>
        rows.map(
          (row): PictureChange => ({
            kind: 'row',
            ...picturedTable(table, subject.service),
            change: 'insert',
            before: null,
            after: shownRow(row),
          }),
        ),
      ),
    ],
    steps: [...new Set(moments.map(({ step }) => step))].map((index) => ({
      index,
      heading: local((view) => inputText(index - 1, view)),
    })),
    moments,
    end: buildPictureEnd(result, baselineSummary, subject, local),
  };
}

/** Returns the tables that the service writes, with their first few rows and all changed rows. */
function tablesToShow({ start, timeline }: ScheduleResult, { sites }: BaselineSummary): Table[] {
  const changes = timeline.flatMap((event) => (event.kind === 'commit' ? event.rows : []));
  const writes = sites.flatMap(({ change }) => (change.kind === 'commit' ? change.writes : []));
  const changed = new Set(changes.map(({ table, before }) => JSON.stringify([table, before])));
  return [...new Set([...writes, ...changes].map(({ table }) => table))].map((name) => {
    const table = start?.tables.find((candidate) => candidate.name === name);
    if (table)
      return {
        ...table,
        rows: table.rows.filter((row, at) => at < seedRows || changed.has(JSON.stringify([name, row]))),
      };
    // The service created this table after the first input, so its columns are unknown.
    const row = changes.find((change) => change.table === name)?.after ?? [];
    const columns = row.map((_, at) => ({
      name: String(at + 1),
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
  const used = new Set(moments.flatMap(({ actor, message }) => [actor, message?.to]));
  const participant = (name: string, role: 'client' | 'service'): PictureNode[] =>
    used.has(name) || name === actors.first
      ? [{ id: name, name, kind: 'participant', role, group: null, variant: null }]
      : [];
  const readers = groups.flatMap(({ group, topics }) => topics.map((topic) => ({ name: group, topic })));
  const databases = picturedDatabases(service).flatMap((name): PictureNode | [] => {
    const own = tables.flatMap(({ name: whole, columns }) => {
      const { database, table } = picturedTable(whole, service);
      return database === name ? { name: table, columns: columns.map((column) => column.name), role: null } : [];
    });
    const id = databaseId(name);
    return own.length > 0 || used.has(id) ? { id, name, kind: 'database', replicaOf: null, tables: own } : [];
  });
  return [
    ...participant(actors.client, 'client'),
    { id: brokerId, name: 'Kafka', kind: 'broker', groups: readers },
    ...participant(actors.first, 'service'),
    ...participant(actors.second, 'service'),
    ...databases,
    ...(used.has(externalSystemId) ? [{ id: externalSystemId, name: 'outside', kind: 'outside' } as const] : []),
  ];
}

function buildPictureEnd(
  result: ScheduleResult,
  baselineSummary: BaselineSummary,
  subject: ReportSubject,
  local: Localize,
): PictureEnd {
  const { outcome, schedule } = result;
  const summary = local((view) => outcomeSentence(result, view));
  const again = {
    text: local(({ words }) => words.narration.page.again),
    command: subject.verifyCommand(subject.invocation, replayId(schedule)),
  };
  const warnings =
    outcome.kind === 'same' || outcome.kind === 'finding' ? [] : [local((view) => explainOutcome(outcome, view))];
  const finding = 'finding' in outcome ? outcome.finding : null;
  const differences = finding?.differences ?? result.questions.flatMap((question) => question.differences);
  const places = local((view) => differencesByPlace(differences, view));
  const invariants = places.en.map(({ heading, items }, at) => ({
    name: heading,
    verdict: 'violated' as const,
    expected: false,
    text: { en: heading, ru: places.ru[at]?.heading ?? '' },
    evidence: items.map(({ text }, index): LocalText => ({ en: text, ru: places.ru[at]?.items[index]?.text ?? '' })),
  }));
  const fix = finding ? suggestFix(result, finding, baselineSummary, subject) : suggestPoisonFix(result);
  const explanation = local((view) => (finding && explainDiagnosis(finding, view)) ?? '');
  const asked = finding ? [] : result.questions.map((question) => local((view) => howToAnswerText(question, view)));
  const problems = [...warnings, ...(explanation.en === '' ? [] : [explanation]), ...asked];
  if (!fix) return { summary, invariants, problems, teaches: null, next: [again] };
  const lesson = lessonByFix[fix];
  return {
    // The page shows `teaches` first and largest.
    teaches: summary,
    summary: local(({ words }) => words.fixes[fix]),
    problems,
    invariants,
    next: [
      { text: local(({ words }) => words.narration.page.lesson), command: subject.lessonCommand(lesson), lesson },
      again,
    ],
  };
}
