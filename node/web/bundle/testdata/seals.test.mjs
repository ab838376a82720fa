// The rules by which the phone and the inspector's page judge seals. The log below follows the format page, and shares no
// code with the pages or the nodes.

import { deepEqual, equal, ok } from "node:assert/strict";
import { createHash, generateKeyPairSync, randomUUID, sign } from "node:crypto";
import { test } from "node:test";
import formatPage from "../../../../docs/reference/seal-format.md";
import released from "../../../internal/seal/testdata/0.4/period.json";
import releasedKey from "../../../internal/seal/testdata/0.4/period.pub";
import { audit } from "../../app/inspect/audit";
import { acceptKeys, review } from "../../app/record/witness";

const sha = (...parts) => createHash("sha256").update(Buffer.concat(parts.map((part) => Buffer.from(part)))).digest();
const base64 = (bytes) => Buffer.from(bytes).toString("base64");
const split = ({ length }) => 2 ** Math.floor(Math.log2(length - 1));
const root = (l) => (l.length === 1 ? l[0] : sha([1], root(l.slice(0, split(l))), root(l.slice(split(l)))));

function inclusion(i, l) {
  if (l.length === 1) return [];
  const k = split(l);
  return i < k ? [...inclusion(i, l.slice(0, k)), root(l.slice(k))] : [...inclusion(i - k, l.slice(k)), root(l.slice(0, k))];
}

function consistency(m, l, whole = true) {
  if (m === l.length) return whole ? [] : [root(l)];
  const k = split(l);
  if (m <= k) return [...consistency(m, l.slice(0, k), whole), root(l.slice(k))];
  return [...consistency(m - k, l.slice(k), false), root(l.slice(0, k))];
}

function newKey() {
  const { publicKey, privateKey } = generateKeyPairSync("ed25519");
  const raw = [1, ...publicKey.export({ type: "spki", format: "der" }).subarray(-32)];
  const id = sha("punchclock\n", raw).subarray(0, 4);
  return {
    line: `punchclock+${id.toString("hex")}+${base64(raw)}`,
    sign: (text) => `— punchclock ${base64([...id, ...sign(null, Buffer.from(text), privateKey)])}\n`,
  };
}

const keys = { A: newKey(), B: newKey(), C: newKey() };
const october = { period: "oct", from: "2026-10-01", to: "2026-10-31" };
const november = { period: "nov", from: "2026-11-01", to: "2026-11-30" };
const sealed_at = "2026-12-02T00:00:00Z";
const start = { id: "start", kind: "in", at: "2026-10-07T08:00:00Z", source: "door" };
const end = { id: "end", kind: "out", at: "2026-10-07T16:00:00Z", source: "door" };
const correction = (op, more) => ({ id: op, op, work_date: "2026-10-07", decision: "accepted", author: "#001", reason: "#002", ...more });

/** A company's log, and Anna's phone with the receipts of some punches. */
class Cafe {
  rows = [];
  periods = { oct: { ...october } };
  signers = "A";
  now = Date.parse(sealed_at);

  constructor(punches = [start, end]) {
    this.stored = { receipts: punches.map(({ id, kind, at }) => ({ id, kind, punched_at: at, recorded_at: at })) };
  }

  append(entry, period = october) {
    const values = { name: "Anna", person: "mia", reason: "over budget", badge: "4711" };
    const disclosures = Object.entries(values).map(([of, value]) => ({ of, salt: randomUUID(), value }));
    const hidden = disclosures.map((d) => base64(sha(`${d.of}\n${d.salt}\n${d.value}`)));
    const text = JSON.stringify({ company: "cafe", ...period, sealed_at, hidden, ...entry });
    this.periods[period.period] ??= { ...period };
    this.rows.push({ index: this.rows.length, text, disclosures, period: period.period, employee: entry.statement?.employee });
    return this;
  }

  seal({ hours = 8, kind = "statement", ...more } = {}, period = october) {
    const totals = { worked: hours * 3600 };
    const days = [{ date: "2026-10-07", hours: totals, sessions: [{ start: start.at, end: end.at }] }];
    const span = { since: "2026-09-20T00:00:00Z", until: sealed_at };
    const statement = { employee: "anna", name: "#000", punches: [start, end], corrections: [], days, totals, ...span, ...more };
    return this.append({ kind, statement }, period);
  }

  close(people, period) {
    return this.append({ kind: "closing", people }, period);
  }

  file(period = "oct", employee = undefined, since = 0) {
    const leaves = this.rows.map(({ text }) => sha([0], text));
    const note = `punchclock/cafe\n${leaves.length}\n${base64(root(leaves))}\n`;
    const signers = [...this.signers].map((name) => keys[name]);
    const rows = this.rows.filter((row) => row.period === period && (!employee || row.employee === employee)).slice(-50);
    return structuredClone({
      format: "punchclock-seal/1",
      checkpoint: `${note}\n${signers.map((key) => key.sign(note)).join("")}`,
      keys: signers.map(({ line }) => line),
      period,
      employee,
      consistency: since ? consistency(since, leaves).map(base64) : [],
      entries: rows.map(({ index, text, disclosures }) => ({ index, text, disclosures, proof: inclusion(index, leaves).map(base64) })),
    });
  }

