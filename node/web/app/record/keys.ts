// Which keys a phone trusts. It trusts the first keys that it sees, and any key that signs a checkpoint together with a
// trusted one. It retires a key when a newer trusted key has signed without it.
//
// Nodes get a new key file one by one, so checkpoints may alternate between the old key alone and both keys, and later
// between both keys and the new key alone. That is why the absence of a newer key never retires that key.

export interface Keyring {
  /** The trusted keys, the oldest first. */
  keys: string[];
  /** These vouch only for the tree that the phone has already seen, and never for another key. */
  retired?: string[];
}

/** Returns the signers that the person must be asked about, or nothing if the checkpoint is trusted. */
export function doubted({ keys, retired = [] }: Keyring, signers: string[], isKnownTree: boolean): string[] | undefined {
  if (!keys.length || signers.some((key) => keys.includes(key) || (isKnownTree && retired.includes(key)))) return undefined;
  const unknown = signers.filter((key) => !retired.includes(key));
  return unknown.length ? unknown : signers;
}

/** Returns the keyring after a verified checkpoint. The signers are in the order of the key file, the oldest first. */
export function learn({ keys, retired = [] }: Keyring, signers: string[]): Keyring {
  const current = signers.filter((key) => !retired.includes(key));
  if (!keys.length) return { keys: current, retired };
  const oldest = keys.findIndex((key) => current.includes(key));
  if (oldest < 0) return { keys, retired };
  // A phone that began with the new key alone may meet the old one later, and must not take it for the successor.
  const firstKnown = current.findIndex((key) => keys.includes(key));
  return {
    keys: [...new Set([...current.slice(0, firstKnown), ...keys.slice(oldest), ...current])],
    retired: [...retired, ...keys.slice(0, oldest)],
  };
}
