setup: [./schema.sql]
topics:
  otpusk: { partitions: 1 }
processes:
  apteka: node main.mjs
input:
  - send:
      {
        topic: otpusk,
        key: Р-31,
        value: { идСообщения: с-1, рецепт: Р-31, препарат: трамадол, упаковок: 1, провизор: Кузнецова },
      }
  - send:
      {
        topic: otpusk,
        key: Р-32,
        value: { идСообщения: с-2, рецепт: Р-32, препарат: трамадол, упаковок: 2, провизор: Волков },
      }
