// The end of the report: what was ignored, what was tested, the bugs and the totals.

import type { SetAside } from '../../../verify/judge/difference.js';
import { groupBy } from '../../../verify/judge/groups.js';
import type { Played } from '../../../verify/result.js';
import { scheduleKinds } from '../../../verify/schedule.js';
import { entryOf } from './bug-entry.js';
import { bugParagraphs } from './bug-lines.js';
import { bugsOf, type FoundBug, weightAmong } from './bugs.js';
import { nameOf, type OutcomeName, styleOf, type Weight, weights } from './outcome.js';
import { type Ending, hasFired, otherWarningsOf, shortfallOf, statusOf } from './verdict.js';
import type { View } from './view.js';
import { lateWarnings, questionLines, warningLines } from './warnings.js';

const renamings: readonly SetAside['why'][] = ['id', 'sequence', 'time'];
const shownIds = 24;

export function closingLines(ending: Ending, view: View): string[] {
  const { clean, schedules, played, setAside } = ending;
  const { words, subject, paint } = view;
  const bugs = bugsOf(played, clean, subject);
  const shortfall = shortfallOf(ending, view);
  const isReplay = subject.replay !== null;
  const hasTotal = schedules.length > (isReplay ? 1 : 0);
  // A pass needs the lists of what was tried and compared. After a failure they would push the bugs off the screen.
  const tellsAll = subject.isVerbose || !bugs.some(({ weight }) => weight === 'failed');
  const told = isReplay ? bugs.filter(({ known }) => known) : bugs;
  const hasOffer = clean && told.some((bug) => entryOf(bug, clean, view).facts.some(({ key }) => key === 'accept'));
  const advice = [
    ...(hasOffer ? [words.bug.howToAccept(view.service.file)] : []),
    ...(tellsAll ? [] : [words.bug.more]),
  ];
  const paragraphs = [
    tellsAll || isReplay ? setAsideLines(setAside, view).map(paint.quiet) : [],
    !isReplay && played.some(hasFired) && (tellsAll || shortfall) ? triedLines(ending, view).map(paint.quiet) : [],
    lateWarnings(ending, view).flatMap((each) => warningLines(each, view)),
    hasTotal ? namedLines(played, bugs, view) : [],
    ...(subject.isVerbose || isReplay ? [] : questionLines(played, view)),
    ...(clean ? bugParagraphs(told, clean, view) : []),
    [
      ...(isReplay || advice.length === 0 ? [] : view.prose(advice.join(' '), 0).map(paint.quiet)),
      ...(shortfall === null ? [] : view.prose(shortfall, 0).map(paint.warning)),
      ...(hasTotal && subject.part ? view.prose(words.parts[subject.part], 0).map(paint.warning) : []),
      ...(hasTotal ? totalLines(ending, bugs, view) : []),
    ],
  ];
  return paragraphs.flatMap((lines) => (lines.length > 0 ? ['', ...lines] : []));
}

function totalLines(ending: Ending, bugs: readonly FoundBug[], view: View): string[] {
  const { weight, text } = totalOf(ending, bugs, view);
  const { sign, colour } = styleOf(weight, view);
  return view.item(`${sign} ${text}`, 0).map(colour);
}

/** Returns the verdict of the whole run with labeled counts, failures first. */
export function totalOf(ending: Ending, bugs: readonly FoundBug[], view: View): { weight: Weight; text: string } {
  const { schedules, played } = ending;
  const { words, subject } = view;
  const count = (weight: Weight) => played.filter((each) => weightAmong(bugs, each) === weight).length;
  const [failed, warned, passed, known] = [count('failed'), count('warning'), count('passed'), count('known')];
  const others = otherWarningsOf(ending, subject);
  const suspected = played.filter((each) => nameOf(each) === 'suspected').length;
  const unplayed = schedules.length - failed - warned - passed - known - suspected;
  const status = statusOf(ending, subject);
  const hasWarnings = warned + others > 0;
  const ofPass = hasWarnings || known > 0 ? 'warning' : 'passed';
  const [ofFailures = 0, ofKnown = 0] = ['failed', 'known'].map(
    (each) => bugs.filter(({ weight }) => weight === each).length,
  );
  const counts = [
    ...(ofFailures > 0 ? [words.bug.count(ofFailures)] : []),
    ...(ofKnown > 0 ? [words.bug.knownCount(ofKnown)] : []),
  ];
  const sentences = [
    ...(counts.length > 0 ? [`${counts.join(', ')}.`] : []),
    words.total({ all: schedules.length, failed, warned, passed, known, suspected, unplayed }),
    ...(others > 0 ? [words.otherWarnings(others)] : []),
    ...(subject.isStrict && hasWarnings ? [words.strict] : []),
  ];
  return {
    weight: status === 'inconclusive' ? status : status === 'passed' ? ofPass : 'failed',
    text: sentences.join(' '),
  };
}

