id: case-e07-optimistic-ui
title:
  en: Optimistic UI
  ru: Оптимистичный UI
teaches:
  en: A screen that shows a change before the server has answered must know which answer belongs to which change. A late answer, a refetch or a roll-back to an old snapshot shows a state that the user has left.
  ru: Экран, который показывает изменение до ответа сервера, должен знать, какой ответ относится к какому изменению. Поздний ответ, перечитывание или откат к старому снимку показывают состояние, из которого пользователь уже ушёл.

databases:
  server:
    schema: CREATE TABLE settings (name text PRIMARY KEY, is_on boolean NOT NULL)
    rows: { settings: [[dark, f]] }
  phone:
    schema: CREATE TABLE screen (name text PRIMARY KEY, is_on boolean NOT NULL, should_be boolean NOT NULL, snapshot boolean)
    rows: { screen: [[dark, f, f, ~]] }
actors:
  U: { sessions: { one: server, two: server, get: server, ui: phone } }
invariants:
  - name: screen-is-right
    sql: SELECT name, is_on, should_be FROM screen WHERE is_on <> should_be
    database: phone
    message:
      { en: The screen shows another state than it should., ru: "Экран показывает не то состояние, которое должен." }

steps:
  - U.ui: UPDATE screen SET snapshot = is_on, is_on = true, should_be = true
    say:
      en: The user switches on. The screen keeps what it showed before, and shows the change at once.
      ru: Пользователь включает. Экран запоминает прежнее состояние и сразу показывает новое.

branches:
  late-answers:
    title: { en: the answers come late, ru: ответы приходят поздно }
    steps:
      - U.one: UPDATE settings SET is_on = true WHERE name = 'dark' RETURNING is_on
        as: first
        fault: { late-reply: answer-one }
      - U.ui: UPDATE screen SET is_on = false, should_be = false
        say:
          en: The user switches off again before the first answer has come.
          ru: Пользователь выключает снова, пока первый ответ ещё не пришёл.
      - U.two: UPDATE settings SET is_on = false WHERE name = 'dark' RETURNING is_on
        as: second
        fault: { late-reply: answer-two }
      - say: { en: The first answer comes., ru: Приходит первый ответ. }
        label: answer-one
      - U.ui: UPDATE screen SET is_on = ${first.is_on}::boolean
      - check: { tables: { phone.screen: [[dark, t, f, f]] }, violates: [screen-is-right] }
        say:
          en: The server is off, the user has chosen off, and the screen shows on.
          ru: На сервере выключено, пользователь выбрал «выключено», а экран показывает «включено».
      - say: { en: The second answer comes., ru: Приходит второй ответ. }
        label: answer-two
      - U.ui: UPDATE screen SET is_on = ${second.is_on}::boolean
    end:
      tables: { server.settings: [[dark, f]], phone.screen: [[dark, f, f, f]] }
      violates: []
  refetch:
    title: { en: the screen refetches in between, ru: между ними экран перечитывает состояние }
    steps:
      - U.one: UPDATE settings SET is_on = true WHERE name = 'dark' RETURNING is_on
        as: first
      - U.get: SELECT is_on FROM settings WHERE name = 'dark'
        as: refetched
        fault: { late-reply: answer-get }
      - U.ui: UPDATE screen SET is_on = false, should_be = false
      - U.two: UPDATE settings SET is_on = false WHERE name = 'dark' RETURNING is_on
        as: second
        fault: { late-reply: answer-two }
      - say: { en: The answer to the refetch comes., ru: Приходит ответ на перечитывание. }
        label: answer-get
      - U.ui: UPDATE screen SET is_on = ${refetched.is_on}::boolean
      - check: { tables: { phone.screen: [[dark, t, f, f]] }, violates: [screen-is-right] }
        say:
          en: It is a true answer to a question that was asked before the user changed his mind.
          ru: Это верный ответ на вопрос, заданный до того, как пользователь передумал.
      - say: { en: The second answer comes., ru: Приходит второй ответ. }
        label: answer-two
      - U.ui: UPDATE screen SET is_on = ${second.is_on}::boolean
    end:
      tables: { server.settings: [[dark, f]], phone.screen: [[dark, f, f, f]] }
      violates: []
  old-snapshot:
    title: { en: a roll-back to the first snapshot, ru: откат к первому снимку }
    steps:
      - U.one: UPDATE settings SET is_on = true WHERE name = 'dark' RETURNING is_on
        as: first
        fault: { late-reply: answer-one }
      - U.ui: UPDATE screen SET is_on = false
      - U.two: UPDATE settings SET is_on = false WHERE name = 'dark'
        fault: { error: 57014 }
        say:
          en: The second change is refused, so "on" is what holds.
          ru: Второе изменение отклонено, значит, действует «включено».
      - say: { en: The first answer comes., ru: Приходит первый ответ. }
        label: answer-one
      - U.ui: UPDATE screen SET is_on = ${first.is_on}::boolean
      - U.ui: UPDATE screen SET is_on = snapshot
        say:
          en: For the refused change the screen goes back to its only snapshot, taken before both.
          ru: Из-за отказа экран возвращается к единственному снимку, сделанному до обоих изменений.
    end:
      tables: { server.settings: [[dark, t]], phone.screen: [[dark, f, t, f]] }
      violates: [screen-is-right]
  asks-when-all-is-settled:
    title: { en: the screen asks when all is settled, ru: "экран спрашивает, когда всё решено" }
    steps:
      - U.one: UPDATE settings SET is_on = true WHERE name = 'dark' RETURNING is_on
        as: first
        fault: { late-reply: answer-one }
      - U.ui: UPDATE screen SET is_on = false
      - U.two: UPDATE settings SET is_on = false WHERE name = 'dark'
        fault: { error: 57014 }
      - say:
          en: The first answer comes. A change that is older than the last one moves the screen no more.
          ru: Приходит первый ответ. Изменение старше последнего экран уже не двигает.
        label: answer-one
      - U.get: SELECT is_on FROM settings WHERE name = 'dark'
        as: settled
        expect: { rows: [[t]] }
      - U.ui: UPDATE screen SET is_on = ${settled.is_on}::boolean
    end:
      tables: { server.settings: [[dark, t]], phone.screen: [[dark, t, t, f]] }
      violates: []
