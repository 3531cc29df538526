// What the run without faults has shown.

import { groupBy } from '../../verify/judge/groups.js';
import type { CleanRun, Hint, Schedule } from '../../verify/result.js';
import { additionLines, splitSend, yamlText } from './addition.js';
import { changeText, inputContent, inputText } from './phrases.js';
import type { View } from './view.js';

const shown = { kinds: 8, changes: 10, numbers: 5, hints: 5 };

export function cleanRunLines(clean: CleanRun, schedules: readonly Schedule[], view: View): string[] {
  const { words, subject } = view;
  const { shard } = subject;
  const hints = clean.hints.slice(0, shown.hints);
  const restOfHints = clean.hints.length - hints.length;
  return [
    '',
    ...view.prose(words.cleanRun, 0),
    ...changeLines(clean, view),
    ...hints.flatMap((hint) => [
      '',
      ...view.item(`! ${hintText(hint, view)}`, 0).map(view.paint.warning),
      ...hintCure(hint, view),
    ]),
    ...(restOfHints > 0 ? view.prose(`… ${words.more(restOfHints)}`) : []),
    '',
    ...view.prose(
      [...(shard ? [words.shard(shard.index, shard.count)] : []), words.planned(schedules.length)].join(' '),
      0,
    ),
  ];
}

/** Inputs of one kind that cause the same changes share their lines. */
function changeLines({ sites }: CleanRun, view: View): string[] {
  const { words, service } = view;
  const byInput = groupBy(sites, ({ input }) => String(input));
  const described = service.input.map((_, index) => ({
    index,
    changes: (byInput.get(String(index)) ?? []).map(({ change }) => changeText(change, view)),
  }));
  const kinds = [...groupBy(described, ({ index, changes }) => inputContent(index, view, false) + changes.toSorted())];
  const lines = kinds.slice(0, shown.kinds).flatMap(([, inputs]) => {
    const [{ index, changes } = { index: 0, changes: [] }] = inputs;
    const numbers = view.few(
      inputs.map((each) => String(each.index + 1)),
      shown.numbers,
    );
    return [
      ...view.item(words.story.input(numbers.join(', '), inputs.length, inputContent(index, view, false))),
      ...(changes.length > 0 ? view.few(changes, shown.changes) : [words.noChange]).flatMap((text) =>
        view.item(text, 4),
      ),
    ];
  });
  return kinds.length > shown.kinds ? [...lines, ...view.prose(`… ${words.more(kinds.length - shown.kinds)}`)] : lines;
}

export function hintText(hint: Hint, view: View): string {
  const { advice } = view.words;
  switch (hint.kind) {
    case 'topic-without-input':
      return advice.topicWithoutInput(hint.topic);
    case 'input-changed-nothing':
      return advice.changedNothing(inputText(hint.input, view), hint.status);
    case 'no-second-record':
      return advice.noSecondRecord(hint.topic);
    case 'commit-without-fault':
      return advice.commitWithoutFault(hint.table);
  }
}

function hintCure(hint: Hint, view: View): string[] {
  const { words, service, subject } = view;
  if (!('topic' in hint)) return [];
  const { topic } = hint;
  const record = (key: string | null, id: string) => [
    'input:',
    '  # ...',
    `  - send: { topic: ${yamlText(topic)}, ${key === null ? '' : `key: ${yamlText(key)}, `}value: { id: ${id} } }`,
  ];
  if (hint.kind === 'topic-without-input') {
    const send = [...subject.given.send, `${topic}=records.jsonl`];
    return additionLines({ lines: record(null, 'e1'), inCommand: (given) => ({ ...given, send }) }, view);
  }
  const file = subject.given.send.map(splitSend).find((send) => send.topic === topic);
  if (file) return view.prose(words.advice.addLine(file.path));
  const first = service.input.find((input) => input.kind === 'send' && input.topic === topic);
  if (first?.kind !== 'send') return view.prose(words.advice.addCause);
  return [...view.prose(words.advice.addRecord), ...additionLines({ lines: record(first.key, 'e2') }, view)];
}
