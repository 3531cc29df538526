# Each folder must build its `tables`, as its tool does in an empty database. The order of the columns shows the order of the files.
# LOCK TABLE and a cursor need a transaction, and a new enum value needs a commit.

- tool: goose
  shows: the order, and which files run
  files:
    001_t.sql: "-- +goose Up\nCREATE TABLE t (a int, count_down int);\n"
    2_drop_count_down.sql: "-- +goose Up\nALTER TABLE t DROP count_down;\n-- +goose Down\nALTER TABLE t ADD count_down int;\n"
    10_rollback.sql: "-- a comment\n\n-- +goose up\nALTER TABLE t ADD c int; -- why\n"
    003_b.sql: "-- +goose Up\nALTER TABLE t ADD b int;\n-- +goose Down\n"
    seeds/004_x.sql: "-- +goose Up\nALTER TABLE t ADD x int;\n"
  tables: public.t(a,b,c)
- tool: goose
  shows: statement blocks and transactions
  files:
    1_t.sql: |
      -- +goose Up
      -- +goose StatementBegin
      CREATE FUNCTION f() RETURNS int AS $$
        SELECT 1;
      $$ LANGUAGE sql
      -- +goose StatementEnd
      CREATE TYPE e AS ENUM ('new'); CREATE TABLE t (a e);
      DECLARE c CURSOR FOR SELECT 1;
      CLOSE c;
      -- +goose Down
      DROP TABLE t;
    2_lock.sql: "-- +goose Up\nLOCK TABLE t;\n"
    3_each.sql: |
      -- +goose Up
      ALTER TYPE e ADD VALUE 'paid';
      INSERT INTO t VALUES ('paid');
      CREATE INDEX CONCURRENTLY ON t (a);
      -- +goose StatementBegin
      DECLARE c CURSOR FOR SELECT 1;
      CLOSE c; CREATE TABLE u (b int);
      -- +goose StatementEnd
      -- +goose NO TRANSACTION
  tables: public.t(a) public.u(b)

- tool: sql-migrate
  shows: the order, blocks and transactions
  files:
    1-t.sql: |
      DROP TABLE before_any_section;
      -- +migrate Down
      DROP TABLE t;
      -- +migrate Up
      -- +migrate StatementBegin
      CREATE TYPE e AS ENUM ('new')
      -- +migrate StatementEnd
      CREATE TABLE t (a e);
      LOCK TABLE t;
    a.sql: "-- +migrate Up\nALTER TABLE t ADD d int;\n"
    10-c.sql: "-- +migrate Up\nALTER TABLE t ADD c int;\n"
    2-b.sql: "-- +migrate Up notransaction\nALTER TYPE e ADD VALUE 'paid';\nALTER TABLE t ADD b e DEFAULT 'paid';\n"
  tables: public.t(a,b,c,d)

- tool: golang-migrate
  shows: the order, and which files run
  files:
    0001_t.up.sql: CREATE TYPE e AS ENUM ('new'); CREATE TABLE t (a e); LOCK TABLE t
    0001_t.down.sql: DROP TABLE t
    2_drill_down.up.sql: ALTER TYPE e ADD VALUE 'paid'
    010_c.up.sql: ALTER TABLE t ADD c int
    3_b.up.sql: ALTER TABLE t ADD b e DEFAULT 'paid'
    4_i.up.sql: CREATE INDEX CONCURRENTLY ON t (a);
    5_empty.up.sql: ""
    6_x.sql: ALTER TABLE t ADD x int
    old/7_y.up.sql: ALTER TABLE t ADD y int
  tables: public.t(a,b,c)
- tool: golang-migrate
  shows: that the search path lasts
  files:
    1_s.up.sql: CREATE SCHEMA app; SET search_path = app
    2_t.up.sql: CREATE TABLE t (a int)
  tables: app.t(a)

- tool: dbmate
  shows: the order of names, and transactions
  files:
    1_t.sql: "-- a comment\n-- migrate:up\nCREATE TABLE t (a int);\nLOCK TABLE t\n-- migrate:down\nDROP TABLE t\n"
    20_b.sql: "-- migrate:up\nALTER TABLE t ADD b int\n-- migrate:down\n"
    3_c.sql: |
      -- migrate:up transaction:false
      DECLARE c CURSOR FOR SELECT 1;
      CLOSE c;
      ALTER TABLE t ADD c int;
      -- migrate:down
    4_i.sql: "-- migrate:up transaction:false\nCREATE INDEX CONCURRENTLY ON t (a);\n-- migrate:down\n"
    seed.sql: ALTER TABLE t ADD x int
    old/5_y.sql: "-- migrate:up\nALTER TABLE t ADD y int;\n-- migrate:down\n"
  tables: public.t(a,b,c)

