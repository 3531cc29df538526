import type { en } from './cli.en.ts';
import { examples } from './examples.ru.ts';
import { help } from './help.ru.ts';
import { usage } from './usage.ru.ts';

export const ru = {
  cannotWriteStdout: (reason) => `не удалось записать результат в stdout: ${reason}`,
  outIsInput: (name) => `эта команда читает ${name}, поэтому перезаписывать его нельзя; укажите другой файл`,
  outIsFolder: (name, flag) => `${name} — папка; для ${flag} нужно имя файла`,
  needsForce: (name, reason) => `${name} ${reason}; укажите другой файл или добавьте --force, чтобы перезаписать`,
  protections: {
    'read-only': 'доступен только для чтения',
    unreadable: 'недоступен для чтения, а в нём может быть ваша работа',
    snapshot: 'зарезервирован для снапшота',
    scenario: '— сценарий, написанный или изменённый вручную',
    sql: '— SQL-файл',
    project: 'похож на исходный файл вашего проекта',
    results: 'содержит результаты студента, и они пропали бы',
  },
  missingCommand: 'Может быть, вы имели в виду эту команду?',
  nameNotUtf8: (name) =>
    `имя ${name} не в UTF-8; переименуйте его или распакуйте архив заново с нужной кодировкой, например "unzip -O CP866" для русской Windows`,
  noStateFolder: 'не задана ни HOME, ни XDG_STATE_HOME',
  progressNotSaved: (reason) =>
    `предупреждение: прогресс не сохраняется, поэтому ответы и решённые задачи пропадут: ${reason}. Исправьте это или укажите в XDG_STATE_HOME папку, доступную для записи.`,
  progressNotLoaded: (failure) => `предупреждение: прогресс не загружен и не сохраняется: ${failure}`,
  unreadableState: {
    encoding: 'файл не в UTF-8 и не в UTF-16',
    syntax: 'это невалидный JSON',
    structure: 'у данных неожиданная структура',
    newer: 'его записала более новая версия inbox-sim',
    repair: 'Исправьте файл или переместите его, чтобы начать заново.',
    allow: 'Проверьте владельца и права файла и его папки.',
    upgrade: 'Обновите inbox-sim.',
  },
  nothingMatches: (pattern) => `под ${pattern} не подходит ни один файл`,
  sameFile: (flag, otherFlag) => `${flag} и ${otherFlag} указывают на один файл; задайте разные`,
  noWorkersOnServer:
    'на сервере сценарии выполняются по одному: иначе они мешали бы друг другу через advisory locks и открытые транзакции; уберите --workers или укажите --postgres local',
  help,
  usage,
  prompts: {
    keys: '↑ ↓ и Enter · выйти: Esc или q',
    leaveText: 'выйти: Esc или q и Enter',
    leaveLine: 'выйти: q',
    number: (max) => `Номер от 1 до ${max}`,
    pasteHeld: 'Здесь работают только клавиши. Вставленный текст появится в поле ввода.',
    leaveMenu: 'выйти из этого меню',
    unavailable: 'Сейчас это выбрать нельзя.',
  },
  needsId: 'новому сценарию нужен id: inbox-sim new <id>',
  needsTemplate: (flags) => `новому сценарию нужен шаблон: укажите ${flags.join(' или ')}`,
  invalidId: (id) =>
    `"${id}" не подходит как id: допустимо до 64 строчных латинских букв, цифр и "-", первый символ — буква или цифра`,
  noFolder: (name) => `папки ${name} нет; создайте её или укажите другую в --dir`,
  notFolder: (name) => `${name} — не папка; укажите папку в --dir`,
  fileExists: (name) => `${name} уже существует; укажите другой id или другую папку в --dir`,
  askId: 'Id сценария, он же имя файла',
  askTemplate: 'Какой шаблон взять?',
  templates: {
    code: 'code: вы пишете обработчик: несколько строк SQL и команд',
    operations: 'operations: вы сами пишете в шагах SQL и операции Kafka',
    program: 'program: консьюмер с готовой программой и сбой',
    challenge: 'challenge: задача, в которой студент чинит консьюмер',
  },
  examples,
  nothingWritten: 'прервано; ничего не записано',
  bug: (message, versions) =>
    `это ошибка в самом inbox-sim или в его СУБД: ${message}\nСообщите о ней, указав команду запуска и версии: ${versions}.`,
} satisfies typeof en;
