import { pluralize } from '../../common/messages/pluralize.ru.ts';
import type { CourseWording } from './course.en.ts';

export const ru: CourseWording = {
  help: {
    course: 'взять курс из этого файла вместо встроенного',
    chapter: 'показать одну главу: её номер, id, "path", "recap", "deeper" или "homework"',
    all: 'показать все уроки, даже если список не помещается на экран',
    long: 'добавить вывод каждого урока; в нём есть ответы на вопросы',
    noProgress: 'не запоминать этот урок и ваши ответы',
    noCheckProgress: 'не сохранять результат в вашем прогрессе',
    results: 'показать или сохранить свои результаты, собрать таблицу группы',
    details:
      'Без папки results показывает, что вы прочитали и как ответили в терминале, а --save сохраняет это в файл для преподавателя. Из папок с такими файлами и с JSON-отчётами "run --solution" и "check" results собирает одну таблицу группы. Код студентов при этом не запускается.',
    paths: 'папки с файлами студентов и вашими JSON-отчётами или отдельные файлы',
    save: 'сохранить свои результаты в этот файл',
    name: 'ваше имя, для --save',
    format: 'формат вывода (по умолчанию csv или json по расширению в --out, иначе text)',
    summary: 'записать короткую CSV-таблицу для импорта: оценки и их сумму',
    roster: 'как --summary, но студенты, их id и email берутся из этого CSV',
    feedback: 'заодно записать в эту папку отзыв для каждого студента: вердикты и их объяснения',
    separator: 'разделитель в CSV (по умолчанию semicolon, а на английском comma)',
  },
  noCourseFile: (path) => `файла курса ${path} нет; создать свой курс: inbox-sim new --template course`,
  notCourse: (path) => `${path} — не файл курса; в курсе должны быть "title" и "chapters"`,
  invalidCourse: (path) => `в курсе ${path} есть ошибки`,
  bundledCourseNote: 'примечание: это встроенный курс; для курса из этой папки добавьте --course course.yaml',
  nothingToCheck: 'в уроках этого курса нет консьюмера, который можно заменить вашим обработчиком',
  checked: (count, total, program) =>
    `Ваш обработчик заменяет консьюмер «${program}». Уроков с ним в курсе: ${count} из ${total}.`,
  unexpectedEnd: (file) =>
    `предупреждение: ${file} заканчивается не так, как описано в сценарии; разницу покажет "inbox-sim test"`,

  list: {
    homework: 'Домашнее задание',
    done: (readCount, total) => `прочитано ${readCount} из ${total}`,
    next: 'Дальше:',
    chapter: 'Одна глава:',
    all: 'Все уроки:',
    tasks: 'Задание:',
    noChapter: (name, count, parts) => {
      const choices: string[] = [];
      if (count > 0) choices.push(`номер от 1 до ${count}`);
      choices.push(...parts);
      return `главы «${name}» нет; укажите ${choices.join(' или ')}`;
    },
  },

  results: {
    columns: {
      name: 'имя',
      lesson: 'урок',
      read: 'прочитано',
      readBy: 'прочитали',
      answered: 'ответов',
      right: 'верных',
      percent: 'верных, %',
      outdated: 'устаревших ответов',
      files: 'файлов',
      challenge: 'задача',
      won: 'решено',
      optionalWon: 'доп.',
      check: 'check',
      checkPassed: 'check: пройдено',
      checkTotal: 'check: всего',
      score: 'балл',
      result: 'результат',
      file: 'файл',
      reports: 'отчёты',
    },
    gradeResults: { won: 'верно', lost: 'неверно', error: 'не запускается', undecided: 'нет вердикта' },
    olderVersion: 'старая версия',
    selfReported: (column) => `${column} [со слов студента]`,
    gradedHeading: 'Проверено, по отчётам',
    selfReportedHeading: 'Со слов студентов, по файлам с результатами',
    ungradedHeading: 'Без оценки',
    reportsHeading: 'Со слов студентов, по отчётам в их папках',
    allSelfReported: 'Все баллы в ней — со слов студентов: они взяты из файлов с результатами.',
    checkCases: (id, cases) => `Состав ${id}: ${cases}`,
    outOf: (column, total) => `${column} (из ${total})`,
    size: (students, lessons, questions) =>
      [
        pluralize(students, 'студент', 'студента', 'студентов'),
        pluralize(lessons, 'урок', 'урока', 'уроков'),
        pluralize(questions, 'вопрос', 'вопроса', 'вопросов'),
      ].join(', '),
    notCounted: '* Необязательный урок: в итоги входит только основной маршрут.',
    ownSummary: (readCount, lessons, answered, questions, correct) =>
      `Прочитано уроков: ${readCount} из ${lessons}. Ответов на вопросы: ${answered} из ${questions}, верных: ${correct}.`,
    ownWins: (wonCount, total) => `Решено задач: ${wonCount} из ${total}.`,
    ownOptionalWins: (wonCount) => `Решено дополнительных задач: ${wonCount}.`,
    ownCheck: (passed, total) => `Последний check: пройдено ${passed} из ${total}.`,
    checkSaved: 'Результат сохранён в вашем прогрессе. Посмотреть или сдать его:',
    wrongAnswer: (question, answer, students) =>
      `Самый частый неверный ответ (${pluralize(students, 'студент', 'студента', 'студентов')}): «${answer}» на вопрос «${question}»`,
    nothingYet:
      'Пока нет ни прочитанных уроков, ни ответов. Терминал запоминает уроки, пройденные через меню или запущенные по id (а не по пути к файлу), и ответы в --predict. У браузера результаты свои: сохраните их на странице с оглавлением.',
    howToSave: 'Сохранить файл для преподавателя:',
    yourName: 'ФАМИЛИЯ ИМЯ',
    askName: 'Ваши фамилия и имя, как в списке группы',
    needsName: 'в файле должно быть ваше имя; добавьте --name "ФАМИЛИЯ ИМЯ"',
    emptyName: 'Введите имя.',
    nameNeedsSave: '--name работает только вместе с --save ФАЙЛ',
    saveWithFolder: '--save сохраняет ваши результаты, папка ему не нужна; таблицу группы записывает --out',
    needsFolder: (flag) => `${flag} относится к таблице группы; укажите папку с файлами студентов`,
    separatorNeedsCsv: '--separator работает только вместе с --format csv',
    noSuchFormat: (extension, csv) =>
      `results не записывает файлы .${extension}; укажите --out ${csv}: такой файл откроют Excel и другие редакторы таблиц`,
    otherFormat: (path, format) => `расширение файла ${path} не совпадает с --format ${format}; измените одно из двух`,
    saved: (path) => `Сохранено в ${path}. Отправьте этот файл преподавателю.`,
    written: (path) => `Таблица записана в ${path}.`,
    separators: {
      comma: 'Разделитель — запятая, как ждёт английский Excel. Для русского добавьте --separator semicolon.',
      semicolon: 'Разделитель — точка с запятой, как ждёт русский Excel. Для английского добавьте --separator comma.',
    },
    noFiles: (paths) => `в ${paths} нет результатов этого курса`,
    tooManyFiles: (limit, folder) =>
      `здесь больше ${limit} файлов, последние — в ${folder}; укажите только папки с работами студентов`,
    skipped: (file, reason) => `предупреждение: файл ${file} пропущен: ${reason}`,
    problems: {
      'not-results': 'это не файл с результатами, или он повреждён',
      'answers-file': 'он записан через --answers; нужен файл из "results --save" или со страницы курса',
      newer: 'он сохранён более новой версией inbox-sim; обновите свою',
      'no-name': 'в нём нет имени',
      'not-text': 'это не текст в UTF-8; сохраните его в UTF-8 или попросите исходный файл',
      archive: 'это архив; распакуйте его',
      empty: 'он пуст; если здесь должен быть отчёт, проверьте работу заново',
      'damaged-report': 'отчёт повреждён или не дописан; проверьте работу заново',
      'not-check': 'это отчёт "test" или "verify", а не "check"',
      'csv-report': 'в CSV-отчёте нет id задачи; проверьте решения заново с --out ФАЙЛ.json',
    },
    ungraded: (files, report) =>
      `предупреждение: не проверены: ${files}. Проверьте их и добавьте в эту команду ${report} или его папку:`,
    foreignSolutions: (id, files) =>
      `предупреждение: не проверены: ${files}. В этом курсе нет задачи ${id}; укажите нужный --course или проверьте их по файлу этой задачи.`,
    unknownChallenge: (files) =>
      `предупреждение: не проверены: ${files}. Добавьте id задачи в имя каждого файла и проверьте их заново.`,
    moreFiles: (count) => `и ещё ${count}`,
    otherName: (file, typedName, name) =>
      `предупреждение: в файле ${file} указано имя «${typedName}», но он засчитан по имени папки: «${name}»`,
    gitWouldAdd: (paths) =>
      `предупреждение: "git add" добавит в репозиторий имена или работы студентов. Впишите в .gitignore: ${paths}`,
    gitTracks: (paths) =>
      `предупреждение: имена или работы студентов уже попали в Git: ${paths}. Уберите эти файлы через "git rm --cached" и впишите в .gitignore. В старых коммитах они останутся.`,
    feedback: {
      noFolder: 'для --feedback нужно имя папки',
      written: (count, folder) => `Отзывы записаны в ${folder}, файлов: ${count}.`,
      kept: (file) =>
        `предупреждение: файл ${file} правили вручную, поэтому он не обновлён, и оценки в нём могли устареть; заменить его можно с --force`,
      otherLanguage: (file, language) =>
        `предупреждение: объяснения в ${file} не на языке отзывов; проверьте решения заново с --lang ${language}`,
    },
    olderGrades: (id, files) =>
      `предупреждение: не засчитаны решения, проверенные только на старой версии задачи ${id}; проверьте их заново: ${files}`,
    notReached: (id, files) =>
      `предупреждение: проверку задачи ${id} прервали раньше, чем она дошла до этих решений; проверьте их заново: ${files}`,
    ownRow: (name, files) =>
      `предупреждение: для «${name}» нет файла с результатами, поэтому добавлена отдельная строка: ${files}. Если у студента есть другая строка, назовите файл или папку именем из неё.`,
    nameless: (file, assignment) =>
      `предупреждение: файл ${file} (${assignment}) не засчитан: в его пути нет имени студента. Переименуйте его и проверьте заново.`,
    ambiguous: (file, assignment, names) =>
      `предупреждение: файл ${file} (${assignment}) не засчитан: неясно, чей он — ${names.map((name) => `«${name}»`).join(' или ')}. Оставьте в пути одно полное имя и проверьте файл заново.`,
    namesake: (file, names) =>
      `предупреждение: файл ${file} не засчитан: неясно, чей он — ${names.map((name) => `«${name}»`).join(' или ')}. Перенесите его в папку этого студента из другого задания и повторите проверку.`,
    summary: {
      total: 'итого',
      status: 'статус',
      statuses: {
        graded: 'проверено',
        review: 'проверьте вручную',
        'not-graded': 'не проверено',
        nothing: 'ничего не сдано',
      },
      needsCsv: '--summary и --roster записывают только CSV; уберите --format',
      needsReports:
        'оценок нет; добавьте свои JSON-отчёты "run --solution" или "check". Для баллов за квизы уберите --summary, --roster и --feedback',
      separators: {
        comma: 'При импорте выберите кодировку UTF-8 и разделитель «запятая».',
        semicolon: 'При импорте выберите кодировку UTF-8 и разделитель «точка с запятой».',
      },
    },
    roster: {
      invalid: (path, reason) => `не удалось прочитать список группы ${path}: ${reason}`,
      notCsv: 'это не CSV-файл; сохраните лист как CSV в UTF-8',
      notUtf8: 'он не в UTF-8; в Excel выберите «Сохранить как» и тип файла «CSV UTF-8»',
      'no-headings': 'нужен заголовок «ФИО» или заголовки «Фамилия» и «Имя»',
      'no-students': 'в нём нет студентов',
      'broken-row': (row) => `в строке ${row} непарная кавычка или ячеек больше, чем заголовков`,
      'no-name': (row) => `в строке ${row} нет имени`,
      noIds: 'предупреждение: в списке группы нет столбца с id или email, а он нужен для импорта в Moodle',
      formulaIds: (heading) =>
        `предупреждение: в столбце «${heading}» списка группы есть значения, похожие на формулы, поэтому к ним добавлен апостроф. Не сопоставляйте по нему студентов при импорте.`,
      unusableIds: (heading) =>
        `предупреждение: в столбце «${heading}» списка группы есть пустые или одинаковые значения. Не сопоставляйте по нему студентов при импорте.`,
      unlisted: (file, assignment) =>
        `предупреждение: файл ${file} (${assignment}) не засчитан: такого студента нет в списке группы. Назовите папку по email или id студента и проверьте файл заново.`,
      uncertain: (file, assignment, names) =>
        `предупреждение: файл ${file} (${assignment}) не засчитан: его мог сдать ${names.map((name) => `«${name}»`).join(' или ')}${names.length > 1 ? '' : ' или другой студент'}. Назовите папку по email или id студента и проверьте файл заново.`,
      unlistedFolder: (folder) =>
        `предупреждение: для папки ${folder} нет студента в списке группы. Назовите её по email или id студента.`,
      nothingFrom: (names) => `Ничего не сдали: ${names}`,
    },
    severalFiles: (name, assignment, best, others) =>
      `предупреждение: в строке «${name}» несколько оценок за ${assignment}. Засчитан файл ${best}. Не засчитаны: ${others}`,
    submittedReport: (file) =>
      `предупреждение: отчёт ${file} лежит среди файлов студентов, поэтому он идёт «со слов студента» и не засчитан. Если отчёт ваш, перенесите его в отдельную папку reports.`,
    otherCourse: (found, expected) => `он от курса «${found}», а не «${expected}»; укажите файл того курса в --course`,
    conflicts: (name, count, files) =>
      `предупреждение: в файлах с именем ${name} расходятся ответы (${count}), они засчитаны как неверные: ${files}. Если это два разных студента, измените "name" в одном из файлов.`,
    similarNames: (rows) =>
      `предупреждение: ${rows.join(' и ')} попали в разные строки. Если это один студент, сложите его файлы в одну папку с этим именем.`,
    outdated: (count, students, lessons) =>
      `предупреждение: не засчитаны ответы на вопросы, которые с тех пор изменены или удалены (ответов: ${count}, студентов: ${students}); уроки: ${lessons}`,
  },

  template: {
    choice: 'course: свой курс и workflow, который публикует его сайт',
    next: 'Проверьте курс и откройте его в браузере:',
    start: (file) => `Главы перечислены в ${file}. Остальное описано в документации:`,
    manual: 'docs/ru/guide/05-courses.md',
  },
};
