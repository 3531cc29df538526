package main

import (
	"context"
	"time"
)

// Event is a ticket status change.
type Event struct {
	EventID    string    `json:"event_id"`
	TicketID   string    `json:"ticket_id"`
	FromStatus string    `json:"from_status"`
	ToStatus   string    `json:"to_status"`
	ChangedAt  time.Time `json:"changed_at"`
}

// Outcome tells the consumer whether it may commit the record's offset.
type Outcome string

const (
	OutcomeApplied        Outcome = "applied"
	OutcomeAlreadyApplied Outcome = "already-applied"
	OutcomeUnknown        Outcome = "unknown"
)

// Repository runs one transaction at a time.
type Repository interface {
	Begin(ctx context.Context) error
	// TryInbox inserts the event's inbox row. It returns false, nil for a duplicate.
	TryInbox(ctx context.Context, eventID string) (bool, error)
	SaveHistory(ctx context.Context, event Event) error
	Commit() error
	Rollback() error
}

// ProcessHistoryOnce writes the inbox and history rows in one transaction.
// If a call fails, it returns OutcomeUnknown and that call's error, unwrapped.
func ProcessHistoryOnce(ctx context.Context, repo Repository, event Event) (Outcome, error) {
	if err := repo.Begin(ctx); err != nil {
		return OutcomeUnknown, err
	}
	committed := false
	defer func() {
		if !committed {
			_ = repo.Rollback() // Its error must not replace the outcome.
		}
	}()

	inserted, err := repo.TryInbox(ctx, event.EventID)
	if err != nil {
		return OutcomeUnknown, err
	}
	if !inserted {
		return OutcomeAlreadyApplied, nil
	}
	if err := repo.SaveHistory(ctx, event); err != nil {
		return OutcomeUnknown, err
	}
	// After a failed Commit the rows may still be stored. The inbox deduplicates the redelivery.
	if err := repo.Commit(); err != nil {
		return OutcomeUnknown, err
	}
	committed = true
	return OutcomeApplied, nil
}
