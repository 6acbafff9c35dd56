// Calls the routes of tests/node/web/claims.py through the types that were generated for them.
import createClient from "openapi-fetch";
import type { paths } from "./api.js";

declare const process: { argv: string[] };
const api = createClient<paths>({ baseUrl: process.argv[2], headers: { "X-User": "ann" } });
const path = { id: "2027/1" };
const line = { amount: "19.99", at: "2027-01-01T00:00:00Z" };
const money = "0.12345678901234567890";

const keyed = { params: { path, header: { "Idempotency-Key": "1" } }, body: { line } };
const first: number | undefined = (await api.POST("/web-claim/{id}/add", keyed)).data;
const again = await api.POST("/web-claim/{id}/add", keyed);
const body = { line: { ...line, amount: "101" } };
const refused = await api.POST("/web-claim/{id}/add", { params: { path }, body });
const users = await api.POST("/web-claim/{id}/users", { params: { path }, body: { kinds: ["travel"] } });
await api.POST("/web-claim/{id}/submit", { params: { path }, body: { key: "k" } });
const settled = await api.GET("/web-claim/{id}/settle", { params: { path, query: { key: "k" } } });
const echo = await api.POST("/web-claim/{id}/echo", { params: { path }, body: { value: { money } } });
const results = [first, again.data, refused.error?.type, users.data, settled.data, echo.data?.money];
console.log(JSON.stringify(results));

export async function mistakes() {
  // @ts-expect-error: there is no such kind
  await api.POST("/web-claim/{id}/add", { params: { path }, body: { line: { ...line, kind: "x" } } });
  // @ts-expect-error: the line is required
  await api.POST("/web-claim/{id}/add", { params: { path }, body: {} });
  // @ts-expect-error: it is not exposed
  await api.POST("/web-claim/{id}/hidden", { params: { path } });
}
