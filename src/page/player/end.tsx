import type { PictureEnd } from '../../simulator/picture/picture.ts';
import { courseSuggestions, sectionLink } from '../course/lesson-page.ts';
import { Prose, Term } from '../popup/terms.tsx';
import { branchName, type Run, siblingBranches, siblingVariants } from './runs.ts';
import type { Playback } from './use-playback.ts';
import './end.css';

const signs = { violated: '✗', 'not-exercised': '?', holds: '✓' };
const verdictOrder = Object.keys(signs);
/** As in the terminal, if more than this many invariants hold, only their number is shown. */
const MAX_LISTED = 2;

export function End({ playback, run, side }: { playback: Playback; run: Run; side: number }) {
  const { lang, words, runs, nextBranch, quiz } = playback;
  const { summary, problems, differences = [], invariants } = run.picture.end;
  const branches = siblingBranches(runs, run);
  // The lesson summary covers all branches, so it would give away the answers in the others.
  const hidesConclusion = Boolean(nextBranch) || (branches.length > 1 && quiz.hasOpenQuestion);
  const teaches = hidesConclusion ? null : run.picture.end.teaches;
  // A violation already has a note saying that it is intentional.
  const repeatsVerdict = run.picture.end.teaches && invariants.some(({ verdict }) => verdict === 'violated');
  return (
    <>
      <div class="end" data-end data-changed={Boolean(run.original)}>
        <h2>{nextBranch ? words.endOfBranch(branches.indexOf(run) + 1, branches.length) : words.end}</h2>
        {teaches && (
          <p class="end-lesson">
            <Prose text={teaches} />
          </p>
        )}
        {!repeatsVerdict && <p class={teaches ? 'narration-note' : 'end-lesson'}>{summary[lang]}</p>}
        {hidesConclusion && run.picture.end.teaches && (
          <details class="end-conclusion" onToggle={quiz.revealAll}>
            <summary>{quiz.hasOpenQuestion ? words.conclusionBeforeQuestions : words.conclusion}</summary>
            <p class="end-lesson">
              <Prose text={run.picture.end.teaches} />
            </p>
          </details>
        )}
        {problems.map((problem) => (
          <p class="end-problem">{problem[lang]}</p>
        ))}
        <Invariants playback={playback} run={run} />
        {differences.map((difference) => (
          <p>{difference[lang]}</p>
        ))}
      </div>
      {side === 0 && <Suggestions playback={playback} />}
    </>
  );
}

function Invariants({ playback, run }: { playback: Playback; run: Run }) {
  const { words } = playback;
  const { invariants } = run.picture.end;
  // Collapse unexercised invariants in an edited run: the reasons matter mainly to scenario authors.
  const unchecked = run.original ? invariants.filter(({ verdict }) => verdict === 'not-exercised') : [];
  // The evidence of an invariant that holds is a caveat, so it stays visible.
  const holding = invariants.filter(
    ({ verdict, expected, evidence }) => verdict === 'holds' && expected && evidence.length === 0,
  );
  const collapsed = holding.length > MAX_LISTED ? holding : [];
  const listed = invariants
    .filter((invariant) => !unchecked.includes(invariant) && !collapsed.includes(invariant))
    .sort((one, other) => verdictOrder.indexOf(one.verdict) - verdictOrder.indexOf(other.verdict));
  return (
    <>
      {listed.length > 0 && (
        <>
          <h3>
            <Term term="invariant">{words.invariants}</Term>
          </h3>
          <Verdicts playback={playback} invariants={listed} />
        </>
      )}
      {collapsed.length > 0 && (
        <details class="end-holding">
          <summary>{words.holding(collapsed.length, collapsed.length === invariants.length)}</summary>
          <Verdicts playback={playback} invariants={collapsed} />
        </details>
      )}
      {unchecked.length > 0 && (
        <details class="end-unchecked">
          <summary>{words.unchecked(unchecked.length)}</summary>
          <Verdicts playback={playback} invariants={unchecked} />
        </details>
      )}
    </>
  );
}

