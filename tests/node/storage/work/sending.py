"""Send through a scripted worker's outbox, and refuse a message."""

from tests.node.persistence.workers import NoError, Note, do


def send(world, sender, recipient, notes):
    do(world, sender, lambda actor: [actor.outbox.send(recipient, Note(each)) for each in notes])


def refuse_x(_actor, note):
    if note.text.startswith("x"):
        raise NoError(note.text)
