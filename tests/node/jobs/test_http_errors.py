"""The error of a real HTTP client reads the same in a replay, and no credential is stored."""

import socket
import subprocess
import sys
import traceback

import pytest

from node import Entity, JobEnded, Run, command, job, on
from node.jobs.forms import exceptions, http_values
from node.jobs.forms.placeholders import NotStoredError
from node.testkit import World
from tests.compat import release
from tests.node.jobs import http_calls as calls
from tests.node.jobs.http_calls import KEY, SECRETS, error_of
from tests.support.rolling_upgrade import old_source

pytestmark = [pytest.mark.dev_extra, pytest.mark.core]

__all__ = ["old_source"]

HEADERS = """
    {0}['retry-after']; {0}.get('RETRY-AFTER'); {0}.get('absent'); {0}['vary']; len({0}); list({0})
    'set-cookie' in {0}; {0}['x-ratelimit-remaining-tokens']; {0}['idempotency-key']
    {0}['www-authenticate']
"""
RESPONSE = HEADERS.format("r.headers") + (
    "r.status_code; r.text; r.content; r.json(); r.encoding; bool(r); r.history;"
    "r.is_redirect; r.links; list(r.iter_lines()); repr(r); dict(r.headers)['Vary'.{}()];"
)
HTTPX = RESPONSE.format("lower") + (
    "type(r); r.is_client_error; r.is_server_error; r.is_success; r.reason_phrase; r.read();"
    "r.http_version; r.headers.get_list('vary'); r.next_request; dict(r.headers.items())['vary'];"
)
SDK = HTTPX + "type(e); e.status_code; e.body; e.request_id; e.message; e.type; e.args;"
READS = {
    calls.with_httpx: HTTPX + "type(e); e.args; r.elapsed",
    calls.with_requests: RESPONSE.format("title")
    + "type(e); e.args; r.ok; r.reason; r.next; r.elapsed",
    calls.with_openai: SDK + "e.code; e.param",
    calls.with_anthropic: SDK,
    calls.with_stripe: HEADERS.format("e.headers")
    + """
    type(e); e.http_status; e.code; e.param; e.user_message; e.request_id; e.http_body; repr(e)
    e.json_body; e.error; e.error.decline_code; e.error['code']; e.error.charge; e.args[:6]
    e.error.payment_intent.status; type(e.error.payment_intent); e.error.to_dict()
    """,
    calls.with_aiohttp: HEADERS.format("e.headers")
    + "e.status; e.message; e.headers.getall('vary')",
    calls.with_urllib: HEADERS.format("e.headers") + "type(e); e.code; e.status; e.reason; e.url",
}
WITH_RESPONSE = [calls.with_httpx, calls.with_requests, calls.with_openai]


def each(clients):
    return pytest.mark.parametrize("call", clients, ids=lambda call: call.__name__)


def read(call, error):
    """Return what a handler reads, by expression."""
    names = {"e": error, "r": vars(error).get("response")}
    texts = (each.strip() for each in f"str(e);{READS[call]}".replace("\n", ";").split(";"))
    return {text: eval(text, names) for text in texts if text}


def copy_of(error):
    data = exceptions.encode(error)
    assert [each for each in SECRETS if each.encode() in data] == []
    return exceptions.rebuild(data, __name__).error


@pytest.fixture
def provider():
    with calls.serving() as made:
        yield made


@each(READS)
def test_a_copy_reads_like_the_original_and_so_does_its_own_copy(call, provider):
    error = error_of(call, provider.url)
    copy = copy_of(error)
    assert isinstance(copy, type(error))
    assert read(call, copy) == read(call, error)
    assert read(call, copy_of(copy)) == read(call, error)  # as when an outer step raises it
    assert str(error)[:99] in "".join(traceback.format_exception(copy))


class Order(Entity[None], name="http_errors.order"):
    call = url = None
    seen = ()

    @command
    def pay(self) -> None:
        self.collect.start("payment")

    @job
    async def collect(self, run: Run) -> str:
        try:
            await run.step("charge", lambda: Order.call(Order.url))
        except Exception as error:  # noqa: BLE001 - each library has its own
            self.seen.append(read(Order.call, error))
            await run.step("release", self.seen.append, "release")
            await run.sleep("a day", 86400)
            return "declined"
        return "paid"

    @on(JobEnded)
    def ended(self, ended: JobEnded) -> None:
        self.seen.append(ended.result)


