import type * as en from './stateless-search.en.ts';

export const statelessSearch = {
  handlerFails: 'Ваш обработчик не прошёл проверку.',
  handlerPasses: 'Ваш обработчик прошёл проверку.',
  passesSoFar: 'Пока ваш обработчик проходит проверку.',
  notCounted: (invariants) =>
    `Не засчитаны нарушения ${invariants} в прогонах, где так же ломается и корректный встроенный вариант: там причина в сценарии.`,
  notCountedIn: (count) => `Прогонов с нарушениями, которые не учтены в таблицах: ${count}.`,
  mistake: (name) => `Баг: ${name}.`,
  warning: (name) => `Баг, который в этом сценарии не нарушает инвариантов: ${name}.`,
  programFailed: 'Как минимум в одном прогоне ваш обработчик так и не ответил на запись.',
  complete: (executedCount) =>
    `Перебор полный. Выполнено прогонов: ${executedCount}, каждый с чистой базой и новыми процессами.`,
  incomplete: (executedCount) =>
    `Перебор неполный. Выполнено прогонов: ${executedCount}, каждый с чистой базой и новыми процессами.`,
  equivalentOrdersMerged: 'Перестановки независимых операций считаются одним прогоном.',
  unrunSchedules: (withoutFaults, withFaults) =>
    `В очереди остались прогоны: ${withoutFaults} без сбоев и ${withFaults} со сбоями. Каждый может добавить новые.`,
  redelivery: 'Необработанная запись приходит повторно и без перезапуска.',
  onlyOneEvent:
    'Обработчик ни разу не получил два разных события из одной партиции. Баги, для которых нужны два события (например, пропуск необработанной записи после следующей), не проверены: их ищет "inbox-sim check".',
  notDeterministic: 'Обработчик недетерминирован, поэтому перебор неполный.',
  diverged: (process, after, first, second) =>
    `Два прогона разошлись после таких операций ${process}: ${after}. В одном дальше было "${first}", в другом — "${second}".`,
  abandoned: (count) => `Прервано прогонов из-за расхождений: ${count}.`,
  valuesVary: (statement) =>
    `Значения в "${statement}" меняются от прогона к прогону. Перебор эту разницу не учитывает.`,
  notReproduced: 'При повторе того же прогона нарушение не воспроизвелось.',
  heldSoFar: 'ок?',
  heldSoFarNote: 'ок? — в выполненных прогонах нарушений нет, но перебор неполный',
  saved: (file, command) => `Сохранено в ${file}. Сценарий будет падать, пока вы не исправите обработчик: ${command}`,
  progress: (executedCount, queuedCount, hasViolation) => {
    const queuedNote = queuedCount === null ? '' : `, в очереди: ${queuedCount}`;
    const violationNote = hasViolation ? ', есть нарушения' : '';
    return `прогонов: ${executedCount}${queuedNote}${violationNote}`;
  },
  seconds: (usedSeconds, budget) => `${usedSeconds}/${budget} с`,
  shortening: 'Сокращаем найденный пример',
} satisfies typeof en.statelessSearch;
