setup: [./schema.sql]
stubs:
  builder: {}
env: { FIXED: "1" }
processes:
  service:
    run: node main.mjs
    env:
      BUILDER_URL: ${stubs.builder.url}
input:
  - http:
      post: /images
      json: { id: i1, distro: fedora }
      idempotent: true
  - http:
      post: /images
      json: { id: i2, distro: centos }
      idempotent: true
