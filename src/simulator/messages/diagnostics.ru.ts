import { limits } from '../../common/base/limits.ts';
import type { DiagnosticArgs } from '../../common/model/diagnostic.ts';
import { formatCodePoint } from '../../common/text/code-point.ts';
import { classifyUnrepeatable, type UnrepeatableKind } from '../../servers/postgres/sql/unrepeatable.ts';
import { parts } from './diagnostic-parts.ru.ts';
import type { en } from './diagnostics.en.ts';
import { describeMistakenWord } from './not-a-step.ru.ts';
import { suite } from './suite.ru.ts';
import { unsupportedSql } from './unsupported-sql.ru.ts';

const repeatableAlternatives: Record<UnrepeatableKind, string> = {
  time: 'используйте now() (время по часам сценария) или константу',
  random: 'используйте константу или nextval(), если значения должны различаться',
  uuid: 'используйте gen_random_uuid() без имени схемы: эти UUID одинаковы при каждом запуске',
  backend: 'обозначьте сессию константой, например именем участника',
  wal: 'добавьте базу с "replica-of", чтобы позиции WAL повторялись, или используйте sequence',
};

export const ru = {
  error: 'ошибка',
  warning: 'предупреждение',
  errors: (count) => `ошибок: ${count}`,
  invalidScenario: (file, errors) => `${file} не прошёл проверку (${errors}):`,
  further: (count) => `... и ещё ${count}; сначала исправьте эти`,
  totals: (files, invalidCount, warnings, hasService = false) =>
    `${hasService ? 'файлов' : 'сценариев'}: ${files}, с ошибками: ${invalidCount}, предупреждений: ${warnings}`,
  explain: (code) => `Подробнее, с примерами: inbox-sim explain ${code}`,
  inBranches: (names) =>
    `${names.length === 1 ? 'в ветке' : 'в ветках'} ${formatNames(names.map((name) => `«${name}»`))}: `,
  alsoInLines: (lines) =>
    ` (та же ошибка есть в ${lines.length === 1 ? 'строке' : 'строках'} ${formatNames(lines.map(String))})`,
  unsupportedSql,
  sentences: {
    'yaml-syntax': ({ problem, message }) =>
      `некорректный YAML: ${problem === 'other' ? message : parts.yaml[problem]}`,
    'too-deep': ({ limit }) => `вложенность больше ${limit} уровней; упростите запись`,
    empty: () => 'в файле нет сценария; нужен хотя бы id',
    'unknown-key': ({ key, step, invariant, missing, nearest, known }, hasAdvice) => {
      if (hasAdvice) return step ? `«${key}» — не актор и не тип шага` : `неизвестный ключ «${key}»`;
      if (invariant)
        return `неизвестный ключ «${key}»${listAvailable(known)}. Инвариант на своём SQL пишется так: "- { name: my-rule, sql: SELECT ..., message: Что пошло не так }"; запрос не должен возвращать строк`;
      const missingNote = missing ? `; не хватает обязательного ключа «${missing}»` : '';
      if (!step) return `неизвестный ключ «${key}»${suggest(nearest, known)}${missingNote}`;
      const hint =
        nearest.length > 0
          ? suggestNearest(nearest)
          : `; опишите его в "actors" или выберите из списка: ${formatNames(known)}`;
      return `«${key}» — не актор и не тип шага${hint}`;
    },
    'unquoted-text': (args) =>
      'key' in args
        ? `«${args.key}» читается как ключ, потому что дальше стоит двоеточие; возьмите всю строку в кавычки`
        : `«${args.rest}» читается как ключ без значения: в фигурных скобках запятая обрывает строку; если это часть строки, возьмите всю строку в кавычки`,
    'look-alike-letter': ({ name, meant: intendedName, letter, alphabet }) => {
      const foundAlphabet = alphabet === 'cyrillic' ? 'кириллическая' : 'латинская';
      const expectedAlphabet = alphabet === 'cyrillic' ? 'латинская' : 'кириллическая';
      return `буква «${letter}» (${formatCodePoint(letter)}) в «${name}» ${foundAlphabet}, а в ${intendedName} на её месте похожая ${expectedAlphabet}; наберите её заново`;
    },
    'actor-runs': ({ actor, example }) =>
      `${actor} — актор, программы у него нет; каждая его операция — отдельный шаг, например "${actor}: ${example}"`,
    'operation-as-sql': ({ actor, found, right: correctForm }) =>
      `«${found}» — не SQL и не операция; напишите "${actor}: ${correctForm}"`,
    'not-a-step': describeMistakenWord,
    'comment-cuts-text': () =>
      'знак "#" после пробела начинает комментарий YAML, и запрос обрывается внутри кавычек; возьмите весь запрос в кавычки или используйте блок "|"',
    'odd-character': ({ kind, character }) =>
      kind === 'fence'
        ? 'эта строка — разметка Markdown, а не YAML; удалите её'
        : `здесь стоит ${parts.oddCharacter(character)}; ${parts.oddCharacterFix[kind]}`,
    'each-missing': () =>
      `${'${each}'} работает только в шаге с "each"; добавьте "each: имя", чтобы перебрать строки или записи, сохранённые под этим именем`,
    'duplicate-name': (args) =>
      'id' in args
        ? suite.sameId(args.id, args.otherFile)
        : `имя ${parts.named[args.what]} «${args.name}» встречается дважды; измените или удалите повтор`,
    'missing-key': ({ keys }) => `здесь не хватает ключа ${keys.map((key) => `«${key}»`).join(' или ')}; добавьте его`,
    'actor-lacks': describeMissingCapability,
    'process-acts': ({ process, action }, hasAdvice) =>
      hasAdvice
        ? `${process} — процесс, операции «${action}» у него нет`
        : `${process} — процесс, он выполняет только свою программу; напишите "run: ${process}" или поручите ${action} актору`,
    'wrong-type': ({ expected, found }) => describeMismatch(expected, found),
    'wrong-value': ({ expected, found }) => describeMismatch(expected, found),
    'unknown-name': ({ what: nameKind, name, of: owner, nearest, known }, hasAdvice) => {
      if (nameKind === 'fault' && hasAdvice) return `неизвестный сбой «${name}»`;
      if (nameKind === 'fault') {
        const nearestHint = nearest.length > 0 ? suggestNearest(nearest) : '';
        return `неизвестный сбой «${name}»${listAvailable(known)}${nearestHint}`;
      }
      const ownerNote = owner === undefined ? '' : ` у ${owner}`;
      return `нет ${parts.named[nameKind]} «${name}»${ownerNote}${hasAdvice ? '' : suggest(nearest, known)}`;
    },
    'not-one-action': ({ actions }) =>
      actions.length === 0
        ? 'шагу нужно одно действие: актор с SQL или операцией либо слово run, start, stop, crash, restart, advance, check, say и т. п.'
        : `в шаге должно быть одно действие, а здесь их несколько (${actions.join(', ')}); сделайте из каждого отдельный шаг`,
    'impossible-fault': ({ operation, fault, why, detail }) =>
      `с операцией ${operation} сбой ${fault} невозможен: ${parts.impossible[why](detail)}`,
    'fault-not-in-step': ({ operation, known }) =>
      known.length === 0
        ? `этот шаг не отправляет «${operation}»; перенесите сбой в шаг с этой операцией`
        : `этот шаг никогда не отправляет «${operation}»; его операции: ${known.join(', ')}`,
    'reserved-name': ({ name }) => `имя «${name}» зарезервировано; выберите другое имя`,
    'wrong-expression': ({ found, why }) => {
      if (why === 'records') return 'в "records" нельзя использовать выражения; укажите значения явно';
      if (why === 'event') return 'в событии нельзя использовать выражения; укажите значения явно';
      if (why === 'invariant') return 'в инварианте нельзя использовать выражения; укажите значения явно';
      return `«${found}» — некорректное выражение; напишите ${'${name}'} или ${'${name.first.column}'} либо экранируйте: ${'$${'}`;
    },
    'quoted-expression': ({ found }) =>
      `${found} в кавычках не подставляется; уберите кавычки, значение станет параметром запроса`,
    'missing-parameter': ({ parameter, given: valueCount }) => {
      if (valueCount === null) return `у инварианта нет параметров; вместо ${parameter} напишите само значение`;
      const reason = valueCount === 0 ? 'у шага нет "params"' : `значений в "params": ${valueCount}`;
      return `для ${parameter} нет значения (${reason}); добавьте его в "params" или напишите вместо ${parameter} выражение ${'${name}'}`;
    },
    'not-remembered': ({ actor, name, nearest, known }) => {
      const hasCandidates = nearest.length > 0 || known.length > 0;
      const hint = hasCandidates
        ? suggest(nearest, known)
        : `; сохраните его через "as: ${name}" в более раннем шаге ${actor}`;
      return `у ${actor} на этом шаге нет сохранённого значения «${name}»${hint}`;
    },
    'modifier-not-here': ({ modifier, action }) =>
      `ключ «${modifier}» неприменим к ${action}; уберите его или перенесите в нужный шаг`,
    'expectation-not-here': ({ key, action }) =>
      `от ${action} нельзя ожидать «${key}»; уберите этот ключ или перенесите в нужный шаг`,
    'refused-statement': ({ why, words, place, file }) => {
      const filePrefix = file === undefined ? '' : `${file}: `;
      const placeText = place === 'step' ? 'в шаге' : 'в схеме';
      return `${filePrefix}команда ${words} ${placeText} запрещена: ${unsupportedSql[why].why}; ${unsupportedSql[why].instead}`;
    },
    'several-statements': () => 'в шаге может быть только один SQL-запрос; вынесите этот в отдельный шаг',
    'schema-file': ({ file, problem }) =>
      `файл ${file} использовать нельзя: ${typeof problem === 'string' ? parts.fileProblem[problem] : problem.ru}`,
    'not-simulated': ({ setting, reason }) => `«${setting}» не симулируется: ${parts.notSimulated[reason]}`,
    'conflicting-settings': ({ conflict }) => parts.conflict[conflict],
    // This stored code is about conflicting program options.
    'knobs-conflict': ({ program, knob: option, other, why }) =>
      `в программе ${program} нельзя сочетать «${option}» и «${other}»: ${why.ru}`,
    'wrong-code': ({ line, why }) => `в строке ${line} кода: ${why.ru}`,
    'wrong-challenge': ({ why }) => why.ru,
    'unknown-command': ({ line, why }) => `в строке ${line} кода: ${why.ru}`,
    'suspicious-code': ({ line, why }) => `в строке ${line} кода: ${why.ru}`,
    'fault-never-fires': describeUnreachableFault,
    'unknown-placeholder': ({ name, fields }) =>
      `у \${${name}} нет значения, поэтому эта фраза никогда не появится; возьмите поле записи или запроса (${fields || '-'}) либо \${times} в "duplicated"`,
    'never-produced': ({ event }) => `событие «${event}» не отправляет ни один шаг; отправьте его или уберите`,
    'postgres-spelling': ({ found, right: correctForm }) =>
      `PostgreSQL печатает ${found} как ${correctForm}; напишите так, а если это текст, возьмите ${found} в кавычки`,
    'unused-actor': ({ name, process }) =>
      process
        ? `ни один шаг не запускает «${name}»; добавьте "run: ${name}" или уберите процесс`
        : `«${name}» не делает ни одного шага; уберите его`,
    'server-difference': ({ why, word, file }) =>
      `${file ? `${file}: ` : ''}${word} может дать не тот результат, что на вашем сервере: ${
        {
          renamed: 'если баз несколько или задан --postgres URL, схемы переименованы, а каталог у них общий',
          'own-objects': 'там есть и объекты самого симулятора; выберите свои по имени или по схеме',
          'database-name': 'настоящая база называется не так, как в сценарии',
        }[why]
      }`,
    'ignored-role': ({ what, name, file }) =>
      `${file ? `${file}: ` : ''}роли игнорируются, поэтому ${
        {
          policy: `политика ${name} не действует: сессия видит строки так же, как владелец таблицы`,
          definer: `функция ${name} видит те же строки, что и вызывающий, несмотря на SECURITY DEFINER`,
          'current-user': `${name} возвращает роль симулятора, а не вашу`,
          path: `все сессии получают search_path роли ${name}, хотя у другой роли он другой`,
        }[what]
      }`,
    'keyless-outbox': ({ process, database }) =>
      `${process} отправляет записи без ключа: в ${database}.outbox нет колонки aggregate_id или ticket_id; добавьте одну из них`,
    'wrong-template': ({ found, why }) => `не удаётся подставить ${found}: ${why.ru}`,
    todo: ({ text }) => `невыполненный пункт: ${text}`,
    'unusable-file': ({ file, why }) =>
      `нельзя использовать ${file}: ${typeof why === 'string' ? parts.fileProblem[why] : why.ru}`,
    'array-as-record': ({ file }) =>
      `в ${file} один массив JSON, и он уйдёт одной записью; чтобы отправить каждый элемент, запишите их по одному на строке, как это делает jq -c '.[]'; если запись и есть массив, напишите {"$value": [...]}`,
    'bytes-as-json': () =>
      'это значение уйдёт как JSON; чтобы отправить байты, напишите вместо "value" "bytes: {base64: ...}" или "bytes: {file: ...}"',
    'skipped-migration': ({ file, why, tool, advice }) =>
      `файл ${file} пропущен: ${
        advice?.ru ??
        {
          'not-flyway':
            'в папке миграции Flyway, а их имена выглядят как V2__name.sql; переименуйте его или перечислите в "schema"',
          'not-read': `в папке миграции ${tool}, а этот инструмент такой файл не выполняет; если он нужен, перечислите его в "schema"`,
          'looks-down': 'он похож на down-миграцию; если он нужен, переименуйте его или перечислите в "schema"',
        }[why]
      }`,
    'unused-label': ({ label }) =>
      `на метку «${label}» не ссылается ни один сбой; уберите её или укажите в "delay", "late-reply" или "noticed"`,
    'lost-words': ({ sign, lost }) =>
      sign === '#'
        ? `«${lost}» после пробела YAML считает комментарием; если это часть текста, возьмите весь текст в кавычки, а если нет, поставьте пробел после "#"`
        : `«${lost}» YAML считает якорем, но ссылок на него нет; если это часть текста, возьмите весь текст в кавычки`,
    'missing-translation': ({ what: nameKind }) =>
      `у «${nameKind}» нет перевода, хотя другие тексты заданы как {en: ..., ru: ...}; добавьте перевод`,
    'numeric-event-id': () =>
      'event_id в этом JSON — число, а инварианты сравнивают id событий как строки; если нужна строка, добавьте кавычки',
    'no-event-id': ({ found }) =>
      `event_id здесь не строка (найдено: ${parts.found(found)}), поэтому запись не считается событием; укажите строку или уберите event_id`,
    'topic-without-ids': ({ topic, place, invariant, guess }) =>
      `ни у одной записи ${topic} нет id события в ${place}, а он нужен для ${invariant}; ${guess ? `если id лежит в ${guess}, напишите у топика "event-id: ${guess}"` : 'укажите у топика, где он лежит: например, "event-id: value.eventId", "event-id: header.ce_id" или "event-id: key"'}`,
    'never-pending': ({ column, why, value }) =>
      `строка считается неотправленной, только пока в ${column} NULL, а у этой колонки ${why === 'not-null' ? 'стоит NOT NULL' : 'есть DEFAULT'}; укажите значение неотправленной строки: "pending: {${column}: ${value}}"`,
    'repeated-event-id': ({ id, why, line }) =>
      ({
        each: `у всех записей этого "each" будет один event_id «${id}»; берите id из строки, например "\${each.event_id}"`,
        count: `"count" в каждом шаге считает с 1, поэтому «${id}» повторяет id из строки ${line}; для новых событий задайте другой event_id`,
        events: `здесь и в строке ${line} отправляются разные события с одним event_id «${id}»; дайте каждому свой`,
      })[why],
    'wall-clock': ({ word }) =>
      `${word} при каждом запуске даёт новое значение; ${repeatableAlternatives[classifyUnrepeatable(word)]}`,
    'plain-transaction-id': ({ column }) =>
      `в ${column} хранится id транзакции, и после приведения типа его значение зависит от сервера; уберите приведение типа`,
    'ambiguous-date': ({ found, read, other }) =>
      `первое число в ${found} PostgreSQL считает месяцем и сохранит ${read}; напишите так или ${other}`,
    'dead-actor': ({ name, line }) =>
      `${name} не работает со строки ${line}, и этот шаг не будет выполнен; поставьте перед ним "restart: ${name}"`,
    'transaction-order': ({ actor, action, why }) =>
      `клиент отклонит этот ${action}: ${
        {
          'not-initialized': `у ${actor} есть transactional.id, но после запуска он его не зарегистрировал; поставьте перед шагом "${actor}: init-transactions"`,
          initialized: `${actor} уже зарегистрировал свой transactional.id; уберите шаг или поставьте перед ним "restart: ${actor}"`,
          'not-open': `у ${actor} нет открытой транзакции; поставьте перед шагом "${actor}: begin-transaction"`,
          open: `транзакция ${actor} ещё открыта; поставьте перед шагом "${actor}: commit-transaction" или "${actor}: abort-transaction"`,
        }[why]
      }`,
    'records-never-race': ({ process }) =>
      `инстансы ${process} читают одну партицию, поэтому гонки между разными записями нет, и код с потерянным обновлением может пройти; добавьте в сценарий "survives: all" или "races" в этот список`,
    'never-compacted': ({ topic }) =>
      `compaction в ${topic} здесь не сработает: активный сегмент не чистится, а активен он 7 дней; добавьте "segment.ms: 1m" и отправьте запись, когда это время пройдёт`,
    'no-effect': ({ why }) => why.ru,
    simplified: ({ why }) => why.ru,
    'no-steps': () => 'в этом сценарии ничего не происходит; добавьте "steps"',
    'nothing-judged': () =>
      'сценарий ничего не проверяет, поэтому по прогону нельзя сделать вывод; добавьте "invariants", "end" или "expect"',
  },
} satisfies typeof en;

