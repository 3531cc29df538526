import type { en } from '../en/cli.js';
import { help } from './help.js';
import { menu } from './menu.js';
import { sandbox } from './sandbox.js';
import { server } from './server.js';
import { stepping } from './stepping.js';
import { usage } from './usage.js';

export const ru = {
  reasons: {
    ENOENT: 'такого файла или такой папки нет',
    EACCES: 'нет прав доступа',
    EPERM: 'нет прав доступа',
    EROFS: 'файловая система доступна только для чтения',
    ENOSPC: 'на устройстве не осталось места',
    EISDIR: 'это папка',
    ENOTDIR: 'часть пути — не папка',
    ENAMETOOLONG: 'слишком длинное имя',
  },
  cannotRead: (name, reason) => `${name} не удаётся прочитать: ${reason}`,
  cannotWrite: (name, reason) => `${name} не удаётся записать: ${reason}`,
  noStandardOutput: (reason) => `не удаётся записать результат в стандартный вывод: ${reason}`,
  outIsScenario: (name) => `${name} — часть самого сценария; отчёт перезаписал бы её`,
  outIsFolder: (name) => `${name} — папка; для --out нужно имя файла`,

  noScenario: (name, near, path) =>
    `сценария "${name}" нет; ${near === '' ? 'все сценарии показывает "inbox-sim list".' : `может быть, ${near}?`}${
      path === null ? '' : ` Файл указывают путём: ${path}`
    }`,
  scenarioIsFolder: (name) => `${name} — папка, а сценарий — это файл YAML`,
  noPlainFile: (name) => `${name} — не обычный файл, а сценарий — это файл YAML`,
  tooLarge: (name, mebibytes, most) => `${name} занимает ${mebibytes} MiB, а сценарий — не больше ${most} MiB`,
  notUtf8: (name) => `${name} — не текст в UTF-8; сохраните его в UTF-8`,
  nothingMatches: (pattern) => `под ${pattern} не подходит ни один файл`,
  noScenarioIn: (folder) => `в папке ${folder} нет сценариев: ни одного файла .yaml или .yml`,
  noVariant: (name, near, known) =>
    `варианта "${name}" нет; ${near === '' ? (known === '' ? 'в этом сценарии вариантов нет.' : `в этом сценарии есть ${known}.`) : `может быть, ${near}?`}`,
  variantElsewhere: (name, program, own) =>
    `"${name}" — вариант программы ${program}, а этот сценарий её не запускает; он запускает ${own}.`,
  variantTwice: (name) => `"${name}" назван дважды; для сравнения нужны два варианта`,
  variantsOfTwo: (one, other) => `"${one}" и "${other}" — варианты разных программ; назовите два варианта одной`,
  nothingToCompare: (scenario) =>
    `в ${scenario} нет программ: каждую операцию расписывают акторы, и сравнивать нечего; запустить его — "inbox-sim run ${scenario}"`,
  noBranch: (name, near, known) =>
    `ветки "${name}" нет; ${near === '' ? (known === '' ? 'в этом сценарии веток нет.' : `в этом сценарии есть ${known}.`) : `может быть, ${near}?`}`,
  replicaNotExplored: (scenario, replica) =>
    `${scenario} так проверить нельзя: его база ${replica} — реплика, а её отставание зависит от времени, которое здесь стоит`,
  moreCrashes: (crashes, faults) =>
    `--crashes ${crashes} больше, чем --max-faults ${faults}; падение — тоже сбой, увеличьте и --max-faults`,
  sameFile: (flag, other) => `${flag} и ${other} называют один и тот же файл; каждому нужен свой`,
  nothingToSave: 'ничего не сохранено: не нашлось расписания, которое что-нибудь ломает',
  replay: {
    'no-token': () => 'это не токен от "inbox-sim explore"; скопируйте его целиком, от цифры в начале до конца',
    'other-version': () =>
      'этот токен создан другой версией inbox-sim; пусть "inbox-sim explore" найдёт расписание заново',
    'other-scenario': (scenario) =>
      `этот токен не подходит к ${scenario} в его нынешнем виде: он создан для другого сценария, или файл с тех пор изменили; пусть "inbox-sim explore" найдёт расписание заново`,
  },
  noCaseFor: (filter) => `под --filter ${filter} ничего не подходит; что есть, показывает --list`,
  noCaseOfVariant: (variant) => `ни у одного из этих сценариев нет программы с вариантом "${variant}"`,
  needsTerminal: (flag) => `для ${flag} нужен терминал`,
  oneAtATime:
    'на сервере сценарии идут по одному: они видят друг друга в его рекомендательных блокировках и в его самой старой транзакции; уберите --workers или --postgres',
  watching: 'Слежу за файлами. Клавиши: a запускает все, f не прошедшие, u сохраняет снимки, q выход.',
  noArchive:
    'предупреждение: к этому PGlite не подходит ни один подготовленный каталог данных, поэтому запускается initdb, а это секунды; переустановите inbox-sim, а в клоне выполните "npm run build".',

  help,
  usage,
  server,
  stepping,
  menu,
  sandbox,
  talk: {
    keys: '↑ ↓ и Enter',
    number: (most) => `Номер от 1 до ${most}`,
    notNow: 'Сейчас это выбрать нельзя.',
  },

  needsId: 'новому сценарию нужен id: inbox-sim new <id>',
  needsTemplate: (flags) => `с чего начать? Укажите ${flags.join(' или ')}`,
  wrongId: (id) =>
    `"${id}" не подходит как id: в нём до 64 строчных латинских букв, цифр и "-", а начинается он с буквы или цифры`,
  noFolder: (name) => `папки ${name} нет; создайте её или укажите другую в --dir`,
  notFolder: (name) => `${name} — не папка; укажите папку в --dir`,
  isThere: (name) => `${name} уже существует и не будет перезаписан. Возьмите другой id или другую папку в --dir`,
  schemaNameTaken: (name) => `${name} уже существует, и это не схема inbox-sim; переименуйте его`,
  askId: 'Id сценария, он же имя файла',
  askTemplate: 'С чего начать?',
  templates: {
    operations: 'operations: акторы, чьи SQL и операции Kafka написаны в шагах',
    program: 'program: консьюмер с готовой программой и сбой',
  },
  nothingWritten: 'прервано; ничего не записано',

  bug: (message, versions) =>
    `это ошибка в самом inbox-sim или в его СУБД: ${message}\nСообщите о ней, приложив командную строку и: ${versions}.`,
} satisfies typeof en;
