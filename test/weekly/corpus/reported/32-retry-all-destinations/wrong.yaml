setup: [./schema.sql]
stubs:
  analytics: {}
processes:
  service:
    run: ${env.REPORTED_BUILD}/bin/32-retry-all-destinations
    env:
      ANALYTICS_URL: ${stubs.analytics.url}
input:
  - http:
      post: /signups
      json: { user: anna, plan: team }
      idempotent: true
  - http:
      post: /signups
      json: { user: ben, plan: free }
      idempotent: true