function describeMismatch(
  expected: DiagnosticArgs['wrong-type']['expected'],
  found: DiagnosticArgs['wrong-type']['found'],
) {
  const lead = expected === 'step' ? 'строка не распознана; нужен' : 'ожидается';
  const message = `${lead} ${parts.expected(expected)}`;
  return found === null ? message : `${message}; найдено: ${parts.found(found)}`;
}

function describeMissingCapability({ actor, lack: missingCapability, action }: DiagnosticArgs['actor-lacks']): string {
  switch (missingCapability) {
    case 'database':
      return `у ${actor} нет базы для ${action}; напишите в "actors" {${actor}: {database: ...}}`;
    case 'group':
      return `у ${actor} нет consumer group, поэтому выполнить ${action} нельзя; напишите в "actors" {${actor}: {group: ...}}`;
    case 'record':
      return `у ${actor} нет consumer group, а значит, нет и записи для «${action}»; напишите в "actors" {${actor}: {group: ...}} или уберите "${action}"`;
    case 'dead-letter':
      return `«${action}» отправляет запись в DLQ, но у группы ${actor} его нет; добавьте ей в "groups" ключ "dead-letter: ТОПИК"`;
    case 'transactional-id':
      return `у продюсера ${actor} нет transactional.id, поэтому выполнить ${action} нельзя; напишите в "actors" {${actor}: {producer: {transactional.id: ...}}}`;
    case 'subscribe':
      return `${actor} назначает партиции вручную и не входит в группу, поэтому выполнить ${action} нельзя; добавьте "subscribe: true" рядом с "group"`;
  }
}

