setup: [./schema.sql]
topics:
  enrolment-commands: { partitions: 1 }
processes:
  registrar: node main.mjs
input:
  - send:
      { topic: enrolment-commands, key: CHEM-1, value: { commandId: c1, action: enrol, course: CHEM-1, pupil: maya } }
  - send:
      { topic: enrolment-commands, key: CHEM-1, value: { commandId: c2, action: enrol, course: CHEM-1, pupil: liam } }
  - send:
      {
        topic: enrolment-commands,
        key: CHEM-1,
        value: { commandId: c3, action: withdraw, course: CHEM-1, pupil: maya },
      }
