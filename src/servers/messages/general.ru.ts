import type { en } from './general.en.ts';
import { server } from './server.ru.ts';

export const ru = {
  noArchive:
    'предупреждение: для этой версии PGlite нет готового каталога данных, поэтому несколько секунд уйдёт на initdb; переустановите inbox-sim, а в клоне выполните "npm run build".',
  server,
} satisfies typeof en;
