// https://github.com/timescale/timescaledb/issues/3035
// A job has a retry limit, but the scheduler reads only its retry delay. A job that always fails is run forever.
package main

import (
	"context"
	"errors"
	"log"
	"strings"

	"example.com/reported/lib"
	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
)

type job struct {
	ID     string
	Total  int32
	Months int32
}

func submit(ctx context.Context, tx pgx.Tx, j job) error {
	_, err := tx.Exec(ctx, `INSERT INTO jobs VALUES ($1, $2, $3) ON CONFLICT DO NOTHING`, j.ID, j.Total, j.Months)
	return err
}

// isJobError tells a data exception in the job from trouble with the database, which does not use up a retry.
func isJobError(err error) bool {
	var cause *pgconn.PgError
	return errors.As(err, &cause) && strings.HasPrefix(cause.Code, "22")
}

func runNext(ctx context.Context, tx pgx.Tx) error {
	var id string
	var failures, maxRetries int
	err := tx.QueryRow(ctx, `SELECT id, failures, max_retries FROM jobs WHERE status = 'scheduled' AND due_at <= now()
		ORDER BY due_at LIMIT 1 FOR UPDATE SKIP LOCKED`).Scan(&id, &failures, &maxRetries)
	if err != nil {
		return err
	}
	err = pgx.BeginFunc(ctx, tx, func(savepoint pgx.Tx) error {
		_, err := savepoint.Exec(ctx, `INSERT INTO plans SELECT id, total / months FROM jobs WHERE id = $1`, id)
		return err
	})
	if err == nil {
		_, err = tx.Exec(ctx, `UPDATE jobs SET status = 'done' WHERE id = $1`, id)
		return err
	}
	if !isJobError(err) {
		return err
	}
	log.Print(err)
	status := "scheduled"
	if lib.Fixed && failures >= maxRetries {
		status = "failed"
	}
	_, err = tx.Exec(ctx,
		`UPDATE jobs SET status = $2, failures = failures + 1, due_at = now() + retry_delay WHERE id = $1`, id, status)
	return err
}

func main() {
	lib.Connect()
	go lib.Poll(func() error { return lib.Tx(runNext) })
	lib.Serve("POST /plans", submit)
}
