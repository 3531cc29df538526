import type { en } from './general.en.ts';

export const ru = {
  fileErrors: {
    ENOENT: 'нет такого файла или папки',
    EACCES: 'нет прав доступа',
    EPERM: 'нет прав доступа',
    EROFS: 'файловая система доступна только для чтения',
    ENOSPC: 'на устройстве не осталось места',
    EDQUOT: 'превышена дисковая квота',
    EISDIR: 'это папка',
    ENOTDIR: 'часть пути — не папка',
    ENAMETOOLONG: 'слишком длинное имя',
    EADDRINUSE: 'он занят',
  },
  cannotRead: (name, reason) => `не удалось прочитать ${name}: ${reason}`,
  cannotWrite: (name, reason) => `не удалось записать ${name}: ${reason}`,
} satisfies typeof en;
