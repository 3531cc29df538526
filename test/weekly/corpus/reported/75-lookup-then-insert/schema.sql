CREATE TABLE items (
  source text NOT NULL,
  origin text NOT NULL,
  revision int NOT NULL,
  title text NOT NULL,
  supersedes int
);
CREATE UNIQUE INDEX ON items (source, origin, supersedes) WHERE supersedes IS NOT NULL;