  answer(path) {
    const [, name, since] = /statements\/(\w+)\?since=(\d+)/.exec(path) ?? [];
    if (name) return this.file(name, "anna", Number(since));
    const entry = ({ period }) => this.rows.findLast((row) => row.period === period && row.employee === "anna")?.index;
    return { periods: Object.values(this.periods).map((period) => ({ ...period, state: "sealed", sealed_at, entry: entry(period) })) };
  }

  /** Expects exactly these alarms, and returns the report of October. */
  async look(...alarms) {
    const get = async (path) => ({ status: 200, data: this.answer(path) });
    const phone = { company: "cafe", employee: "anna", zone: "UTC", now: () => this.now, deviceNow: this.deviceNow, get };
    const result = await review(phone, this.stored);
    this.stored = JSON.parse(JSON.stringify(result.stored));
    this.stored.receipts = this.stored.receipts.filter(({ id }) => !result.covered.includes(id));
    deepEqual(result.alarms.map(({ why }) => why.split(":")[0]), alarms);
    return result.reports.find(({ period }) => period.period === "oct");
  }
}

for (const [name, spoil, alarm] of [
  ["no disclosures", (rows) => (rows[1].disclosures = []), "undisclosed"],
  ["a null disclosure in an earlier version", (rows) => (rows[0].disclosures[2] = null), "undisclosed"],
  ["an earlier version left out", (rows) => delete rows[0].employee, "statement"],
]) {
  test(`the phone warns and keeps its copy: ${name}`, async () => {
    const cafe = new Cafe().seal().seal();
    await cafe.look();
    const { kept } = cafe.stored;
    spoil(cafe.rows);
    await cafe.look(alarm);
    deepEqual(cafe.stored.kept, kept);
  });
}

test("a flood of amendments does not push the first version off the phone", async () => {
  const cafe = new Cafe().seal();
  await cafe.look();
  for (let i = 0; i < 50; i++) cafe.seal({ hours: 1 });
  await cafe.look();
  equal((await cafe.look()).amended.before.index, 0);
});

for (const [name, badge, receipts, what] of [
  ["of a badge", "#003", [], "reassigned"],
  ["without a badge", undefined, [], "vanished"],
  ["of this phone that was sealed as a badge's", "#003", [start], "vanished"],
]) {
  test(`an amendment lacks a punch ${name}`, async () => {
    const cafe = new Cafe(receipts).seal({ punches: [{ ...start, badge }] });
    await cafe.look();
    const report = await cafe.seal({ punches: [], hours: 0 }).look(...(what === "vanished" ? [what] : []));
    equal(report.findings[0].what, what);
  });
}

for (const [name, marker, today, ...alarms] of [
  ["after 13 months", { removed: "expired" }, "2027-12-01"],
  ["too early", { removed: "expired" }, "2027-11-01", "statement"],
  ["with backdated dates", { removed: "expired", from: "2020-10-01", to: "2020-10-31" }, "2027-01-01", "statement"],
  ["without a reason", {}, "2030-01-01", "statement"],
  ["by an erasure", { removed: "erased" }, "2027-01-01"],
]) {
  test(`a statement is removed ${name}`, async () => {
    const cafe = new Cafe().seal();
    await cafe.look();
    delete cafe.rows[0].employee;
    Object.assign(cafe.periods.oct, marker);
    cafe.now = Date.parse("2030-01-01");
    cafe.deviceNow = () => Date.parse(today);
    equal((await cafe.look(...alarms)).last.file.entries.length, 1);
  });
}

test("an erasure that spares another statement is not believed", async () => {
  const cafe = new Cafe().seal().seal({}, november);
  await cafe.look();
  delete cafe.rows[0].employee;
  cafe.periods.oct.removed = "erased";
  await cafe.look("statement");
});

for (const isSealed of [true, false]) {
  test(`a clock-in at 23:55 waits for the next period, which ${isSealed ? "has" : "lacks"} it`, async () => {
    const early = { ...start, at: "2026-10-31T23:55:00Z" };
    const cafe = new Cafe([early]).close(0);
    equal((await cafe.look()).findings[0].what, "adjacent");
    if (isSealed) deepEqual((await cafe.seal({ punches: [early] }, november).look()).findings, []);
    else await cafe.close(0, november).look("missing");
  });
}

const cancel = correction("void", { target: "end" });
for (const [name, corrections, ...want] of [
  ["a void", [cancel], "cancelled mia"],
  ["a void filed under another period", [{ ...cancel, work_date: "2026-11-02" }], "cancelled mia"],
  ["a void that was undone", [cancel, correction("void", { id: "undo", target: "void" })]],
  ["a refused request", [{ ...cancel, decision: "refused" }]],
  ["a new time", [correction("retime", { target: "end", at: "2026-10-07T14:30:00Z" })], "moved mia"],
  ["a corrected clock", [correction("shift", { source: "door", from: start.at, until: end.at, by_seconds: 600 })], "moved mia"],
  ["another kind", [correction("rekind", { target: "end", kind: "break_start" })], "retyped mia"],
  ["an added break", [correction("add", { kind: "break_start", at: "2026-10-07T12:00:00Z" })], "added mia"],
]) {
  test(`before the closing: ${name}`, async () => {
    const { edits } = await new Cafe().seal({ corrections }).look();
    deepEqual(edits.map(({ what, by }) => `${what} ${by}`), want);
  });
}

