import './narration.css';
import { useContext } from 'preact/hooks';
import { durationText } from '../../common/text/duration.ts';
import type { Moment, PictureRoutine, PictureViolation } from '../../simulator/picture/picture.ts';
import { elapsedAt } from '../../simulator/picture/scene.ts';
import { FaultInjection } from '../diagram/fault-menu.tsx';
import { Prose } from '../popup/terms.tsx';
import { End } from './end.tsx';
import { Answer, Question } from './quiz.tsx';
import { branchName, type Run, siblingBranches } from './runs.ts';
import type { Playback } from './use-playback.ts';

interface Props {
  readonly playback: Playback;
  readonly run: Run;
  readonly side: number;
  /** The latest moment, with the violations that can be revealed so far. */
  readonly moment?: Moment | undefined;
}

/** The text of the screen. The element stays in place, so that a screen reader announces each change. */
export function Narration(props: Props) {
  return (
    <div class="narration" aria-live="polite" aria-atomic="true">
      {props.side === 0 && props.playback.course && !props.playback.quiz.isSaved && (
        <p class="narration-fork" role="alert">
          {props.playback.words.notStored}
        </p>
      )}
      {props.playback.isAtFork && <Fork {...props} />}
      <Content key={props.playback.screen.id} {...props} />
    </div>
  );
}

function Content({ playback, run, side, moment }: Props) {
  const { lang, words, screen, asked, story } = playback;
  const { moments, steps } = run.picture;
  const at = screen.at[side] ?? 0;
  if (screen.kind === 'start') return <Start playback={playback} run={run} side={side} />;
  if (screen.kind === 'end') return <End playback={playback} run={run} side={side} />;
  if (screen.routine) return <Routine playback={playback} run={run} side={side} routine={screen.routine} />;
  if (asked?.side === side) return <Question playback={playback} question={asked.question} at={asked.at} />;
  if (asked) return <p class="narration-note">{screen.isActing[side] ? words.asksBoth : words.asksOther}</p>;
  if (!moment || !screen.isActing[side])
    return <p class="narration-note">{at === moments.length ? words.finished : words.waiting}</p>;
  const violations = moment.breaches?.map((violation) => <Violation playback={playback} violation={violation} />);
  const elapsed = elapsedAt(run.picture, at);
  const stepMoments = moments.filter(({ step }) => step === moment.step);
  return (
    <>
      <div>
        <p class="narration-caption">
          {words.step(moment.step, steps.at(-1)?.index ?? moment.step)}
          {stepMoments.length > 1 &&
            words.part(at - moments.findIndex(({ step }) => step === moment.step), stepMoments.length)}
          {elapsed > 0 && ` · ${words.elapsed(durationText(elapsed, lang))}`}
        </p>
        <h2>
          <Prose text={moment.text} />
        </h2>
        {moment.notes?.map((note) => (
          <p class="narration-note">
            <Prose text={note} />
          </p>
        ))}
        {moment.say && moment.say !== story && moment.say[lang] !== moment.text[lang] && (
          <p class="narration-remark">
            <Prose text={moment.say} />
          </p>
        )}
        {moment.question && violations}
      </div>
      <div class="narration-aside">
        {moment.question ? <Answer playback={playback} question={moment.question} at={at} /> : violations}
      </div>
    </>
  );
}

function Routine({ playback: { lang, words, expand }, run, routine }: Props & { routine: PictureRoutine }) {
  const { moments, steps } = run.picture;
  const stepAt = (at: number) => moments[at - 1]?.step ?? 0;
  return (
    <div>
      <p class="narration-caption">
        {words.steps(stepAt(routine.first), stepAt(routine.last), steps.at(-1)?.index ?? 0)}
      </p>
      <h2>
        <Prose text={routine.text} />
      </h2>
      <ol class="narration-note narration-steps" start={stepAt(routine.first)}>
        {routine.steps.map((step) => (
          <li>{step[lang]}</li>
        ))}
      </ol>
      <button type="button" class="link" data-action="expand" onClick={() => expand(routine.first)}>
        {words.expand}
      </button>
    </div>
  );
}

function Violation({ playback: { lang, words }, violation }: { playback: Playback; violation: PictureViolation }) {
  const text = violation.text[lang];
  // A message that names the invariant already says that it is violated.
  const fullTitle = text.includes(violation.invariant) ? text : `${words.violation} ${text}`;
  // The stage has the message under the rows or records that it is about.
  const title = violation.subjects.length > 0 && violation.evidence.length > 0 ? words.violation : fullTitle;
  return (
    <div class="narration-breach" title={violation.invariant}>
      <b>
        <span aria-hidden="true">✗</span> <Prose text={title} />
      </b>
      {violation.evidence.map((fact) => (
        <p>{fact[lang]}</p>
      ))}
    </div>
  );
}

function Start({ playback: { words, other, startPrompt, story, isFirstReading }, run: { picture } }: Props) {
  const canInject = useContext(FaultInjection) !== null;
  const hints = !other && !isFirstReading && (
    <p class="narration-note">
      <span class="narration-keys">{words.keys}</span> {picture.terms && words.touchTerms}{' '}
      {canInject && words.clickLine}
    </p>
  );
  return (
    <>
      <div>
        <p class="narration-caption">{words.start}</p>
        {!other && <h2>{story ? <Prose text={story} /> : startPrompt}</h2>}
        {!picture.variantSummary && hints}
      </div>
      {picture.variantSummary && (
        <div class="narration-aside">
          <p class="narration-remark">
            <Prose text={picture.variantSummary} />
          </p>
          {hints}
        </div>
      )}
    </>
  );
}

/** Explains why the run jumped back, for a user arriving from the previous branch. */
function Fork({ playback: { lang, words, runs, screen }, run }: Props) {
  const branches = siblingBranches(runs, run);
  return (
    <p class="narration-fork">
      <b>
        {words.fork(branches.indexOf(run) + 1, branches.length)} {branchName(run, lang)}
      </b>
      {screen.kind !== 'start' && words.forkSame}
    </p>
  );
}