function describeUnreachableFault({
  operation,
  fault,
  why,
  occurrence,
  who,
  most,
}: DiagnosticArgs['fault-never-fires']): string {
  const prefix = `сбой ${fault} никогда не сработает`;
  switch (why) {
    case 'once':
      return `${prefix}: операций ${operation} в этом шаге ${most}, а сбой задан для операции номер ${occurrence}; исправьте "occurrence"`;
    case 'unit':
      return `${prefix}: за одну единицу работы операций ${operation} не больше ${most}, а сбой задан для операции номер ${occurrence}; исправьте "occurrence" или запустите с "until: idle"`;
    case 'variant':
      return `${prefix}: программа процесса ${who} в этом варианте не отправляет ${operation}; выберите другую операцию`;
    case 'pause':
      return `${prefix}: этот запуск останавливается перед ${operation}; перенесите сбой в следующий шаг run`;
    case 'dead':
      return `${prefix}: ${who} на этом шаге не работает; поставьте перед ним "restart: ${who}"`;
  }
}

const commaBeforeLastItem = /, ([^,]*)$/;

function suggest(nearest: readonly string[], known: readonly string[]): string {
  return nearest.length > 0 ? suggestNearest(nearest) : listAvailable(known);
}

function suggestNearest(nearest: readonly string[]): string {
  return `; возможно, имелось в виду ${nearest.join(', ').replace(commaBeforeLastItem, ' или $1')}?`;
}

function listAvailable(known: readonly string[]): string {
  return known.length > 0 ? `; доступны: ${formatNames(known)}` : '; сначала добавьте определение в сценарий';
}

function formatNames(names: readonly string[]): string {
  const shownNames = names.slice(0, limits.shownNames).join(', ');
  return names.length > limits.shownNames ? `${shownNames}, ...` : shownNames;
}
