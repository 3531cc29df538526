import type { programFlag as en } from './program-flag.en.ts';

export const programFlag = {
  help: 'запустить ваш обработчик как консьюмер; процесс=команда заменяет один процесс (флаг можно повторять)',
  timeoutHelp: (start, answer) =>
    `сколько ждать ваш обработчик (по умолчанию ${start} на запуск и ${answer} на каждый ответ)`,
  envHelp: 'передать обработчику эту переменную окружения; в отчётах значение скрыто (флаг можно повторять)',
  noIsolateHelp: 'разрешить обработчику менять ваши файлы, открыть ему сеть и локальные серверы',
  envTakesName:
    "Нужно только имя, чтобы значение не попало в отчёт. Задайте переменную в шелле, а несекретное значение можно вписать в команду: 'LEVEL=debug ./history'.",
  envNotSet: 'Такая переменная не задана.',
  notIsolated: 'Изоляция недоступна: обработчик может менять ваши файлы и выходить в сеть.',
  blocked: (targets) =>
    `Изоляция не дала обработчику выйти за пределы теста: ${targets}. Чтобы разрешить это, добавьте --no-isolate.`,
  discarded: (files) => `Изменения, которые обработчик внёс в эти файлы, отброшены: ${files}`,
  cannotLaunch: (reason) => `не удалось запустить ваш обработчик: ${reason}`,
  noCommand: "Нужна команда в кавычках, например 'go run ./history'.",
  noConsumer: '--program нечего заменять: здесь ни один процесс не читает Kafka; попробуйте урок duplicate-900',
  noProcess: (name, consumers) =>
    `--program: процесса "${name}" нет; заменить можно ${consumers}. Чтобы задать переменную, напишите "env ${name}=..."`,
  notConsumer: (name, consumers) =>
    `--program: ${name} не читает Kafka, и записей для вашего обработчика у него нет; заменить можно ${consumers}`,
  duplicateCommand: (name) =>
    `в --program две команды для ${name ?? 'одного процесса'}; каждому процессу нужна одна: --program 'процесс=команда'`,
  whichProcess: (consumers) =>
    `у ${consumers} разные программы; укажите, какой процесс заменить: --program 'процесс=команда'`,
  variantReplaced: (process) =>
    `и --variant, и --program задают программу для ${process}; оставьте один флаг или запустите "inbox-sim compare"`,
  notInFile: 'Команда в сценарии не сохраняется: запускайте его с тем же --program.',
  oneVariant: 'с --program нужен один вариант: он сравнивается с вашим обработчиком',
  skippedScenarios: (count) => `Пропущено сценариев без подходящего консьюмера: ${count}`,
  waiting: (hasStarted, elapsed, limit) =>
    `Ждём ${hasStarted ? 'ответа' : 'запуска'} вашего обработчика: ${elapsed} из ${limit}`,
} satisfies typeof en;