/** Lists everything that was ignored or normalized, because any of it could hide a bug. Fields are grouped by place. */
export function setAsideLines(setAside: readonly SetAside[], view: View): string[] {
  const { words } = view;
  const section = (heading: string, isRenamed: boolean) => {
    const lines = Object.entries(words.whys).flatMap(([why, label]) => {
      const entries = setAside.filter((each) => each.why === why && renamings.includes(each.why) === isRenamed);
      const places = [...groupBy(entries, ({ place }) => place.name)].map(([name, group]) => {
        const fields = [...new Set(group.map(({ field }) => field))];
        if (fields.includes(null)) return name;
        return fields.length === 1 ? `${name}.${fields[0]}` : `${name} (${fields.join(', ')})`;
      });
      return places.length > 0 ? view.item(`${label}: ${places.join(', ')}`) : [];
    });
    return lines.length > 0 ? [...view.prose(heading, 0), ...lines] : [];
  };
  return [...section(words.renamed, true), ...section(words.leftOut, false)];
}

export function triedLines({ played, reuses }: Ending, view: View): string[] {
  const { words, service, subject } = view;
  const fired = groupBy(played.filter(hasFired), ({ schedule }) => schedule.kind);
  const kinds = scheduleKinds.flatMap((kind) => {
    const count = fired.get(kind)?.length ?? 0;
    return count === 0 ? [] : words.kinds[kind] + (count > 1 ? ` ×${count}` : '');
  });
  const suspected = new Set(played.flatMap((each) => (nameOf(each) === 'suspected' ? each.schedule.kind : [])));
  const untried = scheduleKinds.flatMap((kind) => (fired.has(kind) || suspected.has(kind) ? [] : words.kinds[kind]));
  const hasPlainRequest = service.input.some((input) => input.kind !== 'send' && !input.idempotent);
  return [
    words.tried(kinds.join(', ')),
    words.notTried(untried.join(', ')) + (hasPlainRequest ? ` ${words.notRepeated}` : ''),
    ...(service.helpers.length > 0 ? [words.helpers(service.helpers.map(({ name }) => name).join(', '))] : []),
    ...(reuses > 0 ? [words.reused(reuses)] : []),
    subject.hasRealKafka ? words.realBroker : words.simulatedBroker,
  ].flatMap((text) => view.item(text, 0));
}

/** Lists the schedules by outcome. Unless the report is verbose, it skips those that a bug or a question below covers. */
function namedLines(played: readonly Played[], bugs: readonly FoundBug[], view: View): string[] {
  const { words, subject } = view;
  const tellsAll = subject.isVerbose || subject.replay !== null;
  const isTold = (each: Played) => nameOf(each) === 'question' || bugs.some(({ shown }) => shown.includes(each));
  const byName = groupBy(tellsAll ? played : played.filter((each) => !isTold(each)), nameOf);
  return (Object.keys(weights) as OutcomeName[]).flatMap((name) =>
    [...groupBy(byName.get(name) ?? [], (each) => weightAmong(bugs, each))].flatMap(([weight, some]) => {
      if (name === 'same' || name === 'kept') return [];
      const ids = some.map(({ schedule }) => schedule.id);
      const { sign, colour } = styleOf(weight, view);
      const listed = name === 'out-of-time' ? view.few(ids, shownIds) : ids;
      const why =
        !tellsAll && (name === 'not-fired' || name === 'impossible') ? view.prose(words.warnings[name], 4) : [];
      return [...view.item(`${sign} ${words.names[name]}: ${listed.join(', ')}`).map(colour), ...why];
    }),
  );
}
