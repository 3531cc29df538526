CREATE TABLE payrolls (id text PRIMARY KEY, size int NOT NULL);
CREATE TABLE outbox (
  id bigserial PRIMARY KEY,
  payroll text NOT NULL REFERENCES payrolls,
  payload jsonb NOT NULL,
  due_at timestamptz NOT NULL DEFAULT now(),
  sent_at timestamptz
);
