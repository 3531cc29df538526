// What a site's page shows when the loader falls back to the plain player.

import './without-playground.css';
import { useLayoutEffect } from 'preact/hooks';
import type { Language, LocalText } from '../../common/model/text.ts';
import type { PageChallenge } from '../../simulator/json-trace/page-challenge.ts';
import type { PageData } from '../../simulator/json-trace/page-data.ts';
import { CourseLink } from '../course/course-link.tsx';
import { rememberLanguage } from '../course/language.ts';
import { LanguageChoice } from '../player/header.tsx';
import { useAddress } from '../player/use-address.ts';
import { resolveLanguage } from '../player/use-playback.ts';
import { GoalText } from '../playground/challenge/goal.tsx';

const reasons = {
  file: {
    en: 'To inject your own faults, use “inbox-sim open” or put this folder on a web server.',
    ru: 'Чтобы устраивать свои сбои, запустите «inbox-sim open» или выложите эту папку на веб-сервер.',
  },
  unsupported: { en: 'This host blocks the playground.', ru: 'Этот хостинг блокирует плейграунд.' },
  download: {
    en: 'The playground did not load. Check your connection, then reload the page.',
    ru: 'Плейграунд не загрузился. Проверьте соединение и обновите страницу.',
  },
} satisfies Record<string, LocalText>;

const challengeReasons: typeof reasons = {
  ...reasons,
  file: {
    en: 'To solve this challenge, you need a web server: run “inbox-sim open”, or put this folder on one.',
    ru: 'Чтобы решить задачу, нужен веб-сервер: запустите «inbox-sim open» или выложите эту папку на сервер.',
  },
};

const partKinds = { code: { en: 'Code', ru: 'Код' }, schema: { en: 'Tables', ru: 'Таблицы' } };

function findReason(): keyof typeof reasons {
  if (origin.startsWith('http')) return 'download';
  return location.protocol === 'file:' ? 'file' : 'unsupported';
}

export function NoPlaygroundNote({ lang }: { lang: Language }) {
  const reason = findReason();
  // The embedding site chose the iframe's sandbox, so the user cannot do anything about it.
  if (reason === 'unsupported' && parent !== window) return null;
  return <footer class="no-playground">{reasons[reason][lang]}</footer>;
}

/** Shows the goal and the code of a challenge that the page cannot run. */
export function ReadOnlyChallenge({ data, challenge }: { data: PageData; challenge: PageChallenge }) {
  const [address, update] = useAddress();
  const lang = resolveLanguage(address, data);
  const title = data.traces[0]?.picture?.title[lang] ?? '';
  useLayoutEffect(() => {
    document.documentElement.lang = lang;
    document.title = title;
  }, [lang]);
  const setLanguage = (chosen: Language) => {
    rememberLanguage(chosen);
    update({ lang: chosen });
  };
  return (
    <div class="task">
      <header class="header">
        <div class="header-title">
          {data.course && <CourseLink course={data.course} lang={lang} />}
          <h1>{title}</h1>
        </div>
        <LanguageChoice lang={lang} onChoose={setLanguage} />
      </header>
      <main>
        <p class="task-notice" role="alert">
          {challengeReasons[findReason()][lang]}
        </p>
        <div class="task-goal">
          <GoalText challenge={challenge} lang={lang} />
        </div>
        {challenge.parts.map(({ id, kind, of, start }) => (
          <div key={id}>
            <h2>{`${partKinds[kind][lang]}: ${of}`}</h2>
            <pre>{start}</pre>
          </div>
        ))}
      </main>
    </div>
  );
}
