import { oldestVersion } from '../../../postgres/server/unavailable.js';
import type * as en from '../en/server.js';

export const server = {
  url: 'URL в --postgres',
  problems: {
    'bad-url': 'некорректный URL; ожидается postgres://user:password@host:5432/database',
    'no-host': 'хост не найден',
    refused: 'соединение отклонено; сервер запущен?',
    timeout: 'сервер не отвечает',
    unreachable: 'сервер недоступен по сети',
    password: 'ошибка аутентификации; проверьте пользователя и пароль в URL',
    'not-allowed': 'пользователю запрещено подключаться с этого хоста; проверьте pg_hba.conf',
    'no-database': 'такой базы данных нет',
    'tls-required': 'сервер требует TLS; добавьте к URL ?sslmode=require',
    'no-tls': 'URL требует TLS, а сервер его не поддерживает; уберите sslmode или напишите sslmode=disable',
    certificate: 'сертификат сервера не прошёл проверку; см. sslmode и sslrootcert',
    connections: 'свободных соединений нет; нужно по одному на сессию и ещё одно',
    starting: 'сервер запускается или останавливается',
    'too-old': `сервер слишком старый; нужен PostgreSQL ${oldestVersion} или новее`,
    'read-only': 'это реплика только для чтения; подключитесь к основному серверу',
    'no-right': 'у пользователя нет права создавать схемы в этой базе; выполните GRANT CREATE ON DATABASE',
    gone: 'соединение с сервером потеряно',
    other: 'этот сервер использовать нельзя',
  },
} satisfies typeof en.server;
