// https://github.com/asheshgoplani/agent-deck/issues/824
// When a parent stays busy, a notice for it is put into its mailbox after the last attempt. The notice also stays in
// the queue, so it is put there again and again.
package main

import (
	"context"

	"example.com/reported/lib"
	"github.com/jackc/pgx/v5"
)

const maxAttempts = 3

type transition struct {
	ID     string
	Job    string
	Parent string
	Status string
}

func record(ctx context.Context, tx pgx.Tx, t transition) error {
	tag, err := tx.Exec(ctx, `INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING`, t.ID)
	if err != nil || tag.RowsAffected() == 0 {
		return err
	}
	_, err = tx.Exec(ctx, `INSERT INTO jobs VALUES ($1, $2)
		ON CONFLICT (id) DO UPDATE SET status = excluded.status`, t.Job, t.Status)
	if err != nil || t.Parent == "" {
		return err
	}
	_, err = tx.Exec(ctx, `INSERT INTO notice_queue (id, parent, notice) VALUES ($1, $2, $3)`,
		t.ID, t.Parent, t.Job+" is "+t.Status)
	return err
}

func attempt(ctx context.Context, tx pgx.Tx) error {
	var id, parent, notice string
	var attempts int
	var idle bool
	err := tx.QueryRow(ctx, `UPDATE notice_queue SET attempts = attempts + 1, due_at = now() + interval '200 ms'
		WHERE id = (SELECT id FROM notice_queue WHERE due_at <= now() ORDER BY due_at LIMIT 1 FOR UPDATE SKIP LOCKED)
		RETURNING id, parent, notice, attempts, EXISTS (SELECT FROM jobs WHERE jobs.id = parent AND status = 'idle')`,
	).Scan(&id, &parent, &notice, &attempts, &idle)
	if err != nil || (!idle && attempts < maxAttempts) {
		return err
	}
	deliver := `INSERT INTO mailboxes VALUES ($1, $2)`
	if idle {
		deliver = `INSERT INTO prompts VALUES ($1, $2)`
	}
	if _, err = tx.Exec(ctx, deliver, parent, notice); err != nil {
		return err
	}
	if idle || lib.Fixed {
		_, err = tx.Exec(ctx, `DELETE FROM notice_queue WHERE id = $1`, id)
	}
	return err
}

func main() {
	lib.Connect()
	go lib.Poll(func() error { return lib.Tx(attempt) })
	lib.Serve("POST /transitions", record)
}
