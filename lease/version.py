"""The version of tenure. The build reads it from here."""

VERSION = "0.14.0"
