"""What the tables do on both databases. `insert(recipient, size)` commits one call."""

from node.storage.sql.tables import PAGE_BYTES, STEP_KEPT_S, Backlog, Exchange, StepRow

A, B = "/sharding/book/a", "/sharding/book/b"


def taking(calls, earlier, mark, **more):
    return Exchange(earlier, mark, [c.number for c in calls], [c.id for c in calls], **more)


async def check_exchange(tables, insert):
    assert await tables.backlog() is None
    assert await tables.exchange(Exchange("", "1")) == []
    assert await tables.backlog() == Backlog()
    for path in (A, A, B, A):
        insert(path, 1)
    a1, a2, b1, a3 = await tables.exchange(Exchange("", "1"))
    assert [call.recipient for call in (a1, a2, b1, a3)] == [A, A, B, A]
    assert (await tables.backlog())[::2] == (4, "book.add")
    assert await tables.samples() == [a1]

    # Another mark deletes nothing, and neither does the number of a row that has another id.
    assert await tables.exchange(taking([a1], "0", "2")) is None
    assert len(await tables.exchange(taking([a1._replace(id=b1.id)], "1", "2"))) == 4
    assert await tables.exchange(Exchange("", "1")) is None

    request = taking([a1], "2", "3", to_hold=[a2.number])
    for _ in range(2):
        assert await tables.exchange(request) == [b1, a3._replace(is_behind=True)]
    assert await tables.held_recipients() == [A]
    assert await tables.exchange(taking([b1], "3", "4", to_hold=[a3.number])) == []
    page = await tables.exchange(Exchange("3", "4", resumed=[B, A], share=1))
    assert page == [a2._replace(is_held=True)]

    # However large the new calls are, a page has the first held one.
    for _ in range(3):
        insert(B, PAGE_BYTES)
    page = await tables.exchange(Exchange("3", "4", resumed=[A], share=5))
    assert [call.recipient for call in page] == [A, B]

    others = [f"/sharding/book/{number}" for number in range(5)]
    for path in others * 2:
        insert(path, 1)
    await tables.exchange(Exchange("3", "4", to_hold=[*range(100)]))
    assert sorted(await tables.held_recipients()) == [*others, A, B]


async def check_expiry(tables, add_step, keys):
    await tables.exchange(Exchange("", "1"))
    for key, due in (("alive", 10), ("gone", 20), ("young", 1e12)):
        add_step(key, due)
    assert await tables.expire_steps(15, [], []) == [StepRow("alive", "order", b"7")]
    assert await tables.expire_steps(30, ["alive"], ["gone"]) == []
    assert await tables.expire_steps(29 + STEP_KEPT_S, [], []) == []
    assert keys() == ["alive", "gone", "young"]
    assert await tables.expire_steps(30 + STEP_KEPT_S, [], []) == [StepRow("alive", "order", b"7")]
    assert keys() == ["alive", "young"]