@each([*WITH_RESPONSE, calls.with_stripe])
def test_a_declined_order_stays_declined(call, provider, monkeypatch):
    for name, value in {"call": call, "url": provider.url, "seen": []}.items():
        monkeypatch.setattr(Order, name, value)
    with World(seed=1, nodes="a", setup=[Order]) as world:
        world.run(world.until_all_up().system().entities(Order)["1"].pay())
        world.run_until(lambda: "release" in Order.seen)
        provider.status = 200
        world.skip(s=90_000)
        assert world.failures == []
    first = Order.seen[0]
    assert (Order.seen, provider.calls) == ([first, "release", first, "declined"], 1)


@each(WITH_RESPONSE)
@pytest.mark.parametrize("charset", ["iso-8859-15", "utf-16"])
def test_a_compressed_text_keeps_its_charset(call, charset, provider):
    provider.body = "5 € dû".encode(charset)
    provider.content_type = f"text/plain; charset={charset}"
    provider.is_compressed = True
    provider.headers.append(("X-Why", "dû"))
    error = error_of(call, provider.url)
    response = copy_of(error).response
    assert (response.text, response.headers["content-encoding"]) == ("5 € dû", "gzip")
    assert response.headers["x-why"] == error.response.headers["x-why"]
    with pytest.raises(ValueError, match=r"decode|Extra data"):
        response.json()


@each([*WITH_RESPONSE, calls.with_stripe])
def test_a_body_is_stored_up_to_its_limit(call, provider):
    room = http_values.BODY_BYTES_MAX - len(calls.BODY)
    provider.body = calls.BODY.replace(b"xx", b"x" * (room + 2), 1)
    error = error_of(call, provider.url)
    assert read(call, copy_of(error)) == read(call, error)


@pytest.mark.parametrize(
    ("call", "body"),
    [(call, b" " * (http_values.BODY_BYTES_MAX + 1)) for call in WITH_RESPONSE]
    # OpenAI removes the key from its error's request, so a copy cannot know it.
    + [(call, f"bad {KEY}".encode()) for call in (calls.with_httpx, calls.with_requests)],
    ids=lambda value: getattr(value, "__name__", None) or len(value),
)
def test_a_body_that_is_too_long_or_repeats_the_key_raises(call, body, provider):
    provider.body = body
    response = copy_of(copy_of(error_of(call, provider.url))).response
    assert (response.status_code, response.headers["retry-after"]) == (402, "7")
    for text in ("r.text", "r.content", "r.json()", "list(r.iter_lines())"):
        with pytest.raises(NotStoredError, match="16384 bytes"):
            eval(text, {"r": response})


@each([calls.with_openai, calls.with_stripe])
def test_a_huge_body_leaves_a_small_record(call, provider):
    provider.body = calls.BODY.replace(b"xx", b"x" * 10**6, 1)
    error = error_of(call, provider.url)
    copy = copy_of(error)
    assert (copy.code, len(exceptions.encode(error)) < 10_000) == ("declined", True)
    with pytest.raises(NotStoredError):
        isinstance(copy.body if call is calls.with_openai else copy.json_body, dict)


def test_an_open_stream_is_not_read(provider):
    import httpx

    with calls.session() as session, session.get(provider.url, stream=True) as response:
        copy = copy_of(error_of(lambda _: response.raise_for_status(), ""))
        assert response.raw.read() == calls.BODY
    with pytest.raises(NotStoredError):
        _ = copy.response.text
    with httpx.stream("GET", provider.url, trust_env=False, verify=False) as response:
        copy = copy_of(error_of(lambda _: response.raise_for_status(), ""))
    with pytest.raises(httpx.ResponseNotRead):
        _ = copy.response.text


