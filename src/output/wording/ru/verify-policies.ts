import type { policies as en } from '../en/verify-policies.js';

export const policies: typeof en = {
  observed(warning) {
    switch (warning.name) {
      case 'head-of-line':
        return `Остальная работа ждала медленную операцию ${Math.round(warning.milliseconds / 1000)} с. Ничего не потеряно.`;
      case 'stops-on-fetch-error':
        return `Процесс ${warning.process} завершился, вместо того чтобы повторить fetch.`;
      case 'stops-after-retention':
        return `Процесс ${warning.process} падает при каждом запуске, и оставшиеся записи не обрабатываются.`;
    }
  },
  fixes: {
    'head-of-line': 'Поставьте таймаут на операцию или обрабатывайте разные ключи независимо.',
    'stops-on-fetch-error': 'Повторяйте fetch с паузой: брокер возвращает такие ошибки при обычной смене лидера.',
    'stops-after-retention':
      'Обработайте OFFSET_OUT_OF_RANGE: отправьте алерт и продолжите с самого раннего offset (auto.offset.reset=earliest).',
  },
};
