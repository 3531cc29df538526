import type { policies as en } from './policies.en.ts';

const toSeconds = (milliseconds: number) => Math.round(milliseconds / 1000);

export const policies: typeof en = {
  observed(warning) {
    switch (warning.name) {
      case 'head-of-line':
        return `Пока операция висела (${toSeconds(warning.milliseconds)} с), сессия в базе ждала блокировку, и другие сообщения не уходили. Ничего не потеряно.`;
      case 'long-session':
        return `В проде убитый участник группы ${warning.group} держал бы партиции до ${toSeconds(warning.milliseconds)} с. verify это ожидание пропустил.`;
      case 'skips-records':
        return `${policies.jump(warning.jump)} Итоговое состояние верное, но работа, которую verify не видит, потеряна.`;
      case 'gives-up':
        if (warning.isPending) return 'После таймаута восстановления и перезапуска статус всё ещё промежуточный.';
        return 'Сервис не повторил вызов. Других отличий нет.';
      case 'drops-refused':
        return 'Сервис перестал повторять запрос, а в его таблицах и топиках ошибка никак не отражена.';
      case 'ignores-refusal':
        return 'Таблицы и события такие же, как после успешного вызова.';
      case 'not-idempotent':
        return 'У запроса есть собственный id, поэтому отправитель может его повторить, как это делают вебхуки.';
      case 'affects-others':
        return 'Они могут зависеть от плохого входа, поэтому это предупреждение.';
      case 'overwritten':
        if (warning.isRestored)
          return 'Копия вернула значение или строку, которые более поздний вход изменил или удалил.';
        return 'Состояние отличается от эталонного, но дублей verify не видит.';
      case 'stops-on-fetch-error':
        if (warning.process === null) return 'Консьюмер остановился, вместо того чтобы повторить fetch.';
        return `Процесс ${warning.process} завершился, вместо того чтобы повторить fetch.`;
      case 'stops-after-retention':
        if (warning.process === null) return 'Консьюмер остановился, и оставшиеся записи не обрабатываются.';
        return `Процесс ${warning.process} падает при каждом запуске, и оставшиеся записи не обрабатываются.`;
    }
  },
  jump({ group, topic, partition, offset, resumedAt, committed }) {
    const position =
      committed === null
        ? 'не имела закоммиченного offset, который ещё есть в логе, и'
        : `закоммитила offset ${committed}, но`;
    return `Группа ${group} ${position} продолжила читать ${topic} (партиция ${partition}) с offset ${resumedAt}. Запись с offset ${offset} она так и не обработала.`;
  },
  fixes: {
    'head-of-line':
      'Если воркеры берут работу из одной таблицы, выбирайте строки через FOR UPDATE SKIP LOCKED и поставьте таймаут на отправку.',
    'long-session':
      'Уменьшите session.timeout.ms, а долгую обработку покройте через max.poll.interval.ms или heartbeat. Или задайте постоянный group.instance.id.',
    'skips-records':
      'Продолжайте с закоммиченного offset: не делайте seek в конец при запуске, а для группы без offset задайте auto.offset.reset=earliest.',
    'gives-up':
      'Если вызов важен, повторяйте его после 429 или таймаута с тем же ключом идемпотентности. Если статус уточняет вебхук или фоновая задача, убедитесь, что и в этом случае тоже.',
    'drops-refused':
      'Дожидайтесь результата каждой отправки. После ошибки, которую не исправить ретраем, отметьте работу как неудавшуюся или сохраните её в DLQ.',
    'ignores-refusal': 'Проверяйте статус каждого ответа. После 4xx, который не исправить ретраем, записывайте ошибку.',
    'not-idempotent':
      'Сохраняйте id с уникальным ключом в одной транзакции с работой и пропускайте повтор. Добавьте входу "idempotent: true", чтобы дубли считались ошибкой. Если отправитель никогда не повторяет запрос, добавьте "idempotent: false".',
    'affects-others': 'Отклоняйте плохой вход до того, как он изменит то, на что опираются другие входы.',
    overwritten:
      'Храните в строке версию или время входа и пропускайте более старые. Или запоминайте id всех обработанных входов, а для удалённой строки оставляйте отметку.',
    'stops-on-fetch-error': 'Повторяйте fetch с паузой: брокер возвращает такие ошибки при обычной смене лидера.',
    'stops-after-retention':
      'Обработайте OFFSET_OUT_OF_RANGE: отправьте алерт и продолжите с самого раннего offset (auto.offset.reset=earliest).',
  },
};
