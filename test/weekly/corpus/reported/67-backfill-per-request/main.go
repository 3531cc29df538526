// https://github.com/macro-inc/macro/pull/4095
// Connecting a mailbox upserts its link, but every request also adds a history row and a backfill job. Two requests for
// the same mailbox start two backfills.
package main

import (
	"context"

	"example.com/reported/lib"
	"github.com/jackc/pgx/v5"
)

type link struct {
	Mailbox string
	Owner   string
}

func connect(ctx context.Context, tx pgx.Tx, l link) error {
	tag, err := tx.Exec(ctx, `INSERT INTO links VALUES ($1, $2) ON CONFLICT DO NOTHING`, l.Mailbox, l.Owner)
	if err != nil || (lib.Fixed && tag.RowsAffected() == 0) {
		return err
	}
	if _, err := tx.Exec(ctx, `INSERT INTO link_history VALUES ($1, 'connected')`, l.Mailbox); err != nil {
		return err
	}
	_, err = tx.Exec(ctx, `INSERT INTO backfills (mailbox) VALUES ($1)`, l.Mailbox)
	return err
}

func backfill(ctx context.Context, tx pgx.Tx) error {
	var mailbox string
	err := tx.QueryRow(ctx, `UPDATE backfills SET status = 'done'
		WHERE id = (SELECT id FROM backfills WHERE status = 'new' ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED)
		RETURNING mailbox`).Scan(&mailbox)
	if err != nil {
		return err
	}
	_, err = tx.Exec(ctx, `INSERT INTO imports VALUES ($1)`, mailbox)
	return err
}

func main() {
	lib.Connect()
	go lib.Poll(func() error { return lib.Tx(backfill) })
	lib.Serve("POST /links", connect)
}
