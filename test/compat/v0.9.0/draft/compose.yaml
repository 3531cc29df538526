services:
  db:
    image: postgres:16
  api:
    build: .
    command: node main.js
    env_file: app.env
