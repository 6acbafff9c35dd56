"""The production checklist, which `tenure check` and `/check` verify."""