test("an amendment is compared with the confirmed version, also in the storage of 0.4", async () => {
  const cafe = new Cafe().seal({ hours: 7 }).seal();
  cafe.periods.oct.confirmed_at = sealed_at;
  equal((await cafe.look()).amended, undefined);
  delete cafe.stored.kept[0].confirmed;
  delete cafe.stored.kept[0].last.keys;
  delete cafe.stored.trust.retired;
  delete cafe.periods.oct.confirmed_at;
  const nextMonth = { id: "next", kind: "in", at: "2026-11-02T08:00:00Z", sender_subject: "#001" };
  await cafe.seal({ hours: 0, corrections: [cancel], punches: [start, end, nextMonth] }).look();
  const { before, authors, senders } = (await cafe.look()).amended;
  deepEqual([before.index, authors, senders], [1, ["mia"], []]);
});

// Each word has the signers of a new checkpoint. "=" keeps the tree, "!" expects a warning, and "+" then accepts the key.
for (const steps of ["A AB A AB B AB B", "A AB B A! B", "A AB B =A =AC C!", "A AB B AC!", "B AB B A!", "A B!+ B A!", "A AB B A!+ A"]) {
  test(`keys: ${steps}`, async () => {
    const cafe = new Cafe();
    for (const step of steps.split(" ")) {
      cafe.signers = step.replace(/\W/g, "");
      if (!step.includes("=")) cafe.seal();
      const { newKeys } = await cafe.look(...(step.includes("!") ? ["newKey"] : []));
      if (step.includes("+")) cafe.stored = acceptKeys(cafe.stored, newKeys);
    }
  });
}

const check = (file, key = keys.A.line) => audit(JSON.stringify(file), key, Date.parse(sealed_at));
const closed = () => new Cafe().seal().seal({ employee: "ben" }).close(2).seal({ kind: "amendment", hours: 6 });
const leaveOut = (absent) => (file) => Object.assign(file.entries[1], { absent, hash: base64(sha([0], file.entries[1].text)), text: undefined });

for (const [name, spoil, want] of [
  ["nothing changed", () => {}, "anna 6,ben 8"],
  ["a withheld reason", (f) => (f.entries[0].disclosures[2] = null), "anna 6,ben 8"],
  ["a withheld statement", leaveOut("withheld"), "anna 6"],
  ["a missing statement", leaveOut("missing"), "incomplete"],
  ["a statement that expired too early", leaveOut("expired"), "incomplete"],
  ["no first statement", (f) => f.entries.shift(), "incomplete"],
  ["no closing", (f) => f.entries.splice(2, 1), "incomplete"],
  ["no entries", (f) => (f.entries = []), "incomplete"],
  ["no disclosures", (f) => (f.entries[0].disclosures = []), "undisclosed"],
  ["another author", (f) => (f.entries[0].disclosures[1].value = "anna"), "altered"],
  ["other hours", (f) => (f.entries[0].text = f.entries[0].text.replace("28800", "28801")), "altered"],
  ["an old version last", (f) => f.entries.push(f.entries[0]), "altered"],
  ["another size", (f) => (f.checkpoint = f.checkpoint.replace("\n4\n", "\n5\n")), "altered"],
  ["a newer format", (f) => (f.format = "punchclock-seal/2"), "newer"],
  ["no format", (f) => delete f.format, "not_sealed"],
]) {
  test(`an inspector's file with ${name}`, async () => {
    const file = closed().file();
    spoil(file);
    const found = await check(file);
    equal(String(found.people?.map(({ id, latest }) => `${id} ${latest.statement.totals.worked / 3600}`) ?? found), want);
  });
}

test("only the entered key counts", async () => {
  equal(await check(closed().file(), keys.B.line), "other_key");
  equal(await check(closed().file(), keys.A.line.slice(0, -1)), "bad_key");
});

test("a later closing supersedes the statements before it", async () => {
  const cafe = closed().append({ kind: "reopening" });
  ok((await check(cafe.file())).isReopened);
  deepEqual((await check(cafe.seal().close(1).file())).people.map(({ superseded }) => superseded), [false, true]);
});

test("the test vector and the file of release 0.4 verify", async () => {
  const vector = /```json\n(.*?)```/s.exec(formatPage)[1];
  const key = /\| Public key \| `(.*?)`/.exec(formatPage)[1];
  const [{ name, latest }] = (await audit(vector, key, Date.now())).people;
  deepEqual([name, latest.statement.totals.worked], ["Cléo Marsh", 28800]);
  ok((await check(released, releasedKey)).people.length > 1);
});
