"""Stand-ins that do all of their actors' work, under the settings of the production page."""
