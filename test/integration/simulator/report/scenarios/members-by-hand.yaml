id: members-by-hand
title: { en: Members of a group by hand, ru: Участники группы вручную }
teaches:
  en: Who has which partition while members come, die and are missed.
  ru: У кого какая партиция, пока участники приходят, умирают и пропадают.
topics: { t: { partitions: 3 } }
events:
  e1: { topic: t, partition: 0, value: { event_id: e1 } }
  e2: { topic: t, partition: 1, value: { event_id: e2 } }
  e3: { topic: t, partition: 2, value: { event_id: e3 } }
groups: { g: { topic: t, reset: earliest } }
actors:
  A: { group: g, subscribe: true }
  B: { group: g, subscribe: true }
invariants: [contiguous-checkpoint]
steps:
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - publisher: { produce: e3 }
  - A: join
  - B: join
  - advance: 10s
  - A: fetch
  - B: fetch
  - check: { assignment: { g: { A: [0, 1], B: [2] } } }
  - A: { seek: { partition: 0, offset: 0 } }
  - A: { fetch: 1 }
    concludes: applied
  - A: { commit-offset: { partition: 0, offset: 1 } }
  - crash: A
    say: { en: Nobody is told., ru: Никто об этом не узнаёт. }
  - advance: 30s
    expect: { assignment: { g: { A: [0, 1], B: [2] } } }
  - advance: 30s
  - B: fetch
  - check:
      {
        assignment: { g: { B: [0, 1, 2] } },
        offsets: { g: { t: { 0: 1, 1: "-", 2: "-" } } },
        lag: { g: { t: { 0: 0 } } },
      }
  - restart: A
  - A: join
  - advance: 6m
  - A: fetch
  - B: fetch
  - delete-records: { topic: t, partition: 1, before: end }
  - add-partitions: { topic: t, partitions: 4 }
  - B: leave
  - advance: 1d
  - A: fetch
  - advance: 3s
  - B: join
end:
  log: { t: { 0: [e1], 1: [], 2: [e3], 3: [] } }
  violates: []