function Verdicts({
  playback: { lang, words },
  invariants,
}: {
  playback: Playback;
  invariants: PictureEnd['invariants'];
}) {
  const violated = invariants.filter(({ verdict }) => verdict === 'violated');
  // One note covers all violations, unless it has to tell the intended ones from the others.
  const intended = violated.filter(({ expected }) => expected).map(({ name }) => name);
  const namesWithNote = intended.length === violated.length ? intended.slice(0, 1) : intended;
  return (
    <ul class="end-verdicts">
      {invariants.map(({ name, verdict, text, evidence }) => (
        <li key={name} data-verdict={verdict} title={name}>
          <span role="img" aria-label={words.verdicts[verdict]}>
            {signs[verdict]}
          </span>
          <div>
            <Prose text={text} /> {namesWithNote.includes(name) && <small>{words.expected}</small>}
            {evidence.map((fact) => (
              <p>{fact[lang]}</p>
            ))}
          </div>
        </li>
      ))}
    </ul>
  );
}

function Suggestions({ playback }: { playback: Playback }) {
  const { lang, words, runs, run, other, course, offers, show, go } = playback;
  const branches = siblingBranches(runs, run);
  const laterBranch = branches
    .slice(branches.findIndex((candidate) => candidate.branch === run.branch) + 1)
    .find((candidate) => candidate !== other);
  const branchOffer = laterBranch && (
    <li>
      <button type="button" class="link" onClick={() => show(laterBranch)}>
        {laterBranch.picture.alwaysShown
          ? words.fork(branches.indexOf(laterBranch) + 1, branches.length)
          : words.nextBranch}{' '}
        {branchName(laterBranch, lang)}
      </button>
    </li>
  );
  return (
    <div class="end-next">
      <h3>{words.tryNext}</h3>
      <ul>
        {!course?.isOnPath && branchOffer}
        {courseSuggestions(course, run.picture.end.next)
          .filter(({ variant }) => !other || variant !== other.variant)
          .filter((next) => next.lesson || !offers || sectionLink(course, next, lang))
          .filter(({ variant }) => variant || !playback.nextBranch)
          .map((next) => (
            <li key={next.command}>
              <Target playback={playback} next={next} />
              <p>{next.text[lang]}</p>
            </li>
          ))}
        {course?.isOnPath && branchOffer}
        {offers?.map(({ label, text, open }) => (
          <li key={label} class="end-short">
            <button type="button" class="link" title={text} onClick={open}>
              {label}
            </button>
            <p>{text}</p>
          </li>
        ))}
        <li class="end-short">
          <button type="button" class="link" onClick={() => go(0)}>
            {words.again}
          </button>
        </li>
      </ul>
    </div>
  );
}

/** Shows a link if the page or its course contains the run; otherwise shows the command to run it. */
function Target({ playback, next }: { playback: Playback; next: PictureEnd['next'][number] }) {
  const { lang, words, runs, run, course, variants, show } = playback;
  const section = sectionLink(course, next, lang);
  if (section)
    return (
      <a class="link" href={section.href}>
        {section.label}
      </a>
    );
  const loadedRun = siblingVariants(runs, run).find(
    ({ lesson, variant }) => lesson === next.lesson && variant === next.variant,
  );
  const variant = next.lesson === run.lesson && variants?.names.find((name) => name === next.variant);
  const canCompare = loadedRun ? loadedRun !== run : Boolean(variant);
  if (canCompare) {
    const compare = async () => {
      const other = loadedRun ?? (await variants?.load(variant || ''));
      if (other) show(run, other);
    };
    return (
      <button type="button" class="link" onClick={compare}>
        {words.compareWith} {next.variant}
      </button>
    );
  }
  const lesson = !next.variant && course?.lessons.find(({ id }) => id === next.lesson);
  if (!lesson) return <code>{next.command}</code>;
  return (
    <a class="link" href={`${lesson.address}#lang=${lang}`}>
      {lesson.title[lang]}
    </a>
  );
}
