CREATE TABLE notifications (
  id text PRIMARY KEY,
  device text NOT NULL,
  subject text NOT NULL,
  status text NOT NULL DEFAULT 'pending',
  due_at timestamptz NOT NULL DEFAULT now() + interval '1 second'
);
