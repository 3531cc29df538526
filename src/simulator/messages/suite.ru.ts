import { CASE_STATUSES } from '../../common/model/case-status.ts';
import type * as en from './suite.en.ts';

const status = {
  passed: 'прошло',
  failed: 'не прошло',
  inconclusive: 'не проверено',
  invalid: 'с ошибкой в файле',
  bug: 'прервано багом inbox-sim',
} satisfies typeof en.suite.status;

export const suite = {
  status,
  written: 'снапшот записан',
  updated: 'снапшот обновлён',

  differs: (name) => `результат не совпал с ${name} (- снапшот, + этот запуск):`,
  alsoDiffers: (name) => `результат не совпал с ${name}`,
  diff: {
    header: 'заголовок',
    branch: (number, title) => `ветка ${number} (${title})`,
    branches: (numbers) => `ветки ${numbers}`,
    addedBranch: 'добавлена',
    removedBranch: 'удалена',
    title: 'название',
    step: (number) => `шаг ${number}`,
    movedStep: (number, storedNumber) => `шаг ${number} (раньше ${storedNumber})`,
    addedStep: (number) => `добавлен шаг ${number}`,
    removedStep: (number) => `удалён прежний шаг ${number}`,
    end: 'итог',
    verdict: 'вердикт',
    truncated: (count) => `... ещё строк: ${count}; чтобы увидеть всё, добавьте --full-diff`,
  },
  toUpdate: 'Если новый результат верный, обновите снапшоты:',
  missing: (name) =>
    `нет снапшота ${name}, а в CI снапшоты не создаются. Выполните команду локально и закоммитьте новые файлы:`,
  conflict: (name, line) => `в ${name}:${line} остался merge-конфликт: исправьте файл.`,
  unreadable: (name, reason) => `не удалось прочитать ${name}: ${reason}`,
  unwritable: (name, reason) => `не удалось записать ${name}: ${reason}`,

  repeatDiffers: (run) => `запуск ${run} отличается от первого (- запуск 1, + запуск ${run}):`,
  sameId: (id, otherFile) =>
    `id "${id}" уже занят в ${otherFile}; поменяйте один из них, иначе результаты не различить`,

  consequences: 'Вероятно, по той же причине:',
  invalidSqlAccepted: (line, message, code) =>
    `строка ${line}: PostgreSQL отвечает: ${message}. Тест проходит только потому, что эта ошибка есть в снапшоте. Исправьте SQL или объявите ошибку: "expected-errors: ${code}" у процесса либо "expect: {error: ${code}}" у шага.`,
  violatesHint: (yaml) =>
    `Если сценарий и должен показать это нарушение, укажите его в end.violates, например: "${yaml}".`,
  failures: 'не прошли',
  totals: (counts, notRun) => {
    const total = Object.values(counts).reduce((sum, count) => sum + count, notRun);
    const parts = CASE_STATUSES.toReversed().flatMap((caseStatus) =>
      counts[caseStatus] > 0 ? [`${status[caseStatus]} ${counts[caseStatus]}`] : [],
    );
    if (notRun > 0) parts.push(`не запускалось ${notRun}`);
    return `всего ${total}: ${parts.join(', ')}`;
  },
  snapshots: (written, updated) => {
    const parts: string[] = [];
    if (written > 0) parts.push(`записано ${written}`);
    if (updated > 0) parts.push(`обновлено ${updated}`);
    return `снапшоты: ${parts.join(', ')}`;
  },
  obsolete: (count) => `лишние снапшоты (${count}); их удалит --prune:`,
  pruned: (count) => `удалены лишние снапшоты (${count}):`,
  isObsolete: 'для этого снапшота нет сценария; его удалит --prune',
  obsoleteInCi:
    'Для этого снапшота нет сценария. Если сценарий переименовали или удалили по ошибке, верните его. Иначе запустите у себя эту команду и закоммитьте изменения:',
  notRun: {
    interrupted: (count) => (count > 0 ? `Прервано: не запускалось ${count}.` : 'Прервано.'),
    'not-written': (count) => `Обработчик ещё не написан. Не запускалось: ${count}.`,
    'no-start': (count) => `Программа не ответила на первую же запись. Не запускалось: ${count}.`,
    obstacle: (count) => `Сервис не удаётся проверить, поэтому не запущено: ${count}.`,
    bail: (count) => `Остановлено на первом непрошедшем тесте (--bail): не запускалось ${count}.`,
  },
} satisfies typeof en.suite;
