"""Tests of the journal stores."""
