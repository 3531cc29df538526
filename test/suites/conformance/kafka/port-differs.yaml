# The schedules and the calls of admin.txt in which the simulated broker's port differs from Kafka, and why.
# "npm run test:kafka-replay" fails if one of them agrees, or if any other differs.
create a topic with three replicas: >-
  A cluster of one broker refuses it. The port accepts any number of replicas, so that a service can create its topics
  as it does in production.
