// Runs the phone's checks for life_world_test.go. It reads one visit from each line of its input, and answers with one line.

import { get } from "node:http";
import { createInterface } from "node:readline";
import { json } from "node:stream/consumers";
import { acceptKeys, review } from "../../../../web/app/record/witness";

for await (const line of createInterface({ input: process.stdin })) {
  const { url, token, stored, receipts, announcedKey, ...person } = JSON.parse(line);
  const headers = { authorization: `Bearer ${token}` };
  const phone = {
    ...person,
    now: Date.now,
    async get(path) {
      const response = await new Promise((resolve, reject) => get(url + path, { headers }, resolve).on("error", reject));
      return { status: response.statusCode, data: await json(response) };
    },
  };
  let result = await review(phone, { ...stored, receipts: [...(stored?.receipts ?? []), ...(receipts ?? [])] }, "first");
  if (result.reports.some(({ newKeys }) => newKeys?.includes(announcedKey))) {
    result = await review(phone, acceptKeys(result.stored, [announcedKey]), "first");
  }
  const alarms = result.alarms.map(({ period, why }) => `${period}: ${why}`);
  if (!result.available || result.reports.some(({ status }) => status === "unavailable" || status === "unverified")) {
    alarms.push("the phone could not check");
  }
  const left = result.stored.receipts.filter(({ id }) => !result.covered.includes(id));
  console.log(JSON.stringify({ alarms, stored: { ...result.stored, receipts: left } }));
}
