"""Turn the application's values into msgpack and back, for messages and for the journal.

Two invariants hold. A field arrives with the value that was sent, or `MessageError` says why it
cannot. And journals keep these bytes, so no packed form or shape ever changes its meaning.

Start at `messages.py`, then read `fields.py`, `schema.py` and `shapes.py`.

The design, by example
----------------------

    @message("pay")
    class Pay:
        cents: int
        tags: set[str]

1. `@message` registers the class under its *wire name*, "pay".
2. Each annotation is compiled once into a *kind* (`FieldKind`), whose functions check, pack and
   unpack a value. The kinds of all fields give the class's *schema*, whose code is generated.
3. `Pay(5, {"a"})` is *packed* as `[5, ["a"]]`. The caller passes that to msgpack.
4. The names and types that this list omits are in the class's *shape*. A shape is sent or stored
   apart from the values, so that they need not repeat it.
5. A reader that has the same shape unpacks by position. This is the hot path, which avoids calls.
6. Any other reader parses the shape into `WrittenType`s, and walks them beside its own kinds. It
   matches fields by name, and applies the rules of docs/methods.md. Stored data is read
   *strictly*: an unknown field is dropped only if it has its default or was declared as removed.
7. Either reader then builds the *record*: a dataclass, a named tuple or a pydantic model.

Throughout the package, `kind` is a local type and `written` is the writer's. `where` names the
field for an error, and `depth` counts towards `DEPTH_MAX`.

Forms
-----

Kinds and written types have a `form`, on which every walk over a type dispatches.

    Form                                      Packed as
    none, bool, int, float, str, bytes        itself
    datetime, date, timedelta, uuid, decimal  a msgpack extension
    ref (an actor ref)                        itself; the codec makes it an extension
    enum, literal                             its value; some enums by name
    list, tuple, set, frozenset               a list
    fixed (`tuple[A, B]`), class              a list with one item for each part or field
    map (a dict), keys (a `TypedDict`)        a map
    pairs (a dict with other keys)            a list of `[key, value]`
    union                                     its member, which its msgpack type identifies
    tagged (a union's members that are lists) `[tag, member]`
    any                                       itself, with a mark in each tuple
    adapted (a shape calls it "any")          pydantic's JSON, or the exact form of `adapted.py`

The files
---------

Declaring classes:

- `messages.py` has `@message`, and finds the class of a wire name.
- `registry.py` records each class's wire name and reply type.
- `definitions.py` handles a class that one process defines twice, as on a reload.
- `domain_errors.py` has `DomainError` and its serialized form.

Compiling a schema:

- `schema.py` selects the kind for each annotation, and caches the schemas.
- `annotations.py` first expands aliases, type variables and abstract collections.
- `signatures.py` reads annotations whose names are not defined yet.
- `class_fields.py` lists a record's fields and defaults, and `models.py` knows pydantic's.
- `codegen.py` generates the functions of a class's schema.
- `value_schemas.py` has the schema of a single value, such as a reply.

Kinds:

- `fields.py` defines `FieldKind`, and the kinds of plain values and nested classes.
- `scalars.py`, `containers.py`, `typed_dicts.py`, `unions.py` and `numpy_kinds.py` have the others.
- `zones.py` finds the regional zone of a datetime, and writes it as text.
- `numpy_scalars.py` replaces numpy's numbers with Python's.

Building a received record:

- `building.py` stores its fields, and runs its hook, such as `__post_init__`.
- `sent_values.py` undoes what that hook does to the values that were sent.
- `instances.py` reads and writes attributes without running the class's code.

Reading another version of a class:

- `shapes.py` is the entry point, with `describe` and `Shape.read`.
- `shape_format.py` writes and parses a shape, and `shape_notes.py` attaches the defaults to it.
- `shape_reader.py` converts values from the writer's types to the local ones.
- `shape_tables.py` numbers the shapes of a connection.
- `shape_coverage.py` decides whether local code can read every value of a shape.
- `shape_additions.py` names what a new shape allows and earlier code could not read.
- `reading_rules.py` describes what a type accepts, including what its shape omits.
- `source_text.py` returns the text of a user's function, by which a change is noticed.
- `calls.py` finds an argument that the local version of a method would lose.

Fields of a model that pydantic serializes:

- `adapted.py` has their kind, and explains their two stored forms.
- `plain_types.py` decides whether a type's JSON can be read without pydantic.
- `pydantic_json.py` reads the JSON of such a type, and `undescribed.py` that of any other.
- `json_differences.py` finds what such a reading has lost or changed.
- `bounded_deques.py` refuses a model whose deque would lose its `maxlen`.

JSON for commands and the HTTP API:

- `json_form.py` shows a packed value from its shape alone.
- `json_edits.py` packs that JSON again after an operator has edited it.
- `json_messages.py` builds a new message from JSON, and `model_input.py` validates a model in it.
- `json_numbers.py` keeps the digits of a JSON number for a `Decimal`.

Whole values:

- `payloads.py` converts a message to its wire name and packed fields, and back.
- `copies.py` copies a value as if it had been sent, and `freezing.py` copies one without a schema.
- `parts.py` walks the parts of one, or of two that are equal.
- `restorable.py` finds the parts of a state that would be restored differently.
- `value_paths.py` names the place of such a part for an error.
- `losses.py` finds what a restored copy lacks beyond its fields.
"""
