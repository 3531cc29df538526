import type { SafetyWording } from '../en/verify-safety.js';

export const safety: SafetyWording = {
  dangers: {
    heading: 'Сервис может добраться до ваших настоящих данных:',
    envFile: (path) => `в ${path} могут быть адреса настоящих серверов`,
    tooLarge: (path) => `в ${path} слишком много папок, чтобы поискать файлы .env во всех`,
    listener: (port, server) => `какая-то программа слушает порт ${port}, стандартный для ${server}`,
    why: 'verify передаёт сервису свои адреса в DATABASE_URL, PG* и KAFKA_BROKERS. Если сервис предпочтёт другие, он будет писать туда, и его убьют посреди работы.',
    orIsolate: 'С --isolate сервису доступны только серверы verify, и этот вопрос не нужен.',
    question: 'Запустить, считая, что адреса он берёт только у verify? (да/нет)',
    needsYes: 'ничего не запущено; если сервис берёт адреса только от verify, добавьте --yes',
    declined: 'ничего не запущено',
  },
  isolation: {
    fixedPort: 'У сервиса фиксированный порт, поэтому расписания идут по одному. С --isolate они пойдут параллельно.',
    notLinux:
      'ничего не запущено: изоляция работает только в Linux; запустите verify там или уберите --isolate и "isolate: true"',
    noProgram: (program) =>
      `ничего не запущено: для изоляции нужна программа ${program}; установите util-linux 2.36 или новее`,
    refused: (detail) =>
      [
        `ничего не запущено: система не даёт изолировать сервис (${detail})`,
        'Нужны user namespaces и util-linux 2.36 или новее. Docker по умолчанию их запрещает, как и AppArmor в Ubuntu 24.04',
        '(kernel.apparmor_restrict_unprivileged_userns). Разрешите их или уберите --isolate и "isolate: true".',
      ].join('\n'),
  },
};
