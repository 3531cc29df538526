import { pluralize } from '../../common/messages/pluralize.ru.ts';
import type * as en from './path.en.ts';

export const path = {
  title: 'Маршрут',
  size: (lessons, minutes) =>
    `${pluralize(lessons, 'урок', 'урока', 'уроков')}, около ${pluralize(minutes, 'минуты', 'минут', 'минут')}`,
  remainingTime: (minutes) => `осталось около ${minutes} мин`,
  minutes: (minutes) => `${minutes} мин`,
  finished: 'Маршрут пройден. На этом можно остановиться.',
  end: 'Конец маршрута: на этом можно остановиться.',
  deeper: 'Дополнительно',
  advancedSize: (chapters, lessons) =>
    `${pluralize(lessons, 'урок', 'урока', 'уроков')} в ${pluralize(chapters, 'главе', 'главах', 'главах')}; выбирайте то, что нужно вам`,
  beforeChallenge: 'Задача:',
  optionalChallenge: 'Дополнительная задача',
  final: 'Итоговая задача',
  recap: {
    name: 'Памятка',
    title: 'Памятка: что проверять на код-ревью',
    lesson: (number) => `Урок\u00a0${number}`,
    rerun: 'Увидеть сбой:',
  },
  position: {
    lesson: (number, total) => `Урок ${number} из ${total}`,
    challenge: (number, total) => `Задача · ${number} из ${total}`,
    chapter: (chapter, number, total) => `Глава ${chapter} · ${number} из ${total}`,
    chapterChallenge: (chapter) => `Глава ${chapter} · задача`,
  },
  challenge: 'задача',
  won: 'решена',
  changed: {
    mark: 'вопрос изменился',
    question: 'В этом уроке изменился вопрос, поэтому прежний ответ больше не засчитывается. Ответьте заново.',
    challenge: 'Задача изменилась с тех пор, как вы её решали. Откройте её и проверьте своё решение.',
    inTerminal: (title) =>
      `В уроке «${title}» изменился вопрос, поэтому прежний ответ больше не засчитывается. Ответить заново:`,
  },
  homework: (task) => `Домашнее задание, на потом: ${task}`,
  menu: {
    path: (size) => `маршрут: ${size} ...`,
    deeper: 'дополнительно: остальные главы ...',
    recap: 'памятка: что проверять на код-ревью',
    nextLesson: (title) => `следующий урок: ${title}`,
    nextChallenge: (title) => `следующая задача: ${title}`,
    whichLessonOrChallenge: 'Какой урок или задача?',
    whichChapter: 'Какая глава?',
  },
} satisfies typeof en.path;
