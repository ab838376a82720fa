// Verifies signed notes (c2sp.org/signed-note) and the proofs of a Merkle tree (RFC 9162, section 2.1) with WebCrypto.
// Hashes are passed in base64. Sizes may exceed 32 bits, so they are halved by division and not by shifts.

export interface Head {
  size: number;
  root: string;
}

const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text);
const decode = (text: string): Uint8Array<ArrayBuffer> => Uint8Array.from(atob(text), (c) => c.charCodeAt(0));
const hex = (bytes: Uint8Array): string => Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");

async function digest(...parts: ArrayLike<number>[]): Promise<string> {
  const joined = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let offset = 0;
  for (const part of parts) {
    joined.set(part, offset);
    offset += part.length;
  }
  const sum = await crypto.subtle.digest("SHA-256", joined);
  return btoa(String.fromCharCode(...new Uint8Array(sum)));
}

export const hashText = (text: string): Promise<string> => digest(utf8(text));

function parent(left: string, right: string): Promise<string> {
  const children = [decode(left), decode(right)];
  if (children.some(({ length }) => length !== 32)) throw new Error("a hash must have 32 bytes");
  return digest([1], ...children);
}

/** Tries the public key of RFC 8032's first test, because plain HTTP has no WebCrypto and older browsers lack Ed25519. */
export async function canVerify(): Promise<boolean> {
  try {
    await crypto.subtle.importKey("raw", decode("11qYAYKxCrfVS/7TyWQHOg7hcvPapiMlrwIaaPcHURo="), "Ed25519", false, ["verify"]);
    return true;
  } catch {
    return false;
  }
}

/** Reads a public key. Its id is a hash of the rest, so a mistyped key returns nothing. */
export async function parseKey(key: string): Promise<{ name?: string; id?: string; bytes: Uint8Array<ArrayBuffer> } | undefined> {
  const [, name, id, encoded = ""] = /^([^+\s]+)\+([0-9a-f]{8})\+([A-Za-z0-9+/]{44})$/.exec(key) ?? [];
  const raw = decode(encoded);
  if (raw[0] !== 1 || hex(decode(await digest(utf8(`${name}\n`), raw)).slice(0, 4)) !== id) return undefined;
  return { name, id, bytes: raw.slice(1) };
}

/** Returns the head of a company's checkpoint, and those of the keys that have signed it. */
export async function openCheckpoint(note: string, company: string, keys: string[]): Promise<Head & { signers: string[] }> {
  const end = note.lastIndexOf("\n\n") + 1;
  const text = note.slice(0, end);
  const [origin, size = "", root = ""] = text.split("\n");
  if (origin !== `punchclock/${company}` || !/^[1-9]\d{0,12}$/.test(size) || !note.endsWith("\n")) throw new Error("no checkpoint");
  const signatures = note
    .slice(end + 1, -1)
    .split("\n")
    .map((line) => {
      const [, name, signature] = /^— (\S+) (\S+)$/.exec(line) ?? [];
      if (!signature) throw new Error("no signature");
      return { name, bytes: decode(signature) };
    });
  const signers: string[] = [];
  for (const key of new Set(keys)) {
    const parsed = await parseKey(key);
    const signature = signatures.find((s) => s.name === parsed?.name && hex(s.bytes.slice(0, 4)) === parsed?.id);
    if (!parsed || !signature) continue;
    const imported = await crypto.subtle.importKey("raw", parsed.bytes, "Ed25519", false, ["verify"]);
    if (!(await crypto.subtle.verify("Ed25519", imported, signature.bytes.slice(4), utf8(text).slice()))) throw new Error("bad signature");
    signers.push(key);
  }
  return { size: Number(size), root, signers };
}

const half = (n: number): number => Math.floor(n / 2);

/**
 * Hashes from a node up to the root. last is the last node of its level. It returns the root, and the root of the tree that
 * ends with the node, or nothing if the path has the wrong length.
 */
async function climb(node: number, last: number, hash: string, path: string[]): Promise<{ root: string; prefix: string } | undefined> {
  let [root, prefix] = [hash, hash];
  for (const sibling of path) {
    if (last === 0) return undefined;
    if (node % 2 === 1 || node === last) {
      [root, prefix] = [await parent(sibling, root), await parent(sibling, prefix)];
      while (node % 2 === 0 && node > 0) [node, last] = [half(node), half(last)];
    } else root = await parent(root, sibling);
    [node, last] = [half(node), half(last)];
  }
  return last === 0 ? { root, prefix } : undefined;
}

export const includes = async (head: Head, index: number, text: string, proof: string[]): Promise<boolean> =>
  includesHash(head, index, await digest([0], utf8(text)), proof);

export async function includesHash(head: Head, index: number, hash: string, proof: string[]): Promise<boolean> {
  if (!Number.isInteger(index) || index < 0 || index >= head.size) return false;
  return (await climb(index, head.size - 1, hash, proof))?.root === head.root;
}

export async function extendsTree(head: Head, old: Head, proof: string[]): Promise<boolean> {
  if (head.size <= old.size) return head.size === old.size && head.root === old.root;
  let [node, last] = [old.size - 1, head.size - 1];
  while (node % 2 === 1) [node, last] = [half(node), half(last)];
  const [first, ...path] = node === 0 ? [old.root, ...proof] : proof; // a complete old tree is a node of the new one
  const found = first ? await climb(node, last, first, path) : undefined;
  return found?.root === head.root && found.prefix === old.root;
}