- tool: Flyway
  shows: the order of versions and repeatable migrations
  files:
    V1__t.sql: CREATE TABLE t (a int); LOCK TABLE t
    V1.2__b.SQL: ALTER TABLE ${flyway:defaultSchema}.t ADD b int
    x/V1_10__c.sql: ALTER TABLE t ADD c int
    V002.sql: ALTER TABLE t ADD d int
    R__10.sql: ALTER TABLE t ADD e int
    R__2_a.sql: ALTER TABLE t ADD f int
    R__2-a.sql: ALTER TABLE t ADD g int
    U1__t.sql: DROP TABLE t
    V3_y.sql: ALTER TABLE t ADD y int
  tables: public.t(a,b,c,d,e,f,g)
- tool: Flyway
  shows: a baseline
  files:
    B1__t.sql: CREATE TABLE t (a int)
    V1.0__t.sql: CREATE TABLE t (x int)
    V1.0.1__b.sql: ALTER TABLE t ADD b int
  tables: public.t(a,b)
- tool: Flyway
  shows: transactions, and that the search path is restored
  files:
    V1__t.sql: CREATE TYPE e AS ENUM ('new'); CREATE TABLE t (a e); CREATE SCHEMA app; SET search_path = app; CREATE TABLE u (a int)
    V2__b.sql: ALTER TYPE e ADD VALUE 'paid'; ALTER TABLE t ADD b e DEFAULT 'paid'; CREATE TABLE v (a int)
    V2__b.sql.conf: "# why\nexecuteInTransaction = false\n"
    V3__i.sql: CREATE INDEX CONCURRENTLY ON t (a); CREATE INDEX CONCURRENTLY ON t (b);
  tables: app.u(a) public.t(a,b) public.v(a)
- tool: Flyway
  shows: callbacks
  files:
    beforeValidate.sql: CREATE SCHEMA app; CREATE TABLE app.log (a int)
    afterValidate.sql: ALTER TABLE app.log ADD b int
    beforeMigrate__1.sql: ALTER TABLE app.log ADD c int
    beforeMigrate__2.sql: ALTER TABLE app.log ADD d int
    beforeEachMigrate.sql: CREATE TABLE each (a int)
    V1__t.sql: ALTER TABLE app.log ADD e int
    afterEachMigrate.sql: DROP TABLE each
    afterVersioned.sql: ALTER TABLE app.log ADD f int
    beforeRepeatables.sql: ALTER TABLE app.log ADD g int
    R__h.sql: ALTER TABLE app.log ADD h int
    afterMigrateApplied.sql: ALTER TABLE app.log ADD i int
    afterMigrate.sql: ALTER TABLE app.log ADD j int
    afterMigrateOperationFinish.sql: ALTER TABLE app.log ADD k int
    afterMigrateError.sql: DROP TABLE app.log
    beforeClean.sql: DROP TABLE app.log
  tables: app.log(a,b,c,d,e,f,g,h,i,j,k)
- tool: Flyway
  shows: callbacks without a repeatable migration
  files:
    V1__t.sql: CREATE TABLE t (a int)
    afterVersioned.sql: ALTER TABLE t ADD b int
    beforeRepeatables.sql: ALTER TABLE t ADD x int
  tables: public.t(a,b)

- tool: Liquibase
  shows: which changesets run
  files:
    log.sql: |

      -- liquibase formatted sql
      DROP TABLE before_any_changeset;
      --changeset me:1 context:prod labels:v1 runOnChange:true
      --comment: the table
      CREATE TABLE t (a int)
      --rollback DROP TABLE t
      --changeset me:2 dbms:h2
      ALTER TABLE t ADD x int;
      --changeset me:3 dbms:h2,postgresql
      ALTER TABLE t ADD b int;
      --ignoreLines:1
      ALTER TABLE t ADD x int;
      --ignoreLines:start
      ALTER TABLE t ADD y int;
      --ignoreLines:end
      /* liquibase rollback
      DROP TABLE t;
      */
      --changeset me:4 dbms:!postgresql
      ALTER TABLE t ADD x int;
      --changeset me:5 dbms:!h2
      ALTER TABLE t ADD c int;
      --changeset me:6 ignore:true
      ALTER TABLE t ADD x int;
  tables: public.t(a,b,c)
- tool: Liquibase
  shows: delimiters and transactions
  files:
    log.sql: |
      --liquibase formatted sql
      --changeset me:1
      CREATE TYPE e AS ENUM ('new');
      CREATE TABLE t (a e)
      GO
      LOCK TABLE t;
      --changeset me:2
      ALTER TYPE e ADD VALUE 'paid';
      --changeset me:3 endDelimiter:/
      ALTER TABLE t ADD b e DEFAULT 'paid'
      /
      ALTER TABLE t ADD c int DEFAULT 4 / 2
      /
      --changeset me:4 endDelimiter://
      CREATE FUNCTION f() RETURNS text AS 'SELECT ''a//b'';' LANGUAGE sql //
      ALTER TABLE t ADD d int //
      --changeset me:5 splitStatements:false
      DO $$ BEGIN
        ALTER TABLE t ADD e int;
      END $$
      --changeset me:6 runInTransaction:false
      ALTER TYPE e ADD VALUE 'sent';
      ALTER TABLE t ADD f e DEFAULT 'sent';
      --changeset me:7
      DECLARE c CURSOR FOR SELECT 1;
      CLOSE c;
  tables: public.t(a,b,c,d,e,f)
