import type { en } from './service-file.en.ts';

export const ru = {
  invalidFile: (file, errors) => `файл сервиса ${file} не прошёл проверку (${errors}):`,
  isDraft: (file) => `${file} — ещё черновик; выполните и удалите каждый пункт из "todo":`,
  invalidCommand: (errors) => `сервис в командной строке описан неверно (${errors}):`,
  commandLine: 'командная строка',
  isScenario: (name) => `${name} — сценарий, а не сервис; запустите его так: "inbox-sim run ${name}"`,
  notFile: (name) => `${name} — не обычный файл; сервис описывают в файле YAML`,
  noInput:
    'сервису нужны входные данные; добавьте --send ТОПИК=ФАЙЛ, где в каждой строке файла одна запись JSON, или укажите файл сервиса: "inbox-sim verify service.yaml"',
  wrongSend: (found) => `для --send нужны топик и файл, например orders=events.jsonl; найдено: «${found}»`,
  wrongSchema: (found) => `для --schema нужны топик и файл, например orders=order.avsc; найдено: «${found}»`,
  invalidRecoveryTimeout: (found) =>
    `для --recovery-timeout нужна длительность от 1ms до 1h, например 30s; найдено: «${found}»`,
  flagBesideFile: (flag, key) => `${flag} работает только с командой; в файле сервиса для этого есть ключ "${key}"`,
} satisfies typeof en;
