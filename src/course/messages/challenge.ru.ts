import { pluralize } from '../../common/messages/pluralize.ru.ts';
import { faultMoves } from '../../simulator/messages/fault-names.ts';
import type { ChallengeWording } from './challenge.en.ts';

export const challenge: ChallengeWording = {
  kinds: { break: 'Сломайте', fix: 'Исправьте' },
  parts: {
    schema: (name) => `Таблицы ${name}`,
    handler: (name) => `Код ${name}, выполняется для каждой записи`,
    endpoint: (name) => `Код ${name}, выполняется для каждого запроса`,
    poller: (name) => `Код ${name}, выполняется в цикле`,
    fixed: 'менять нельзя',
  },
  folded: (line, choice) => `${line}: см. «${choice}»`,
  howToPlay: 'Чтобы сыграть, запустите в терминале или передайте ответы по одному на строку:',
  howToWatch: 'Чтобы посмотреть как обычный сценарий:',
  menu: {
    question: 'Что дальше?',
    hint: (number, total) => `Подсказка (${number} из ${total})`,
    solution: 'Показать решение',
    takeSolution: 'Заменить мой код решением',
    overview: 'Показать цель и весь код',
    restart: 'Начать заново',
    more: 'Ещё: файлы, начать заново, выход',
    quit: 'Выйти',
    back: 'Назад',
  },
  hint: (number, text) => `Подсказка ${number}. ${text}`,
  solution: {
    heading: 'Решение',
    warning: 'Если открыть решение, победа не попадёт в прогресс. Её можно будет получить в другой раз, начав заново.',
    question: 'Открыть?',
    no: 'Нет, попробую ещё',
    yes: 'Да, показать',
    notStored: 'Вы видели решение, поэтому победа не сохранена. Получите её в другой раз, начав заново.',
  },

  files: {
    saveOrLoad: 'Сохранить или загрузить файл с решением',
    save: 'Сохранить моё решение в файл',
    load: 'Загрузить решение из файла',
    name: 'Имя файла',
    saved: (path) => `Решение сохранено в ${path}`,
    noMoves: 'В файле нет ни одного хода, поэтому его не засчитают. Сделайте ходы и сохраните решение ещё раз.',
    confirmOverwrite: (path) => `Файл ${path} уже есть. Заменить его?`,
    otherName: 'Нет, выбрать другое имя',
    replace: 'Да, заменить',
    isProtected: (path) => `${path} защищён от записи или не является файлом решения. Выберите другое имя.`,
    confirmLoad: 'Заменить ваше решение решением из файла?',
    keepWork: 'Нет, оставить моё',
    loaded: (path) => `Загружен файл ${path}`,
    notLoaded: (path) => `Не удалось загрузить ${path}. Ваше решение не изменилось.`,
  },

  moves: {
    whereToInject: 'Где случится сбой?',
    undoOrAdd: 'Отмените ход или добавьте ещё один:',
    undoOnly: 'Ещё один сбой внести некуда. Отмените ход:',
    whichFault: 'Что произойдёт?',
    undo: 'Отменить последний ход',
    undone: (faults) => (faults === 0 ? 'Прогон снова идёт без сбоев.' : `Теперь сбоев в прогоне: ${faults}.`),
    impossible: 'Такой сбой здесь невозможен. Выберите другой.',
    operations: {
      fetch: (name, event) => (event ? `${name} читает ${event} из Kafka` : `${name} не находит в Kafka новых записей`),
      produce: (name, event) => `${name} отправляет ${event || 'запись'} в Kafka`,
      offset: (name, offset) => `${name} коммитит offset ${offset}`,
      begin: (name) => `${name} открывает транзакцию: BEGIN`,
      commit: (name) => `${name} коммитит транзакцию: COMMIT`,
      other: (name, operation) => `${name} выполняет ${operation}`,
    },
    faults: faultMoves.ru,
    move: (operation, fault) => `Выберите «${operation}». Затем: ${fault}.`,
    won: (moves, fewestMoves) =>
      `Цель достигнута за ${pluralize(moves, 'ход', 'хода', 'ходов')}${fewestMoves === null ? '' : `; возможный минимум — ${fewestMoves}`}.`,
    goalNotReached: (actualResult) => `Пока нет. ${actualResult}`,
    sameTables: 'В таблицах в итоге то же, что и без сбоя.',
    otherTableDiffers: (table, rows, expectedRows) =>
      rows === expectedRows
        ? `От запуска без сбоя отличаются только значения в ${table}.`
        : `В ${table} в итоге ${pluralize(rows, 'строка', 'строки', 'строк')} вместо ${expectedRows}, но цель не в этом.`,
    repeatedRow: (table, row) => `В ${table} задвоилась строка (${row}), но цель не в этом.`,
    otherViolation: (violation) => `Сломалось другое: ${violation}`,
  },

  narration: {
    timePasses: (duration) => `Проходит ${duration}.`,
    finalRestart: 'В конце прогона — перезапуск, как при деплое: он покажет, что сохранилось.',
    keepsRetrying: (name) => `${name} бесконечно ретраит, и результат не меняется.`,
    empty: (tables) => `Пусто: ${tables}`,
  },

  attack: {
    start: 'Атаковать код сбоями',
    searching: 'Пробуем каждый сбой на каждой строке…',
    progress: (executedCount) => `проверено прогонов: ${executedCount}`,
    lost: (faults) =>
      faults === 0
        ? 'Код ломается даже без сбоев:'
        : `Код ломается после ${pluralize(faults, 'сбоя', 'сбоев', 'сбоев')}:`,
    shortening: 'Атака удалась. Ищем самый короткий прогон…',
    otherInput: 'Атака пробует разные входные данные, и код должен справиться со всеми.',
    cannotRun: 'Код не запускается.',
    undecided: 'Проверка не дала результата.',
    won: 'Победа!',
    violations: 'Показать нарушенные инварианты',
  },

  editor: {
    change: { schema: (name) => `Изменить таблицы ${name}`, code: (name) => `Изменить код ${name}` },
    openExternally: (editor) => `Открыть в ${editor}`,
    keys: ['Esc готово', 'Ctrl-X вырезать строку', 'Ctrl-U вставить её', 'Ctrl-Z отменить'],
    notesPage: (page, total) => `Tab: листать справку (${page} из ${total})`,
    tooLong: (lines, characters) =>
      `Текст не вставлен: получилось бы больше ${lines} строк или ${characters} символов.`,
    beforeEdit: 'До вашей правки:',
    whichLine: 'Какая строка?',
    append: 'Добавить строки в конец',
    done: 'Готово',
    explain: 'Справка по ключевым словам',
    whatToDo: (line) => `Строка ${line}:`,
    actions: {
      change: 'Изменить',
      above: 'Вставить строки выше',
      below: 'Вставить строки ниже',
      move: 'Переместить',
      delete: 'Удалить',
    },
    line: (line) => `Строка ${line}`,
    newLine: (line) => `Введите строку ${line} или нажмите Enter, чтобы закончить`,
    whereTo: 'Куда переместить?',
    above: (line) => `перед ${line}`,
    toEnd: 'в конец',
    values: (names) => `Значения: ${names}`,
    columns: 'Колонка, которую вернул запрос, тоже доступна как :имя.',
    besidesSql: (words) => `Кроме SQL: ${words}`,
    errors: 'Ошибка прерывает код и откатывает его транзакцию.',
    fileNote: 'Измените строки ниже, сохраните файл и закройте редактор. Строки с «==» оставьте.',
    failed: (editor) => `${editor} завершился с ошибкой, поэтому код не изменён.`,
    codeRestored: 'Это ваш код с прошлого раза. «Начать заново» вернёт исходный.',
    starterChanged: 'С тех пор как вы писали код, в задаче изменился исходный код или схема.',
    checkCode:
      'Ваш код восстановлен, но может уже не подходить. Поправьте его или выберите «Начать заново», чтобы взять новый исходный код.',
    earlierCode: (path) => `Копия останется в ${path}`,
    orphan: (name) => `Редактора для ${name} в задаче больше нет. Вот ваш код:`,
    codeSaved: 'Ваш код сохранён до следующего раза.',
    codeNotLoaded: (failure) => `Ваш код не загружен и не сохраняется: ${failure}`,
    codeNotSaved: (reason) => `Код не сохранён и после выхода пропадёт: ${reason}.`,
    confirmDiscard: 'Сбросить ваши изменения?',
    keepChanges: 'Нет, оставить',
    discard: 'Да, начать заново',
  },
};
