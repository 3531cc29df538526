import { pluralize } from '../../common/messages/pluralize.ru.ts';
import type { grade as english } from './grade.en.ts';

export const grade = {
  help: {
    about: 'проверить ваш обработчик на уроках курса',
    details:
      'Обработчик подключается к DATABASE_URL и читает записи из stdin, по одному JSON-объекту в строке. На каждую он отвечает одной строкой: applied, already-applied или unknown: ТЕКСТ.\n\nУрок пройден, если обработчик пишет те же строки, что и встроенный вариант inbox, и соблюдает все инварианты, которые этот вариант соблюдает при тех же сбоях. После уроков идут испытания: дополнительные сценарии для случаев, которых нет в уроках.\n\nЗаготовка проекта: inbox-sim new --template go',
    command: "команда запуска вашего обработчика, в кавычках: 'go run ./history'",
    lessons:
      'id уроков и испытаний либо ваши файлы и папки со сценариями (по умолчанию все уроки про консьюмер history и все испытания)',
    everyFault:
      'повторить каждый урок с каждым одиночным сбоем на каждой операции (долго: на весь курс нужны тысячи прогонов)',
    budget: (race, faults) =>
      `предел числа прогонов в каждом переборе задачи на исправление (по умолчанию ${race} без сбоев и ${faults} со сбоями)`,
    bail: 'остановиться на первом непройденном уроке',
  },
  noCommand: "сначала укажите в кавычках команду запуска обработчика: inbox-sim check 'go run ./history'",
  unquoted: (word, command) => `урока "${word}" нет. Если это часть команды, возьмите команду в кавычки:\n  ${command}`,
  misspelled: (word, nearestName) => `урока "${word}" нет; может быть, ${nearestName}?`,
  notGraded: (id) => `урок ${id} не проверяет консьюмер history. Для check подходят:`,
  noConsumer: (file) =>
    `в ${file} нет процесса, который можно заменить вашим обработчиком. Нужен процесс с "program: history" или консьюмеры с одной и той же программой.`,
  progress: (id, number, total) => `${id}: прогон ${number} из ${total}`,
  violated: (invariant, evidence) => `Нарушен ${invariant}: ${evidence}`,
  rowDiffers: (event, table) => `Строка ${event} в ${table} у встроенного варианта (-) и у вашего обработчика (+):`,
  invariantAdvice: (invariant, explanation) =>
    `Должен выполняться инвариант ${invariant}. ${explanation ?? 'Он задан в сценарии.'}\nЗапустите команду ниже и исправьте то, что обработчик делает на шаге, где он нарушен.`,
  keepRunning:
    'Программа должна запускаться указанной командой и работать до конца ввода.\nИсправьте ошибку из последних строк её вывода. Если запись не обработалась, ответьте "unknown: TEXT" и читайте дальше.',
  notChecked:
    'Обработчик не проверен: он не обработал ни одной записи или инвариантам было нечего проверять. В сценарии нужны "invariants" и роли таблиц: его expect и end описывают только встроенные программы.',
  seenIn: (name, otherCount) => `Проявляется в ${name}${otherCount > 0 ? ` и ещё в ${otherCount}` : ''}:`,
  addedFault: (step, fault) => `На шаге ${step} внесён сбой: ${fault}.`,
  pausedWrite: (step) => `На шаге ${step} обработчик приостановлен между autocommit-запросом и его коммитом.`,
  lastUnknown: (reason) => `Обработчик ответил "unknown: ${reason}".`,
  lastLines: 'Последние строки вывода:',
  diverged: (step) => `Повторный прогон закончился иначе. Прогоны разошлись на шаге ${step} (- первый, + второй):`,
  nothing: '(ни запроса, ни ответа)',
  searches: {
    faults: (maxFaults) => (maxFaults === 0 ? 'без сбоев' : `до ${pluralize(maxFaults, 'сбоя', 'сбоев', 'сбоев')}`),
    status: {
      passed: (count) => `пройдено (${pluralize(count, 'прогон', 'прогона', 'прогонов')})`,
      failed: () => 'не пройдено',
      'out-of-budget': (count) => `перебор не закончен (${pluralize(count, 'прогон', 'прогона', 'прогонов')})`,
      diverged: () => 'перебор не закончен: в двух одинаковых прогонах обработчик вёл себя по-разному',
      refused: () => 'перебор не закончен: для части прогонов нужен настоящий сервер (--postgres)',
      endless: () => 'перебор не закончен: часть прогонов не завершилась',
      'not-run': () => 'не запускалось',
    },
    progress: (search, number, budget) => `${search}: прогон ${number}, максимум ${budget}`,
    shortening: 'сокращаем прогон с нарушением',
    undecided: 'Нарушений не найдено, но для зачёта нужно закончить эти переборы:',
    raiseBudget: 'Незаконченный перебор мог пропустить баг. Число прогонов увеличивает --budget.',
    conditions: 'Условия вроде outage проверяются только для кода в сценарии или в модуле.',
    innerRaces: 'Гонки внутри одного запроса или функции не проверялись.',
    unsolvable: {
      'other-code': (processes) =>
        `Перебор невозможен: в задаче нужно исправить ${processes}, а ваш обработчик заменяет только консьюмер.`,
      'several-consumers': (processes) =>
        `Перебор невозможен: один обработчик не может заменить разные консьюмеры (${processes}).`,
      'not-only-sql': (processes) =>
        `Перебор невозможен: ${processes} должен отправить запись или вызвать сервис, а симулятор видит только SQL вашего обработчика.`,
    },
    starterSchema: (databases) =>
      `В этой задаче можно менять и схему ${databases}. Обработчик работает со схемой из файла, поэтому правьте её в копии файла.`,
    schedule: 'Прогон с нарушением:',
    waits: 'ждёт блокировку',
  },
  suggestedFix: 'Как исправить',
  noVerdict: 'Почему нет вердикта',
  notRun: 'не выполнен',
  warningsHeading: 'На результат не повлияло, но стоит исправить',
  totals: (lessons, testCases, schedules) => {
    const score = ({ passed, all }: typeof lessons, word: string) => `${word}: ${passed} из ${all}`;
    const parts: string[] = [];
    if (lessons.all > 0) parts.push(score(lessons, 'уроков'));
    if (testCases.all > 0) parts.push(score(testCases, 'испытаний'));
    return `Пройдено ${parts.join(', ')} (${pluralize(schedules, 'прогон', 'прогона', 'прогонов')}).`;
  },
  notTested: 'Не проверялись: несколько записей сразу и ваш собственный цикл консьюмера.',
} satisfies typeof english;
