// The pages' half of the Go package tempo, which explains why tests change timers. A test's browser sets punchclockTempo before
// any script runs. Nothing else does, so people always get the durations that the callers name.

interface Tempo {
  pollDivisor: number;
  deadlineFactor: number;
}

const tempo: Tempo = (globalThis as { punchclockTempo?: Tempo }).punchclockTempo ?? { pollDivisor: 1, deadlineFactor: 1 };

/** Returns the interval of a poll, given its interval in production. */
export function poll(milliseconds: number): number {
  return milliseconds / tempo.pollDivisor;
}

/** Returns a time limit, given that limit in production. */
export function limit(milliseconds: number): number {
  return milliseconds * tempo.deadlineFactor;
}
