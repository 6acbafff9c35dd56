"""Record the spans of a traced entity with the OpenTelemetry SDK."""

from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.sdk.trace.export import SimpleSpanProcessor
from opentelemetry.sdk.trace.export.in_memory_span_exporter import InMemorySpanExporter
from opentelemetry.trace.propagation.tracecontext import TraceContextTextMapPropagator

from node import Ask, PersistentActor, enable_tracing, message, on

TRACE_ID = "0af7651916cd43dd8448eb211c80319c"
HEADERS = {"traceparent": f"00-{TRACE_ID}-b7ad6b7169203331-01", "tracestate": "shop=1"}


@message("traced.add", idempotency_key="key")
class Add(Ask[int]):
    key: str | None = None


@message("traced.added")
class Added:
    pass


class Cart(PersistentActor[int]):
    def __init__(self, entity_id=""):
        self.state = 0

    def apply(self, event: Added):
        self.state += 1

    @on(Add)
    def add(self, msg):
        self.persist(Added())
        return self.state


class Recorder:
    def __init__(self):
        self.exporter = InMemorySpanExporter()
        self.provider = TracerProvider(shutdown_on_exit=False)
        self.provider.add_span_processor(SimpleSpanProcessor(self.exporter))

    def setup(self, system):
        if system.settings.name != "untraced":
            enable_tracing(system, self.provider)
        sharding = system.cluster.sharding
        start = sharding.start_proxy if system.settings.name == "web" else sharding.start
        hosting = {} if system.settings.name == "web" else {"actor": Cart}
        start(type_name="cart", shard_count=1, **hosting)

    async def request(self, ref, msg, headers=HEADERS, timeout_s=60.0):
        context = TraceContextTextMapPropagator().extract(headers)
        with self.provider.get_tracer("web").start_as_current_span("request", context):
            return await ref.ask(msg, timeout_s)

    def named(self, name):
        return [span for span in self.exporter.get_finished_spans() if span.name == name]

    def ancestry(self, name):
        """Return the names from the root down to the only span with this name."""
        by_id = {span.context.span_id: span for span in self.exporter.get_finished_spans()}
        (span,) = self.named(name)
        names = []
        for _ in by_id:
            if span is not None:
                assert f"{span.context.trace_id:032x}" == TRACE_ID
                assert span.context.trace_state.get("shop") == "1"
                names.insert(0, span.name)
                span = by_id.get(span.parent.span_id)
        return names
