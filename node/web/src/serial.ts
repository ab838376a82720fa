// Keeps a screen from reading its data several times at once.

/**
 * Returns a function that runs load once its previous run has ended. All calls that arrive during a run share the next run, so
 * each caller awaits data that was read after its call. If a new read overtook the running one instead, a screen on a slow
 * network that refreshes often would never show a response.
 */
export function oneAtATime(load: () => Promise<void>): () => Promise<void> {
  let latest: Promise<void> = Promise.resolve();
  let isWaiting = false;
  const begin = (): Promise<void> => {
    isWaiting = false;
    return load();
  };
  return () => {
    if (!isWaiting) {
      isWaiting = true;
      latest = latest.then(begin, begin);
    }
    return latest;
  };
}
