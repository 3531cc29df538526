import { grade } from '../../course/messages/grade.ru.js';
import { menu } from '../../course/messages/menu.ru.js';
import { pages } from '../../course/messages/pages.ru.js';
import { server } from '../../servers/messages/server.ru.js';
import { programFlag } from '../../simulator/messages/program-flag.ru.js';
import { sandbox } from '../../simulator/messages/sandbox.ru.js';
import { stepping } from '../../simulator/messages/stepping.ru.js';
import type { en } from './cli.en.js';
import { examples } from './examples.ru.js';
import { help } from './help.ru.js';
import { usage } from './usage.ru.js';

export const ru = {
  fileErrors: {
    ENOENT: 'нет такого файла или папки',
    EACCES: 'нет прав доступа',
    EPERM: 'нет прав доступа',
    EROFS: 'файловая система доступна только для чтения',
    ENOSPC: 'на устройстве не осталось места',
    EDQUOT: 'превышена дисковая квота',
    EISDIR: 'это папка',
    ENOTDIR: 'часть пути — не папка',
    ENAMETOOLONG: 'слишком длинное имя',
  },
  cannotRead: (name, reason) => `не удалось прочитать ${name}: ${reason}`,
  cannotWrite: (name, reason) => `не удалось записать ${name}: ${reason}`,
  cannotWriteStdout: (reason) => `не удалось записать результат в stdout: ${reason}`,
  outIsInput: (name) => `эта команда читает ${name}, поэтому перезаписывать его нельзя; укажите другой файл`,
  outIsFolder: (name, flag) => `${name} — папка; для ${flag} нужно имя файла`,
  needsForce: (name, reason) => `${name} ${reason}; укажите другой файл или добавьте --force, чтобы перезаписать`,
  protections: {
    'read-only': 'доступен только для чтения',
    snapshot: 'зарезервирован для снапшота',
    scenario: '— сценарий, написанный или изменённый вручную',
    sql: '— SQL-файл',
    project: 'похож на исходный файл вашего проекта',
    results: 'содержит результаты студента, и они пропали бы',
  },
  snapshotIsReadOnly: 'файл доступен только для чтения; чтобы перезаписать, добавьте --force',
  duplicateSnapshotId: (otherFile) =>
    `у ${otherFile} тот же id, а снапшот называется по id; поменяйте id в одном из файлов`,

  missingCommand: 'Может быть, вы имели в виду эту команду?',
  noScenario: (name, suggestions, path) => {
    const suggestion = suggestions === '' ? 'все сценарии показывает "inbox-sim list".' : `может быть, ${suggestions}?`;
    const pathHint = path === null ? '' : ` Если это файл, укажите путь: ${path}`;
    return `сценария "${name}" нет; ${suggestion}${pathHint}`;
  },
  noScenarioFolder: (name, suggestions) =>
    `папки "${name}" нет${suggestions === '' ? '' : `; может быть, ${suggestions}?`}`,
  noFolderOrLesson: (name) => `нет ни папки, ни урока "${name}"`,
  scenarioIsFolder: (name) => `${name} — папка, а сценарий — это файл YAML`,
  notRegularFile: (name) => `${name} — не обычный файл, а сценарий — это файл YAML`,
  tooLarge: (name, mebibytes, max) => `${name} занимает ${mebibytes} MiB, а лимит для сценария — ${max} MiB`,
  nameNotUtf8: (name) =>
    `имя ${name} не в UTF-8; переименуйте его или распакуйте архив заново с нужной кодировкой, например "unzip -O CP866" для русской Windows`,
  noStateFolder: 'не задана ни HOME, ни XDG_STATE_HOME',
  progressNotSaved: (reason) =>
    `предупреждение: прогресс не сохраняется, поэтому ответы и решённые задачи пропадут: ${reason}. Исправьте это или укажите в XDG_STATE_HOME папку, доступную для записи.`,
  notUtf8: (name) => `${name} — не текст в UTF-8; сохраните его в UTF-8`,
  nothingMatches: (pattern) => `под ${pattern} не подходит ни один файл`,
  isComposeFile: (file, argument) =>
    `${file} — compose-файл; создайте черновик файла сервиса:\n  inbox-sim new --template service --from ${argument}`,
  isServiceFile: (path) => `${path} — файл сервиса, а не сценарий; запустите его так: "inbox-sim verify ${path}"`,
  onlyDefinitions: (path) => `в ${path} только определения; укажите сценарий, который их подключает`,
  noScenarioIn: (folder) => `в папке ${folder} нет сценариев: ни одного файла .yaml или .yml`,
  noVariant: (name, suggestions, knownNames) => {
    if (suggestions !== '') return `варианта "${name}" нет; может быть, ${suggestions}?`;
    if (knownNames === '') return `варианта "${name}" нет; в этом сценарии вариантов нет.`;
    return `варианта "${name}" нет; в этом сценарии есть ${knownNames}.`;
  },
  variantOfOtherProgram: (name, program, usedPrograms) =>
    `"${name}" — вариант программы ${program}, а этот сценарий её не запускает; он запускает ${usedPrograms}.`,
  variantTwice: (name) => `"${name}" указан дважды; выберите два разных варианта`,
  variantsOfDifferentPrograms: (one, other) =>
    `"${one}" и "${other}" — варианты разных программ; выберите два варианта одной программы`,
  nothingToCompare: (scenario) =>
    `в ${scenario} нет программ, поэтому сравнивать нечего; просто запустите его: inbox-sim run ${scenario}`,
  noBranch: (name, suggestions, knownNames) => {
    if (suggestions !== '') return `ветки "${name}" нет; может быть, ${suggestions}?`;
    if (knownNames === '') return `ветки "${name}" нет; в этом сценарии веток нет.`;
    return `ветки "${name}" нет; в этом сценарии есть ${knownNames}.`;
  },
  addedPartitionNotExplored: (id) =>
    `${id} не подходит для explore: один из шагов обращается к партиции, которую создаёт "add-partitions", а такие шаги перебор пропускает`,
  replicaNotExplored: (scenario, replica) =>
    `${scenario} не подходит для explore: база ${replica} — реплика, а её отставание перебор не моделирует`,
  tooManyCrashes: (crashes, faults) =>
    `--crashes ${crashes} больше, чем --max-faults ${faults}; падение — тоже сбой, увеличьте и --max-faults`,
  sameFile: (flag, otherFlag) => `${flag} и ${otherFlag} указывают на один файл; задайте разные`,
  nothingToSave: 'ничего не сохранено: не нашлось расписания, которое что-нибудь ломает',
  replay: {
    'no-token': () =>
      'некорректный токен; скопируйте его из вывода "inbox-sim explore" целиком, вместе с цифрой в начале',
    'needs-module': () => 'этот прогон найден с вашим кодом; добавьте тот же --module или --entry',
    'needs-program': () => 'этот прогон найден для внешнего обработчика; добавьте --program с командой его запуска',
    'other-version': () =>
      'этот токен создан другой версией inbox-sim, а токен действует только в той версии, которая его напечатала; запустите "inbox-sim explore" снова и добавьте --save, чтобы сохранить сбой как сценарий',
    'other-scenario': (scenario) =>
      `этот токен не подходит к ${scenario}: он создан для другого сценария, или файл с тех пор изменили; получите новый через "inbox-sim explore"`,
  },
  noCaseFor: (filter) => `под --filter ${filter} не подходит ни один тест; все тесты покажет --list без --filter`,
  noCaseOfVariant: (variant) => `ни у одного из этих сценариев нет программы с вариантом "${variant}"`,
  needsTerminal: (flag) => `для ${flag} нужен терминал`,
  noWorkersOnServer:
    'на сервере сценарии выполняются по одному: иначе они мешали бы друг другу через advisory locks и открытые транзакции; уберите --workers или укажите --postgres local',
  watching: 'Слежу за файлами. Клавиши: a — запустить все, f — упавшие, u — обновить снапшоты, q — выйти.',
  noArchive:
    'предупреждение: для этой версии PGlite нет готового каталога данных, поэтому несколько секунд уйдёт на initdb; переустановите inbox-sim, а в клоне выполните "npm run build".',

  grade,
  help,
  usage,
  server,
  stepping,
  menu,
  pages,
  programFlag,
  sandbox,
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
  schemaNameTaken: (name) => `${name} уже существует, и это не схема inbox-sim; переименуйте его`,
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
