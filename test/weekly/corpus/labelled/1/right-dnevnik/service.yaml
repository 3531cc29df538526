setup: [./schema.sql]
topics:
  ocenki: { partitions: 1 }
  roditelyam: { partitions: 1 }
processes:
  dnevnik: node main.mjs
input:
  - send:
      {
        topic: ocenki,
        key: Иванов,
        value: { ученик: Иванов, урок: алгебра-14, балл: 3, редакция: 1, учитель: Смирнова },
      }
  - send:
      {
        topic: ocenki,
        key: Петрова,
        value: { ученик: Петрова, урок: алгебра-14, балл: 5, редакция: 1, учитель: Смирнова },
      }
  - send:
      {
        topic: ocenki,
        key: Иванов,
        value: { ученик: Иванов, урок: алгебра-14, балл: 4, редакция: 2, учитель: Смирнова },
      }
