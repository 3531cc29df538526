import { overriddenProcesses, runningVariants } from '../../engine/participants/running-variants.js';
import type { Run } from '../../engine/run.js';
import type { LocalText } from '../../model/text.js';
import type { Moment, Picture } from '../../picture/picture.js';
import { ownProgramsOf } from '../../scenario/own-programs.js';
import { ownVariants } from '../../scenario/variants.js';
import type { SessionHistory } from '../../trace/session-history.js';
import { eventsOf, type StepEvents, stepsOf } from '../../trace/steps.js';
import { WorldState } from '../../trace/world-state.js';
import type { Report } from '../report.js';
import { branchTitle } from '../story/branches.js';
import { stepHeading } from '../story/heading.js';
import { isIdleDrain } from '../story/story.js';
import { castOf } from './cast.js';
import { applyEvent } from './changes.js';
import { endOf } from './end.js';
import { failureNotes } from './event-texts.js';
import { Evictions } from './evictions.js';
import { spellPartitions } from './formatter.js';
import { localText, sentence, sentences } from './local-text.js';
import { withNarration } from './narration.js';
import { OpenTransactions } from './open-transactions.js';
import { StepMoments } from './step-moments.js';

export function pictureOf(report: Report, run: Run, sessions: SessionHistory): Picture {
  const state = { world: new WorldState(), sessions, transactions: new OpenTransactions(), evictions: new Evictions() };
  const firstStep = run.trace.findIndex(({ kind }) => kind === 'step-began');
  const initial = (firstStep < 0 ? run.trace : run.trace.slice(0, firstStep)).flatMap((event) =>
    applyEvent(event, state.world),
  );
  const steps = narratedSteps(report, run).map((step) => ({
    step,
    heading: localText(({ partition }, { wording, language }) => {
      const text = stepHeading(step, wording, language);
      return step.began.action === 'delete-records' ? spellPartitions(text, partition.afterPreposition) : text;
    }),
  }));
  const moments = steps.flatMap(({ step, heading }) => {
    const all = new StepMoments(step, heading, state).build();
    return isIdleDrain(step) && step.began.subject.count !== 0 ? idleMoment(step, all) : withNarration(all, step.began);
  });
  const cast = castOf(run.world, moments);
  return {
    title: report.scenario.title,
    branchTitle: run.branch.name === null ? null : localText((_, format) => branchTitle(run.branch, format)),
    variantSummary: variantSummary(report, new Set(cast.map(({ id }) => id))),
    cast,
    initial,
    steps: steps.map(({ step, heading }) => ({ index: step.began.step, heading })),
    moments,
    end: endOf(report, run),
  };
}

/** Removes the author's texts once another variant has acted, and the quiz answers once the run has gone wrong. */
function narratedSteps({ scenario, options }: Report, { trace }: Run): StepEvents[] {
  const overridden = overriddenProcesses(scenario, options.variant);
  let isChanged = ownProgramsOf(scenario).size > 0 || scenario.variants?.some(({ name }) => name === options.variant);
  let hasFailed = false;
  return stepsOf(trace).map((step) => {
    const { events } = step;
    const { quiz, ...began } = step.began;
    isChanged ||= eventsOf(events, 'operation').some(({ actor }) => overridden.has(actor));
    hasFailed ||= events.some((event) => failureNotes(event).length > 0);
    if (!isChanged) return hasFailed ? { began, events } : step;
    return {
      began: { ...began, action: began.action === 'say' ? 'check' : began.action, ask: null, say: null },
      events,
    };
  });
}

/** A drain that finds no work is one moment. */
function idleMoment({ began }: StepEvents, moments: readonly Moment[]): Moment {
  return {
    step: began.step,
    actor: null,
    label: localText(({ labels }) => labels.drain),
    text: sentence(({ world }) => world.idle),
    changes: moments
      .flatMap(({ changes }) => changes)
      .filter((change) => change.kind !== 'participant' || change.state === 'running'),
  };
}

function variantSummary({ scenario, options }: Report, cast: ReadonlySet<string>): LocalText | null {
  const own = ownVariants(scenario)
    .filter(({ name }) => name === options.variant)
    .map((variant) => ({ variant, processes: [] }));
  const running = runningVariants(scenario, options.variant)
    .map(({ variant, processes }) => ({ variant, processes: processes.filter((name) => cast.has(name)) }))
    .filter(({ processes }) => processes.length > 0);
  const all = [...own, ...running];
  const notable = all.filter(({ variant }) => !variant.correct || variant.name === options.variant);
  const texts = sentences((words, { language }) =>
    (notable.length > 0 ? notable : all).map(({ variant, processes }) =>
      words.variant(processes, variant.name, variant.correct, variant.summary[language]),
    ),
  );
  return texts.length === 0 ? null : localText((_, { language }) => texts.map((text) => text[language]).join(' '));
}
