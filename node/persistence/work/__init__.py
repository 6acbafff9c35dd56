"""Stored work: reminders, schedules, jobs and the outbox."""
