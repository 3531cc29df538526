import type { PictureEnd } from '../../output/picture/picture.js';
import { courseSuggestions, sectionLink } from '../course/lesson-page.js';
import { Prose, Term } from '../popup/terms.js';
import { branchName, type Run, siblingBranches, siblingVariants } from './runs.js';
import type { Playback } from './use-playback.js';
import './end.css';

const signs = { violated: '✗', 'not-exercised': '?', holds: '✓' };
const order = Object.keys(signs);

export function End({ playback, run, side }: { playback: Playback; run: Run; side: number }) {
  const { lang, words, runs, nextBranch } = playback;
  const { summary, problems, invariants } = run.picture.end;
  const branches = siblingBranches(runs, run);
  // The lesson summary covers all branches, so it would give away the answers in later branches.
  const teaches = nextBranch ? null : run.picture.end.teaches;
  const worstFirst = invariants.toSorted((one, other) => order.indexOf(one.verdict) - order.indexOf(other.verdict));
  // Collapse unexercised invariants in an edited run: the reasons matter mainly to scenario authors.
  const folded = run.original ? invariants.filter(({ verdict }) => verdict === 'not-exercised') : [];
  // A violation already has a note saying that it is intentional.
  const repeatsVerdict = teaches && invariants.some(({ verdict }) => verdict === 'violated');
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
        {nextBranch && run.picture.end.teaches && (
          <details class="end-conclusion">
            <summary>{words.conclusion}</summary>
            <p class="end-lesson">
              <Prose text={run.picture.end.teaches} />
            </p>
          </details>
        )}
        {problems.map((problem) => (
          <p class="end-problem">{problem[lang]}</p>
        ))}
        {invariants.length > folded.length && (
          <h3>
            <Term term="invariant">{words.invariants}</Term>
          </h3>
        )}
        <Verdicts playback={playback} invariants={worstFirst.filter((each) => !folded.includes(each))} />
        {folded.length > 0 && (
          <details class="end-unchecked">
            <summary>{words.unchecked(folded.length)}</summary>
            <Verdicts playback={playback} invariants={folded} />
          </details>
        )}
      </div>
      {side === 0 && <Suggestions playback={playback} />}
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
  return (
    <ul class="end-verdicts">
      {invariants.map(({ name, verdict, expected, text, evidence }) => (
        <li key={name} data-verdict={verdict} title={name}>
          <span role="img" aria-label={words.verdicts[verdict]}>
            {signs[verdict]}
          </span>
          <div>
            <Prose text={text} /> {expected && verdict === 'violated' && <small>{words.expected}</small>}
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
  const branch = branches
    .slice(branches.findIndex((each) => each.branch === run.branch) + 1)
    .find((each) => each !== other);
  const branchOffer = branch && (
    <li>
      <button type="button" class="link" onClick={() => show(branch)}>
        {words.nextBranch} {branchName(branch, lang)}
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
  const here = siblingVariants(runs, run).find(
    ({ lesson, variant }) => lesson === next.lesson && variant === next.variant,
  );
  const variant = next.lesson === run.lesson && variants?.names.find((name) => name === next.variant);
  if (here ? here !== run : variant) {
    const compare = async () => {
      const other = here ?? (await variants?.load(variant || ''));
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
