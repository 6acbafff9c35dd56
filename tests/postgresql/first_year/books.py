"""The callers of the payouts service, their log of requests, and the audit."""

import contextlib
import json
import random
import threading
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from tests.postgresql.first_year.payouts_app import FEE, Shop, Wallet
from tests.support.waiting import PATIENCE_S, block_until

SHOPS = list("abcdef")
PAUSE_S = 0.3
REQUESTS_MAX = 5000
ROUTES = """
from app import Shop, Wallet
def routes(cluster):
    both = APIRouter()
    exposed = {Wallet: [Wallet.deposit, Wallet.spend], Shop: [Shop.transfer, Shop.pay_out]}
    for cls, methods in exposed.items():
        both.include_router(router(cluster, cls, expose=methods, user=signed_in))
    return both
"""
PARAMETERS = {"transfer": ["to", "cents"], "pay_out": ["purpose", "cents"]}


def poll(condition, what):
    block_until(condition, what, pause_min_s=PAUSE_S)


def call(client, method, name, *arguments, **options):
    entity = client.entities(Wallet if hasattr(Wallet, method) else Shop)[name]
    return getattr(entity, method).options(timeout_s=2 * PATIENCE_S, **options)(*arguments)


def post(http, method, name, *arguments, key):
    path = f"/year-{'wallet' if hasattr(Wallet, method) else 'shop'}/{name}/{method}"
    body = dict(zip(PARAMETERS.get(method, ["cents"]), arguments, strict=True))
    return http.post(path, json=body, headers={"Idempotency-Key": key})


def read_all(client, query):
    return {name: call(client, query, name) for name in SHOPS}


def billed_nights(client):
    return {name: nights for name, (nights, _) in read_all(client, "summary").items()}


def bank_payments():
    """Count the payments by shop, purpose and amount. The first request with a key is paid."""
    paid = {}
    for line in Path("bank/requests").read_text().split("\n")[:-1]:
        key, *payment = json.loads(line)
        paid.setdefault(key, tuple(payment))
    return Counter(paid.values())


def expected(requests, nights):
    """Return the balances and payments that follow from the requests and one fee per night."""
    balances = dict.fromkeys(SHOPS, 0)
    payments = [(name, f"night {night}", FEE) for name in SHOPS for night in set(nights[name])]
    offers = {}
    for request in requests:
        match request:
            case ("deposit", name, cents):
                balances[name] += cents
            case ("spend", name, cents):
                balances[name] -= cents
            case ("transfer", name, to, cents):
                balances[name] -= cents
                balances[to] += cents
            case ("pay_out", name, purpose, cents):
                payments.append((name, purpose, cents))
            case ("offer", name, purpose, cents, _):
                offers[name, purpose] = cents
            case ("approve", name, purpose):
                payments.append((name, purpose, offers[name, purpose]))
    for name, _, cents in payments:
        balances[name] -= cents
    return balances, Counter(payments)


class Books:
    """One client for the whole year. A call that fails is not repeated, and fails the test."""

    def __init__(self, client):
        self.client = client
        # While the web server runs, all requests go through its router.
        self.http = None
        # The index of a request is its idempotency key.
        self.log = []
        self.turn = threading.RLock()
        self._rng = random.Random(1)

    def send(self, *request):
        with self.turn:
            if self.http:
                post(self.http, *request, key=str(len(self.log))).raise_for_status()
            else:
                call(self.client, *request, key=str(len(self.log)))
            self.log.append(request)

    def overdraw(self, cents):
        """Make each wallet refuse a request, which would succeed if it were sent again."""
        for name in SHOPS:
            assert post(self.http, "spend", name, cents, key=f"refused {cents}").status_code == 409
            self.send("deposit", name, 2 * cents)
            self.send("spend", name, cents)

    def send_again(self, first):
        for key, request in enumerate(self.log[first:], first):
            call(self.client, *request, key=str(key))

    def send_to_all(self, method, *arguments):
        for name in SHOPS:
            self.send(method, name, *arguments)

    @contextlib.contextmanager
    def traffic(self):
        has_ended = threading.Event()
        with ThreadPoolExecutor(1) as pool:
            self._flowing = pool.submit(self._flow, has_ended)
            try:
                self.go_on()
                yield
                self.go_on()
            finally:
                has_ended.set()
                self._flowing.result()

    def _flow(self, has_ended):
        for _ in range(REQUESTS_MAX):
            if has_ended.wait(PAUSE_S):
                return
            name, other = self._rng.sample(SHOPS, 2)
            payout = ("pay_out", name, f"payout {len(self.log)}")
            request = self._rng.choice([("deposit", name), ("transfer", name, other), payout])
            self.send(*request, self._rng.randrange(1, 1000))
        raise AssertionError("the traffic has run out")

    def go_on(self):
        count = len(self.log) + 5
        poll(lambda: len(self.log) >= count or self._flowing.done(), "more traffic")

    def pass_a_night(self):
        def latest():
            return [max(each, default=0) for each in billed_nights(self.client).values()]

        before = max(latest())
        poll(lambda: min(latest()) > before, "each shop is billed again")

    def audit(self):
        """Return the discrepancies by kind. They are read once, when no money is under way."""
        with self.turn:
            nights, balances, payments = self._settled()
            due_balances, due_payments = expected(self.log, nights)
        billed = Counter((name, night) for name in SHOPS for night in nights[name])
        differences = {name: balances[name] - due_balances[name] for name in SHOPS}
        found = {
            "wrong balances": {name: cents for name, cents in differences.items() if cents},
            "missing payments": list((due_payments - payments).elements()),
            "extra payments": list((payments - due_payments).elements()),
            "billed twice": list((billed - Counter(set(billed))).elements()),
        }
        return {kind: items for kind, items in found.items() if items}

    def _settled(self):
        def is_settled():
            shops = read_all(self.client, "summary")
            if any(under_way for _, under_way in shops.values()):
                return False
            nights = {name: nights for name, (nights, _) in shops.items()}
            seen[:] = [nights, read_all(self.client, "cents"), bank_payments()]
            return shops == read_all(self.client, "summary")

        seen = []
        poll(is_settled, "all payments and bookings have ended")
        return seen