- tool: Liquibase
  shows: the order of includeAll
  files:
    root.yaml: "databaseChangeLog:\n  - includeAll: { path: changes/, relativeToChangelogFile: true }\n"
    changes/V1__t.sql: "--liquibase formatted sql\n--changeset me:1\nCREATE TABLE t (a int)"
    changes/V20__b.sql: "--liquibase formatted sql\n--changeset me:1\nALTER TABLE t ADD b int"
    changes/V3__c.sql: ALTER TABLE t ADD c int
  tables: public.t(a,b,c)

- tool: tern
  shows: sections and transactions
  files:
    001_t.sql: "CREATE TYPE e AS ENUM ('new'); CREATE TABLE t (a e); LOCK TABLE t\n---- create above / drop below ----\nDROP TABLE t"
    002_drill_down.sql: "---- tern: disable-tx ----\nALTER TYPE e ADD VALUE 'paid';\nALTER TABLE t ADD b e DEFAULT 'paid';"
    shared/x.sql: ALTER TABLE t ADD x int
  tables: public.t(a,b)

- tool: MyBatis Migrations
  shows: sections and the changelog table
  files:
    1_changelog.sql: |
      CREATE TABLE ${changelog} (ID numeric(20, 0), APPLIED_AT varchar(25), DESCRIPTION varchar(255));
      -- //@UNDO
      DROP TABLE ${changelog};
    2_t.sql: "-- // create t\nCREATE TABLE t (a int);\nLOCK TABLE t;\n-- //@UNDO\nDROP TABLE t;\n"
    10_b.sql: "ALTER TABLE t ADD b int;\n-- //@UNDO\n"
    bootstrap.sql: CREATE TABLE x (a int);
  tables: public.changelog(id,applied_at,description) public.t(a,b)

- tool: node-pg-migrate
  shows: sections
  files:
    1_t.sql: "DROP TABLE before_any_section;\n-- Up Migration\nCREATE TABLE t (a int);\nLOCK TABLE t\n-- Down Migration\nDROP TABLE t"
    2_drill_down.sql: "-- Down Migration\nALTER TABLE t DROP b;\n-- Up Migration\nALTER TABLE t ADD b int"
    10_c.sql: ALTER TABLE t ADD c int
  tables: public.t(a,b,c)

- tool: yoyo
  shows: dependencies, hooks and transactions
  files:
    1.t.sql: CREATE TYPE e AS ENUM ('new'); CREATE TABLE t (a e); LOCK TABLE t
    1.t.rollback.sql: DROP TABLE t
    2.c.sql: "-- a comment\n-- depends: 1.t 30.b\nALTER TABLE t ADD c int"
    30.b.sql: "-- transactional: false\nALTER TYPE e ADD VALUE 'paid';\nALTER TABLE t ADD b e DEFAULT 'paid';"
    4.d.sql: ALTER TABLE t ADD d int
    post-apply.sql: ALTER TABLE t ADD f int
    z.sql: ALTER TABLE t ADD e int
  tables: public.t(a,b,c,d,e,f)

- tool: Postgrator
  shows: the order, and which files run
  files:
    001.do.t.sql: CREATE TABLE t (a int); LOCK TABLE t;
    001.undo.t.sql: DROP TABLE t;
    2.do.sql: ALTER TABLE t ADD b int;
    010.do.revert.sql: ALTER TABLE t ADD c int;
    seed.sql: ALTER TABLE t ADD x int;
  tables: public.t(a,b,c)

- tool: Prisma
  shows: the order of names, and which files run
  files:
    migration_lock.toml: provider = "postgresql"
    0_init/migration.sql: CREATE TYPE e AS ENUM ('new'); CREATE TABLE t (a e);
    10_b/migration.sql: ALTER TYPE e ADD VALUE 'paid'; ALTER TABLE t ADD b e DEFAULT 'paid';
    10_b/rollback.sql: ALTER TABLE t ADD x int;
    2_rollback/migration.sql: ALTER TABLE t ADD c int;
  tables: public.t(a,b,c)

- tool: Drizzle
  shows: the journal and breakpoints
  files:
    meta/_journal.json: '{"entries": [{"idx": 0, "tag": "0000_t"}, {"idx": 1, "tag": "0001_c"}]}'
    meta/0000_snapshot.json: "{}"
    0000_t.sql: "CREATE TABLE t (a int)\n--> statement-breakpoint\nALTER TABLE t ADD b int;--> statement-breakpoint\nLOCK TABLE t;"
    0001_c.sql: ALTER TABLE t ADD c int;
  tables: public.t(a,b,c)
