"""A loopback server that refuses every request, and real clients that call it with a key."""

import asyncio
import contextlib
import gzip
import json
import threading
import urllib.request
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, HTTPServer

KEY = "sk_test_made-up-key"
COOKIE = "made-up-cookie"
ERROR = {"type": "card_error", "code": "declined", "decline_code": "no_funds", "message": "Né"}
INTENT = {"object": "payment_intent", "id": "pi_1", "status": "failed", "description": "x" * 9000}
BODY = json.dumps({"error": ERROR | {"payment_intent": INTENT}}).encode()
HEADERS = [
    ("Retry-After", "7"),
    ("Request-Id", "r1"),
    ("X-Request-Id", "r1"),
    ("X-RateLimit-Remaining-Tokens", "0"),
    ("Idempotency-Key", "order-1234567"),
    ("WWW-Authenticate", "Bearer"),
    ("Vary", "a"),
    ("Vary", "b"),
    ("Set-Cookie", f"session={COOKIE}; Path=/"),
    ("X-Auth-Token", "made-up-token"),
]
SECRETS = (KEY, COOKIE, "made-up-token")


@dataclass
class Provider:
    url: str = ""
    status: int = 402
    body: bytes = BODY
    content_type: str = "application/json"
    is_compressed: bool = False
    headers: list = field(default_factory=lambda: list(HEADERS))
    calls: int = 0


@contextlib.contextmanager
def serving():
    provider = Provider()

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            provider.calls += 1
            self.rfile.read(int(self.headers.get("content-length", 0)))
            body = gzip.compress(provider.body) if provider.is_compressed else provider.body
            self.send_response(provider.status, "Not Today")
            own = [("Content-Type", provider.content_type), ("Content-Length", len(body))]
            own += [("Content-Encoding", "gzip")] * provider.is_compressed
            for name, value in own + provider.headers:
                self.send_header(name, value)
            self.end_headers()
            self.wfile.write(body)

        def do_POST(self):
            self.do_GET()

        def log_message(self, *_):
            pass

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        provider.url = f"http://127.0.0.1:{server.server_port}"
        thread = threading.Thread(target=server.serve_forever, args=(0.01,))
        thread.start()
        try:
            yield provider
        finally:
            server.shutdown()
            thread.join()


AUTHORIZED = {"Authorization": f"Bearer {KEY}"}


def with_httpx(url):
    import httpx

    httpx.get(url, headers=AUTHORIZED, trust_env=False, verify=False).raise_for_status()


def session():
    import requests

    made = requests.Session()
    made.trust_env = False
    return made


def with_requests(url):
    with session() as client:
        client.get(url, headers=AUTHORIZED, allow_redirects=False).raise_for_status()


def with_openai(url):
    import httpx2
    import openai

    http = httpx2.Client(trust_env=False, verify=False)
    with openai.OpenAI(api_key=KEY, base_url=url, max_retries=0, http_client=http) as client:
        client.models.list()


def with_anthropic(url):
    import anthropic
    import httpx2

    http = httpx2.Client(trust_env=False, verify=False)
    with anthropic.Anthropic(api_key=KEY, base_url=url, max_retries=0, http_client=http) as client:
        client.models.list()


def with_stripe(url):
    import stripe

    with session() as own:
        http = stripe.RequestsClient(session=own)
        options = {"base_addresses": {"api": url}, "http_client": http, "max_network_retries": 0}
        stripe.StripeClient(KEY, **options).v1.charges.create()


def with_aiohttp(url):
    import aiohttp

    async def call():
        headers = {"X-Api-Key": KEY}
        async with aiohttp.ClientSession(raise_for_status=True, headers=headers) as client:
            await client.get(url)

    asyncio.run(call())


def with_urllib(url):
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    try:
        opener.open(urllib.request.Request(url, headers=AUTHORIZED))
    except urllib.error.HTTPError as error:
        error.close()
        raise


def error_of(call, url):
    try:
        call(url)
    except Exception as error:  # noqa: BLE001 - each library has its own
        return error
    raise AssertionError("the call has succeeded")
