import { mapping, required } from '../../../../common/yaml/collections.ts';
import { oneOf } from '../../../../common/yaml/rules.ts';
import { isEmptyPoll } from '../../../trace/step-facts.ts';
import { eventsOf } from '../../../trace/steps.ts';
import { withWaitedTime } from '../lifecycle.ts';
import { defineWorldStep } from '../step-type.ts';

/** `run: { until: idle }`, without a process. */
export const runAll = defineWorldStep({
  grammar: mapping({ until: required(oneOf('end-of-run', ['idle'])) }),
  link: () => ({}),
  expectKeys: ['resumed'],
  formatScriptLine: () => 'run until idle',
  subject: () => ({ until: 'idle' }),
  heading(_, step) {
    const isIdle = eventsOf(step.events, 'operation').every(isEmptyPoll);
    const heading = isIdle
      ? { en: 'no process finds anything to do', ru: 'ни один процесс не находит работы' }
      : { en: 'all processes run until idle', ru: 'процессы обрабатывают всё, что есть' };
    const hasWaited = step.events.some(({ kind }) => kind === 'step-waited');
    return withWaitedTime(
      isIdle && hasWaited ? { en: 'the groups settle', ru: 'группы стабилизируются' } : heading,
      step,
    );
  },
});
