const en = {
  loading: 'Loading PostgreSQL…',
  starting: 'Starting PostgreSQL…',
  ready: 'PostgreSQL runs in this tab',
  busy: 'This is taking longer than usual…',
  stop: 'Stop',
  startAgain: 'Start again',
  bug: (detail: string) => `This is a bug in inbox-sim, not in your scenario: ${detail}`,
  reasons: {
    cancelled: 'The run was canceled.',
    stopped: 'You stopped the simulator.',
    download:
      'A part of the simulator could not be downloaded. Check your connection and try again, or reload the page.',
    memory: 'The browser has too little memory for PostgreSQL. Close other tabs and try again.',
    'memory-limit': 'PostgreSQL was stopped: the SQL needed more than 512 MiB of memory. Try it with less data.',
    'time-limit': 'PostgreSQL was stopped: the SQL ran too long.',
    unsupported:
      'The simulator cannot run here: the browser or the frame around this page blocks it. Open the page in a separate tab in an up-to-date browser.',
    file: 'The simulator cannot run in a page opened from a file. Use “inbox-sim open”, or put the folder on a web server.',
    stuck:
      'The simulator did not respond for a minute, so it was stopped. The scenario may be too large for this device.',
    crashed: 'The simulator crashed. If that happens again with a lesson, reload the page.',
  },
};

const ru: typeof en = {
  loading: 'Загружаем PostgreSQL…',
  starting: 'Запускаем PostgreSQL…',
  ready: 'PostgreSQL работает в этой вкладке',
  busy: 'Выполняется дольше обычного…',
  stop: 'Остановить',
  startAgain: 'Запустить снова',
  bug: (detail) => `Это ошибка в inbox-sim, а не в вашем сценарии: ${detail}`,
  reasons: {
    cancelled: 'Прогон отменён.',
    stopped: 'Вы остановили симулятор.',
    download: 'Не удалось скачать часть симулятора. Проверьте соединение и попробуйте снова или обновите страницу.',
    memory: 'Браузеру не хватает памяти для PostgreSQL. Закройте другие вкладки и попробуйте снова.',
    'memory-limit': 'PostgreSQL остановлен: запросам понадобилось больше 512 МиБ памяти. Уменьшите объём данных.',
    'time-limit': 'PostgreSQL остановлен: SQL выполнялся слишком долго.',
    unsupported:
      'Здесь симулятор не запустится: его блокирует браузер или фрейм, в который встроена страница. Откройте её в отдельной вкладке современного браузера.',
    file: 'Симулятор не работает на странице, открытой из файла. Запустите «inbox-sim open» или выложите папку на веб-сервер.',
    stuck:
      'Симулятор не отвечал целую минуту и был остановлен. Возможно, сценарий слишком большой для этого устройства.',
    crashed: 'Симулятор упал. Если это повторится на готовом уроке, обновите страницу.',
  },
};

export const engineLabels = { en, ru };
