// The service worker keeps one whole version of a page, so that it opens without a network. It never touches the API.
// The node writes the version into this file, and a new version replaces the old one. The clock-in page and the kiosk
// each register it for themselves, so a phone does not load the kiosk.

const page = new URL(registration.scope).pathname;
const version = `${page} VERSION`;
const files = FILES[page];

self.addEventListener("install", (event) => {
  const fetched = caches.open(version).then((cache) => cache.addAll(files.map((file) => new Request(file, { cache: "reload" }))));
  event.waitUntil(fetched.then(checkPage).then(() => self.skipWaiting()));
});

// During an upgrade the page may come from a node of another version. Failing makes the next check install again.
async function checkPage() {
  const kept = await caches.match(page, { cacheName: version });
  const text = await kept.text();
  if (!text.includes("VERSION")) throw new Error("the page is of another version than the worker");
}

self.addEventListener("activate", (event) => {
  const isOld = (name) => name !== version && name.startsWith(`${page} `);
  const old = caches.keys().then((names) => Promise.all(names.filter(isOld).map((name) => caches.delete(name))));
  event.waitUntil(old.then(() => self.clients.claim()));
});

self.addEventListener("fetch", (event) => {
  const { origin, pathname } = new URL(event.request.url);
  const file = origin === location.origin ? pathname : origin + pathname; // assets may come from another origin
  if (event.request.method !== "GET" || !files.includes(file)) return;
  event.respondWith(caches.match(file, { cacheName: version }).then((kept) => kept ?? fetch(event.request)));
});
