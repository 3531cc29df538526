import { pluralize } from '../../common/messages/pluralize.en.ts';
import type { StressProblem, StressSummary } from '../model/stress.ts';

/** Messages for stress schedules. */
export const stress = {
  planned: (seed: number) => `bursts of inputs under random faults (seed ${seed})`,
  summary: ({ inputs, instances, hasTransactions, hasSmallFetches }: StressSummary, faults: readonly string[]) => {
    const parts = [`${pluralize(inputs, 'input')} in a stress run${instances === 2 ? ' on two instances' : ''}`];
    if (hasTransactions) parts.push('records are written in a Kafka transaction');
    if (hasSmallFetches) parts.push('fetches return few records');
    parts.push(...faults);
    return parts.join('; ');
  },
  manyFaults: (count: number) => pluralize(count, 'random fault'),
  stall: (sideEffect: string, seconds: number, holdsReply: boolean) =>
    `${holdsReply ? 'the reply to ' : ''}${sideEffect} is delayed by ${seconds} s`,
  serverRestart: (server: string) => `${server} restarts`,
  copy: (input: string, copy: number) => `copy ${copy} of ${input}`,
  reproduced: (times: number, runs: number) => `These inputs and faults failed in ${times} of ${runs} runs.`,
  differs: 'Compared with a run of the same inputs, one at a time and without faults:',
  passed: (seeds: number, inputs: number, faults: number) =>
    `Stress: ${pluralize(seeds, 'seed')} passed, with ${pluralize(faults, 'random fault')} during ${pluralize(inputs, 'input')}.`,
  tryMore: 'To try more seeds, add --stress 10m.',
  inputCopiesIgnored:
    'verify could not copy the inputs so that they do new work without errors, so stress used only the given inputs. Add "repeat: 200" to a "send" or "http" input in the service file, and put ${n} in its id.',
  problems: {
    'stress-no-inputs':
      'Stress needs a "send" or "http" input that follows all commands and saved replies, or one with "repeat".',
    'stress-control-unfinished':
      'The service did not finish the copies of the inputs even without faults. Add "repeat" to an input, with ${n} in each value that must be unique.',
    'stress-unknown-request':
      'A request failed, and its effect could not be established. Give each request a unique id that the service stores, or mark it "idempotent: true" if it is.',
    'stress-order':
      'The result depends on the order of the inputs, and it matched none of the orders that were tried. To check this service, use inputs that give the same result in any order.',
    'stress-parked': 'The service parked some work after the faults, so the result cannot be compared.',
    'stress-batching': 'The result differs, but batching may explain it.',
    'stress-timers':
      'The result depends on a timer, such as a sweeper or a cleanup job. Run the sweeper more often in tests, or set --recovery-timeout above its interval.',
    'stress-not-reproduced':
      'The result differed once, and did not differ again. The service may have a rare race condition; --stress 10m tries more seeds.',
    'stress-no-start':
      'The service did not start, or differed from the baseline before the first fault. Use a less busy machine.',
    'stress-no-faults': 'The result is correct, but no random fault fired. --stress 10m tries more seeds.',
    'stress-out-of-time': 'The verification ended before this seed had a result.',
  } satisfies Record<StressProblem, string>,
};
