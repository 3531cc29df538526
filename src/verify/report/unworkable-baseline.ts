// Describes the inputs and requests that fail even without faults.

import { durationText } from '../../common/text/duration.ts';
import type { DeadLetteredInput, Failure } from '../model/failure.ts';
import type { BaselineSummary } from '../model/result.ts';
import type { UnworkableBaseline } from '../model/setup-error.ts';
import type { Advice } from './address-advice.ts';
import { listLine } from './config-suggestion.ts';
import { itemText } from './differences.ts';
import { inputText } from './phrases.ts';
import { ellipsize, type ReportView } from './view.ts';

const displayLimits = { inputs: 3, message: 200, request: 80 };

export function failureText(failure: Failure, { words: { baselineFailures: words } }: ReportView): string {
  switch (failure.kind) {
    case 'statement':
      return words.statement(failure.code, ellipsize(failure.message, displayLimits.message));
    case 'call':
      return words.call(ellipsize(failure.request, displayLimits.request), failure.stub, failure.status);
    case 'produce':
      return words.produce(failure.topic, failure.error);
  }
}

/** Returns a note for each input that the baseline dead-letters. */
export function deadLetterNotes({ deadLetteredInputs = [] }: BaselineSummary, view: ReportView): string[] {
  return deadLetterTexts(deadLetteredInputs, view);
}

function deadLetterTexts(inputs: readonly DeadLetteredInput[], view: ReportView): string[] {
  const { words } = view;
  const texts = inputs.map(({ input, sink, failure }) =>
    words.baselineFailures.deadLettered(
      inputText(input, view),
      words.sink(sink),
      failure && failureText(failure, view),
    ),
  );
  return view.truncateList(texts, displayLimits.inputs);
}

/** `migrationAdvice` is empty unless the service lacks a table. */
export function explainUnworkableBaseline(
  error: UnworkableBaseline,
  migrationAdvice: readonly Advice[],
  view: ReportView,
): { summary: string; evidence: string[]; advice: readonly Advice[] } {
  const words = view.words.baselineFailures;
  const toAdvice = (advice: Advice) => (migrationAdvice.length > 0 ? migrationAdvice : [advice]);
  switch (error.kind) {
    case 'inputs-fail': {
      const sinks = error.sinks.map(view.words.sink).join(', ');
      return {
        summary: words.inputsFail,
        evidence: [
          ...view.data(failureText(error.failure, view), 2),
          ...(sinks ? view.prose(words.savedTo(sinks)) : []),
        ],
        advice: toAdvice({ text: words.fixError }),
      };
    }
    case 'inputs-dead-lettered': {
      const names = error.inputs.map(({ sink }) => sink.name);
      return {
        summary: words.noInputProcessed,
        evidence: deadLetterTexts(error.inputs, view).flatMap((text) => view.item(text)),
        advice: [
          ...toAdvice({ text: words.fixInput }),
          { text: words.ifBusinessData, suggestion: { lines: [listLine('compare', names, view)] } },
        ],
      };
    }
    case 'keeps-failing': {
      const { failure, work } = error;
      const workText =
        work.kind === 'row'
          ? words.rowWaits(work.table, itemText(work.item))
          : words.recordWaits(work.group, work.topic);
      return {
        summary: words.keepsFailing,
        evidence: [...view.data(failureText(failure, view), 2), ...view.data(workText, 2)],
        advice: toAdvice({ text: words.stopRetrying(durationText(view.service.recoveryTimeout, view.lang)) }),
      };
    }
  }
}
