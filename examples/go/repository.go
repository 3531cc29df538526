package main

import (
	"context"
	"database/sql"
	"errors"
)

type sqlRepository struct {
	db *sql.DB
	tx *sql.Tx
}

func (r *sqlRepository) Begin(ctx context.Context) (err error) {
	r.tx, err = r.db.BeginTx(ctx, nil)
	return err
}

func (r *sqlRepository) TryInbox(ctx context.Context, eventID string) (bool, error) {
	const query = `INSERT INTO inbox(event_id) VALUES ($1)
		ON CONFLICT (event_id) DO NOTHING RETURNING event_id`
	var inserted string
	err := r.tx.QueryRowContext(ctx, query, eventID).Scan(&inserted)
	if errors.Is(err, sql.ErrNoRows) {
		return false, nil
	}
	return err == nil, err
}

func (r *sqlRepository) SaveHistory(ctx context.Context, e Event) error {
	const query = `INSERT INTO history_events(event_id, ticket_id, from_status, to_status, changed_at)
		VALUES ($1, $2, $3, $4, $5)`
	_, err := r.tx.ExecContext(ctx, query, e.EventID, e.TicketID, e.FromStatus, e.ToStatus, e.ChangedAt)
	return err
}

func (r *sqlRepository) Commit() error { return r.tx.Commit() }

func (r *sqlRepository) Rollback() error { return r.tx.Rollback() }
