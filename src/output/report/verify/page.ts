// Renders one schedule with the same HTML player as the lessons.

import type { Language, LocalText } from '../../../common/model/text.js';
import type { CleanRun, Played } from '../../../verify/result.js';
import type { Table } from '../../../verify/state.js';
import type { TraceDocument } from '../../json-trace/document.js';
import { brokerId, databaseId, outsideId } from '../../picture/cast.js';
import type { CastMember, Moment, Picture, PictureChange, PictureEnd } from '../../picture/picture.js';
import { renderHtml } from '../html/page.js';
import { cureOf, cureOfFate } from './cure.js';
import { lessonByCure } from './cure-lessons.js';
import { differencesByPlace } from './differences.js';
import { actors, type Localize, momentsOf } from './moments.js';
import { fateText, meaningOf, outcomeSentence, weightOf } from './outcome.js';
import { inputText, scheduleText } from './phrases.js';
import { picturedDatabases, picturedTable } from './pictured-databases.js';
import { shownRow } from './scene-changes.js';
import { type Subject, View } from './view.js';
import { settlingText } from './warnings.js';

const seedRows = 20;

export function renderSchedulePage(played: Played, clean: CleanRun, subject: Subject, lang: Language): string {
  const weight = weightOf(played);
  // The player reads only the picture.
  const trace: TraceDocument = {
    format: 'inbox-sim/trace',
    version: 1,
    scenario: { id: played.schedule.id, hash: '' },
    options: { variant: null, lang, server: null },
    verdict: weight === 'passed' ? 'as-announced' : weight === 'failed' ? 'not-as-announced' : 'inconclusive',
    branch: null,
    steps: [],
    final: { tables: {}, groups: {}, log: {}, memberships: {}, ledger: [], blocked: [] },
    invariants: [],
    problems: [],
    picture: schedulePicture(played, clean, subject),
    branches: [],
  };
  return renderHtml({ traces: [trace], lang });
}

export function schedulePicture(played: Played, clean: CleanRun, subject: Subject): Picture {
  const views = { en: new View(subject, 'en'), ru: new View(subject, 'ru') };
  const local: Localize = (write) => ({ en: write(views.en), ru: write(views.ru) });
  const { schedule, happenings } = played;
  const moments = momentsOf(played, views);
  const tables = tablesOf(played, clean);
  const counts = new Map(subject.service.topics.map(({ name, partitions }) => [name, partitions]));
  const changes = [...moments.flatMap((each) => each.changes), ...clean.sites.map(({ change }) => change)];
  const topics = new Set(changes.flatMap((each) => ('topic' in each ? each.topic : [])));
  return {
    title: local((view) => view.words.replays(schedule.id, scheduleText(schedule, view, happenings))),
    branchTitle: null,
    variantSummary: local(({ words }) => words.story.page.summary),
    cast: castOf(moments, tables, clean, subject),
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
    end: endOf(played, clean, subject, local),
  };
}

/** Returns the tables that the service writes, with their first few rows and all changed rows. */
function tablesOf({ start, happenings }: Played, { sites }: CleanRun): Table[] {
  const changes = happenings.flatMap((each) => (each.kind === 'commit' ? each.rows : []));
  const writes = sites.flatMap(({ change }) => (change.kind === 'commit' ? change.writes : []));
  const changed = new Set(changes.map(({ table, before }) => JSON.stringify([table, before])));
  return [...new Set([...writes, ...changes].map(({ table }) => table))].map((name) => {
    const table = start?.tables.find((each) => each.name === name);
    if (table)
      return {
        ...table,
        rows: table.rows.filter((row, at) => at < seedRows || changed.has(JSON.stringify([name, row]))),
      };
    // The service created this table after the first input, so its columns are unknown.
    const row = changes.find((each) => each.table === name)?.after ?? [];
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

function castOf(
  moments: readonly Moment[],
  tables: readonly Table[],
  { groups }: CleanRun,
  { service }: Subject,
): CastMember[] {
  const used = new Set(moments.flatMap(({ actor, message }) => [actor, message?.to]));
  const participant = (name: string, role: 'client' | 'service'): CastMember[] =>
    used.has(name) || name === actors.first
      ? [{ id: name, name, kind: 'participant', role, group: null, variant: null }]
      : [];
  const readers = groups.flatMap(({ group, topics }) => topics.map((topic) => ({ name: group, topic })));
  const databases = picturedDatabases(service).flatMap((name): CastMember | [] => {
    const own = tables.flatMap(({ name: whole, columns }) => {
      const { database, table } = picturedTable(whole, service);
      return database === name ? { name: table, columns: columns.map((each) => each.name), role: null } : [];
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
    ...(used.has(outsideId) ? [{ id: outsideId, name: 'outside', kind: 'outside' } as const] : []),
  ];
}

function endOf(played: Played, clean: CleanRun, subject: Subject, local: Localize): PictureEnd {
  const { outcome, schedule } = played;
  const summary = local((view) => outcomeSentence(played, view));
  const again = {
    text: local(({ words }) => words.story.page.again),
    command: subject.verifyCommand(subject.given, schedule.id),
  };
  const warnings =
    outcome.kind === 'same' || outcome.kind === 'finding'
      ? []
      : [
          local((view) =>
            outcome.kind === 'poison' ? fateText(outcome.fate, view) : view.words.warnings[outcome.kind],
          ),
        ];
  const finding = 'finding' in outcome ? outcome.finding : null;
  const differences = finding?.differences ?? played.questions.flatMap((question) => question.differences);
  const places = local((view) => differencesByPlace(differences, view));
  const invariants = places.en.map(({ heading, items }, at) => ({
    name: heading,
    verdict: 'violated' as const,
    expected: false,
    text: { en: heading, ru: places.ru[at]?.heading ?? '' },
    evidence: items.map(({ text }, index): LocalText => ({ en: text, ru: places.ru[at]?.items[index]?.text ?? '' })),
  }));
  const cure = finding ? cureOf(played, finding, clean, subject) : cureOfFate(played);
  const meaning = local((view) => (finding && meaningOf(finding, view)) ?? '');
  const asked = finding ? [] : played.questions.map((each) => local((view) => settlingText(each, view)));
  const problems = [...warnings, ...(meaning.en === '' ? [] : [meaning]), ...asked];
  if (!cure) return { summary, invariants, problems, teaches: null, next: [again] };
  const lesson = lessonByCure[cure];
  return {
    // The page shows `teaches` first and largest.
    teaches: summary,
    summary: local(({ words }) => words.cures[cure]),
    problems,
    invariants,
    next: [
      { text: local(({ words }) => words.story.page.lesson), command: subject.lessonCommand(lesson), lesson },
      again,
    ],
  };
}
