import type * as en from '../en/stateless-search.js';

export const statelessSearch = {
  breaks: 'Ваша программа ломается.',
  passes: 'Ваша программа прошла проверку.',
  passesSoFar: 'Пока ваша программа проходит проверку.',
  notCounted: (invariants) =>
    `Не засчитаны нарушения ${invariants} в прогонах, где так же ломается и правильный встроенный вариант: там причина в сценарии.`,
  notCountedIn: (count) => `Прогонов с нарушениями, которые не учтены в таблицах: ${count}.`,
  mistake: (name) => `Ошибка: ${name}.`,
  warning: (name) => `Ошибка, которая в этом сценарии не нарушает инвариантов: ${name}.`,
  programFailed: 'Как минимум в одном прогоне ваша программа так и не ответила на запись.',
  complete: (played) => `Перебор полный. Выполнено прогонов: ${played}, каждый с чистой базой и новыми процессами.`,
  incomplete: (played) => `Перебор неполный. Выполнено прогонов: ${played}, каждый с чистой базой и новыми процессами.`,
  reduced: 'Перестановки независимых операций считаются одним прогоном.',
  leftOut: (withoutFaults, withFaults) =>
    `В очереди остались прогоны: ${withoutFaults} без сбоев и ${withFaults} со сбоями. Каждый может добавить новые.`,
  oneProcess: 'Программа работала в одном экземпляре. Чтобы поискать гонки, добавьте --processes 2.',
  notDeterministic: 'Программа недетерминирована, поэтому перебор неполный.',
  parted: (process, after, first, second) =>
    `Два прогона разошлись после таких операций ${process}: ${after}. В одном дальше было "${first}", в другом — "${second}".`,
  abandoned: (count) => `Прервано прогонов из-за расхождений: ${count}.`,
  varying: (statement) => `Значения в "${statement}" меняются от прогона к прогону. Перебор эту разницу не учитывает.`,
  notRepeated: 'При повторе того же прогона нарушение не воспроизвелось.',
  heldSoFar: 'ок?',
  heldSoFarNote: 'ок? — в выполненных прогонах нарушений нет, но перебор неполный',
  saved: (file, command) => `Сохранено в ${file}. Сценарий будет падать, пока вы не исправите программу: ${command}`,
  progress: (played, queued, found) =>
    `прогонов: ${played}${queued === null ? '' : `, в очереди: ${queued}`}${found ? ', есть нарушения' : ''}`,
  seconds: (used, budget) => `${used}/${budget} с`,
  shortening: 'Сокращаем найденный пример',
} satisfies typeof en.statelessSearch;
