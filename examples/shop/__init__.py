"""A FastAPI shop with persistent carts, whose orders are charged in the background.

The members run `shop.actors`. The web workers run `shop.web` and are clients, so they can be
scaled, restarted or killed without any effect on the cluster. In the directory that contains shop/:

    tenure --processes 3 --app shop.actors &
    TENURE_SEEDS=127.0.0.1:25520 uvicorn shop.web:app --workers 3 &

    curl localhost:8000/cart/alice/add_item --json '{"item": "tea", "count": 2}'
    curl localhost:8000/cart/alice/check_out --json '{}'
    curl localhost:8000/payment/alice:1/number

Across machines, start the members with --cluster-key, and give the workers only a client key, as
TENURE_CLIENT_KEY. docs/security.md shows how to create both.

A request that is repeated with the same `Idempotency-Key` header takes effect once.
"""