LACKING = {
    calls.with_httpx: "e.request.url; r.url; r.cookies; r.headers.get('set-cookie') == '';"
    "r.headers.get_list('Set-Cookie')[0] == ''; dict(r.headers.copy().items())['set-cookie'] == ''",
    calls.with_requests: "e.request.url; f'{r.url}'; r.cookies.get('session'); r.request.headers;"
    "r.headers.get('x-auth-token', '').strip(); bool(getattr(e, 'request', None))",
    calls.with_openai: "e.request.headers; r.request; hasattr(e.request, 'url')",
    calls.with_stripe: "e.headers['Set-Cookie'] == ''; e.args[6]['set-cookie'] == ''",
    calls.with_aiohttp: "e.request_info.url; e.args[0].url; str(e.headers.get('set-cookie'))",
    calls.with_urllib: "e.read(); e.headers['set-cookie']",
}


@each(LACKING)
def test_what_a_copy_lacks_raises(call, provider):
    copy = copy_of(error_of(call, provider.url))
    for text in LACKING[call].split(";"):
        with pytest.raises(RuntimeError, match=r"not stored|not been set"):
            eval(text, {"e": copy, "r": vars(copy).get("response")})


def test_the_copy_of_an_error_in_a_long_source_has_a_traceback():
    with pytest.raises(SyntaxError) as caught:
        compile("x y" + "z" * 9000, "<answer>", "exec")
    assert "SyntaxError: invalid syntax" in "".join(
        traceback.format_exception(copy_of(caught.value))
    )


class WrapperError(Exception):
    detail = None


def test_a_default_in_the_class_does_not_stand_in_for_a_lost_value():
    error = WrapperError(iter(()))
    error.detail = iter(())
    error.headers = {"Set-Cookie": calls.COOKIE, "Retry-After": "7"}
    error.link = "https://bank.invalid/confirm?id=1"  # it is no request's
    copy = copy_of(error)
    assert (copy.headers["Retry-After"], copy.link) == ("7", error.link)
    for lost in (copy.detail, copy.args[0], copy.headers["Set-Cookie"]):
        with pytest.raises(NotStoredError, match="DomainError"):
            bool(lost)


@each([calls.with_httpx, calls.with_requests, calls.with_aiohttp, calls.with_urllib])
@pytest.mark.parametrize("is_listening", [True, False])
def test_the_user_and_query_of_a_url_are_not_stored(call, is_listening, provider):
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        url = provider.url if is_listening else f"http://127.0.0.1:{closed.getsockname()[1]}"
        if call is not calls.with_urllib:
            url = url.replace("//", "//ann:hush@")
        error = error_of(call, f"{url}/pay?appid=hush")
    wrapper = WrapperError(f"it failed: {error}")
    wrapper.__context__ = error
    for raised in (error, wrapper, ExceptionGroup("all", [error])):
        assert b"hush" not in exceptions.encode(raised)
    expected = str(error).replace("ann:hush", "***").replace("appid=hush", "***")
    assert str(copy_of(error)) == expected


@pytest.mark.parametrize("query", ["", f"?X-Amz-Signature={calls.COOKIE}"])
def test_a_redirect_is_stored_unless_it_has_a_key(query, provider):
    provider.status = 302
    provider.headers = [("Location", f"/next{query}")]
    response = copy_of(error_of(calls.with_httpx, provider.url)).response
    assert repr(response.headers["location"]) == ("<not stored>" if query else "'/next'")
    assert response.next_request is not None


OLD_READER = """
import sys, httpx, requests, stripe
from node.persistence.work.job import exceptions
for line in sys.stdin:
    error, is_whole = exceptions.rebuild(bytes.fromhex(line), "__main__")
    nones = [name for name in ("response", "headers", "error") if vars(error).get(name, 0) is None]
    print(type(error).__name__, vars(error).get("code"), is_whole, nones)
"""


def test_the_latest_release_reads_a_partial_copy(provider, old_source):
    clients = [calls.with_httpx, calls.with_requests, calls.with_stripe]
    stored = "\n".join(exceptions.encode(error_of(each, provider.url)).hex() for each in clients)
    command, env = [sys.executable, "-c", OLD_READER], release.environment(old_source)
    lines = subprocess.check_output(command, input=stored, env=env, text=True, timeout=120)
    assert lines.splitlines() == [
        "HTTPStatusError None False []",
        "HTTPError None False []",
        "CardError declined False []",
    ]
