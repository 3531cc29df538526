import { pluralize } from '../../common/messages/pluralize.ru.ts';
import type { VerifyPageWording } from './page.en.ts';

export const verifyPage: VerifyPageWording = {
  languageName: 'Русский',
  title: (target) => `Проверка ${target}`,
  verdicts: {
    passed: 'Проверка пройдена',
    warning: 'Пройдена с предупреждениями',
    known: 'Пройдена с известными багами',
    failed: 'Проверка не пройдена',
    inconclusive: 'Проверка не закончена',
    invalid: 'Проверить не удалось',
  },
  methodSummary:
    'Сначала сервис обработал входные данные без сбоев (эталонный прогон). Каждое расписание — ещё один прогон тех же данных со сбоем, накопившейся очередью или гонкой. Итоговое состояние должно совпасть с эталонным.',
  replayed: (ids) => `В этом прогоне выполнено только: ${ids}.`,
  contents: 'Содержание',
  headings: {
    obstacle: 'Почему проверка остановилась',
    bugs: 'Что найдено',
    inputs: 'Что сделал каждый вход',
    map: 'Матрица сбоев',
    questions: 'Вопросы',
    warnings: 'Предупреждения и заметки',
    tried: 'Что проверялось',
    compared: 'Что сравнивалось',
  },
  stepThrough: 'Разобрать по шагам',
  timeline: 'Хронология',
  timelineTitle: (id) => `Хронология расписания ${id}`,
  needsScript: 'Для разбора по шагам нужен JavaScript. Всё остальное работает без него.',
  timelinesOmitted: (count) =>
    `Чтобы файл не разрастался, часть расписаний нельзя открыть по шагам (всего ${count}). Любое из них покажет --replay ID --format html.`,
  scheduleCount: (count) => pluralize(count, 'расписание', 'расписания', 'расписаний'),
  map: {
    about:
      'В строках побочные эффекты эталонного прогона, в столбцах виды сбоев. Каждая метка — одно расписание: нажмите на неё, чтобы узнать подробности. Пустая клетка не проверялась.',
    change: 'Побочный эффект',
    otherFaultsAtInput: 'Другие сбои на этом входе',
    allInputs: 'Несколько входов',
    otherFaults: 'Повтор, очередь или случайные сбои',
    legend: 'Обозначения',
    severities: {
      passed: 'Пройдено',
      failed: 'Не пройдено',
      warning: 'Предупреждение',
      known: 'Известный баг',
      inconclusive: 'Не проверено',
      inapplicable: 'Неприменимо',
    },
    schedule: (id) => `Расписание ${id}`,
    close: 'Закрыть',
  },
};
