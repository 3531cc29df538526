setup: [./schema.sql]
stubs:
  images: {}
processes:
  service:
    run: ${env.REPORTED_BUILD}/venv/bin/python -B main.py
    env:
      IMAGES_URL: ${stubs.images.url}
input:
  - http:
      post: /tasks
      json: { id: t1, image: harbor.jpg }
      idempotent: true
  - http:
      post: /tasks
      json: { id: t2, image: market.jpg }
      idempotent: true
