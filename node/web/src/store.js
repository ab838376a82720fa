// The storage of the pages: punches and long lists in IndexedDB, small values in localStorage. A browser may refuse
// both, in a private window or on a full disk. The page then keeps them in memory and says so.

const memory = new Map();
let refused = false;

// refusesStorage reports whether a punch could not be stored.
export const refusesStorage = () => refused;

// losesPunches reports whether punches would be lost with this page. The browser then asks before it leaves.
const losesPunches = () => [...memory.values()].some((punch) => punch.state === "waiting");
addEventListener("beforeunload", (event) => losesPunches() && event.preventDefault());

// indexes say in which orders punches can be read. A kiosk has thousands of them, and must not read all for each person.
const indexes = { person: ["company", "employee", "at"], state: ["state", "company", "at"] };

const opened = new Promise((resolve, reject) => {
  const request = indexedDB.open("punchclock", 2);
  request.onupgradeneeded = () => {
    const db = request.result;
    const known = db.objectStoreNames.contains("punches");
    const store = known ? request.transaction.objectStore("punches") : db.createObjectStore("punches", { keyPath: "id" });
    for (const [name, path] of Object.entries(indexes)) store.createIndex(name, path);
    db.createObjectStore("lists");
  };
  request.onsuccess = () => {
    const db = request.result;
    // A page of a newer version waits for this one. A browser may also close the database by itself.
    db.onversionchange = db.onclose = () => {
      db.close();
      if (!losesPunches()) location.reload();
    };
    resolve(db);
  };
  request.onerror = () => reject(request.error);
  request.onblocked = () => reject(new Error("a page of an older version is open")); // no punch may wait for it
});
opened.catch(() => { refused = true; });

// transact resolves when the changes are on disk.
async function transact(name, mode, work) {
  const db = await opened;
  return new Promise((resolve, reject) => {
    const tx = db.transaction(name, mode, { durability: "strict" });
    let result;
    tx.oncomplete = () => resolve(result);
    tx.onabort = () => reject(tx.error);
    work(tx.objectStore(name), (value) => { result = value; });
  });
}

// span returns the keys that begin with a part and continue between two times.
const span = (part, from = -Infinity, to = Infinity) => IDBKeyRange.bound([...part, from], [...part, to]);

function inMemory(index, range) {
  return [...memory.values()].filter((punch) => range.includes(indexes[index].map((field) => punch[field])));
}

// punches returns the oldest punches of an index whose key begins with a part, from a time on.
export async function punches(index, part, most, from) {
  const stored = await transact("punches", "readonly", (store, done) => {
    store.index(index).getAll(span(part, from), most).onsuccess = (event) => done(event.target.result);
  }).catch(() => []);
  const found = inMemory(index, span(part, from));
  return found.length ? [...stored.filter((punch) => !memory.has(punch.id)), ...found] : stored;
}

// count returns how many punches have such a key.
export async function count(index, part) {
  const keys = IDBKeyRange.bound(part, [...part, []]); // a list comes after all texts and numbers
  const stored = await transact("punches", "readonly", (store, done) => {
    store.index(index).count(keys).onsuccess = (event) => done(event.target.result);
  }).catch(() => 0);
  return stored + inMemory(index, keys).length;
}

// add stores a punch unless the same person has one that is less than a gap away. It returns that punch or the new one.
// All tabs share one transaction at a time, so two tabs cannot both add a punch for one press.
export async function add(punch, gap) {
  const near = span([punch.company, punch.employee], punch.at - gap + 1, punch.at + gap - 1);
  const known = inMemory("person", near)[0];
  if (known) return known;
  try {
    const result = await transact("punches", "readwrite", (store, done) => {
      store.index("person").get(near).onsuccess = (event) => {
        if (!event.target.result) store.add(punch);
        done(event.target.result ?? punch);
      };
    });
    refused = false;
    return result;
  } catch {
    refused = true;
    memory.set(punch.id, punch);
    return punch;
  }
}

// change replaces punches by what the callback makes of them, all at once. It returns whether that is stored.
export async function change(ids, callback) {
  for (const id of ids) if (memory.has(id)) memory.set(id, callback(memory.get(id)));
  const stored = ids.filter((id) => !memory.has(id));
  if (!stored.length) return true;
  return transact("punches", "readwrite", (store, done) => {
    done(true);
    for (const id of stored) {
      store.get(id).onsuccess = (event) => event.target.result && store.put(callback(event.target.result));
    }
  }).catch(() => false); // the punches are sent again, which makes no second ones
}

// forget removes the punches of a state that are older than a time. A punch stays unless done accepts it. If remains
// returns a record, that takes the punch's place on the disk.
export async function forget(state, company, before, done = () => true, remains = undefined) {
  const range = span([state, company], -Infinity, before);
  for (const { id } of inMemory("state", range).filter(done)) memory.delete(id);
  await transact("punches", "readwrite", (store) => {
    store.index("state").openCursor(range).onsuccess = ({ target: { result: cursor } }) => {
      if (cursor && done(cursor.value)) {
        const rest = remains?.(cursor.value);
        if (rest) cursor.update(rest);
        else cursor.delete();
      }
      cursor?.continue();
    };
  }).catch(() => {}); // later
}

// readList returns a long list, and undefined without one.
export const readList = (name) => transact("lists", "readonly", (store, done) => {
  store.get(name).onsuccess = (event) => done(event.target.result);
}).catch(() => undefined);

// writeList keeps a long list; undefined removes it. It returns whether that is stored.
export const writeList = (name, list) => transact("lists", "readwrite", (store) => (list ? store.put(list, name) : store.delete(name)))
  .then(() => true, () => false);

const values = new Map(); // those that the browser has refused to store

// outlivesPage reports whether a value will still be there after a reload.
export const outlivesPage = (name) => !values.has(name);

function load(name) {
  if (values.has(name)) return values.get(name);
  try {
    return JSON.parse(localStorage.getItem(`punchclock.${name}`)) ?? undefined;
  } catch {
    return undefined;
  }
}

function save(name, value) {
  try {
    if (value === undefined) localStorage.removeItem(`punchclock.${name}`);
    else localStorage.setItem(`punchclock.${name}`, JSON.stringify(value));
    values.delete(name);
  } catch {
    values.set(name, value);
  }
}

// These values belong to whoever "person" names. After a switch, a page that still shows someone else can neither read nor
// write them, so a late response never lands in the wrong person's cache.
const cached = ["known", "name", "zone", "code", "summary", "refused"];
let shown;
const isForeign = (name) => shown && cached.includes(name) && shown !== load("person");

// claimCache says whom this page shows, and empties a cache that is someone else's.
export function claimCache(person) {
  shown = person;
  if (load("person") !== person) swapCache({ person });
}

// swapCache replaces the cached values, and returns the old ones.
export function swapCache(next = {}) {
  const old = {};
  for (const name of ["person", ...cached]) {
    old[name] = load(name);
    save(name, next[name]);
  }
  return old;
}

// read returns a small value, and undefined without one.
export const read = (name) => (isForeign(name) ? undefined : load(name));

// write keeps a small value; undefined removes it.
export function write(name, value) {
  if (!isForeign(name)) save(name, value);
}
