CREATE TABLE jobs (
  image text,
  type text,
  distro text NOT NULL,
  done boolean NOT NULL DEFAULT false,
  due_at timestamptz NOT NULL DEFAULT now(),
  PRIMARY KEY (image, type)
);
