// Explains a baseline in which the service sends its events forever.

import { durationText } from '../../common/text/duration.ts';
import { duplicatesEntry } from '../compare/roles/comparison-rules.ts';
import type { SetupError } from '../model/setup-error.ts';
import { suggestIgnore } from './config-suggestion.ts';
import type { ReportView } from './view.ts';

const texts = {
  summary: (topic: string) => ({
    en: `Events are duplicated even without faults: the service keeps sending old events to ${topic}`,
    ru: `Дубли даже без сбоев: сервис снова и снова отправляет в ${topic} старые события`,
  }),
  evidence: (table: string, rounds: number, duration: string) => ({
    en: `After the last input, it sent them again ${rounds} times in ${duration}. Each time, it then updated a row in ${table} without making progress.`,
    ru: `После последнего входа он повторял их ${duration}; повторов: ${rounds}. После каждого он обновлял строку в ${table}, но не продвигался дальше.`,
  }),
  fix: {
    en: 'Check that the query which selects the events uses the stored cursor or mark, also after a poll that finds nothing.',
    ru: 'Проверьте, что запрос, выбирающий события, учитывает сохранённый курсор или отметку, в том числе после пустого опроса.',
  },
  ifIntended: {
    en: 'If the repeats are intended, as in a periodic snapshot, ignore them.',
    ru: 'Если повторы задуманы, например это периодический снапшот, исключите их из сравнения.',
  },
};

export function explainRepublishing(
  { topic, table, rounds, milliseconds }: SetupError & { readonly kind: 'events-repeat' },
  view: ReportView,
) {
  const { lang } = view;
  return {
    summary: texts.summary(topic)[lang],
    evidence: view.prose(
      texts.evidence(table, rounds, durationText(Math.round(milliseconds / 1000) * 1000, lang))[lang],
    ),
    advice: [
      { text: texts.fix[lang] },
      { text: texts.ifIntended[lang], suggestion: suggestIgnore([duplicatesEntry(topic)], view) },
    ],
  };
}
