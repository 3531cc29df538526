id: kafka-101
title: { en: Reliable messaging, ru: Надёжная доставка }
about: Two lessons on offsets.
chapters:
  - id: offsets
    title: Offsets
    lessons: [lessons/crash-and-repeat.yaml]
  - title: Duplicates
    lessons: [duplicate-900]
twins: [[crash-and-repeat, duplicate-900]]
homework:
  - title: Write the handler yourself
    text: You are done when every lesson passes.
    commands: [inbox-sim new --template go]
