// Reloads a page whose script could not be fetched, because browsers never try again and the page would stay empty.
// The bundler puts this code into each page, since a file of its own could be lost together with the script.

const firstWait = 1_000;
const longestWait = 60_000;

// The wait doubles with each attempt and has jitter, because the cause may be a node that sheds connections in a rush.
// The count is kept with the history entry, which survives a reload even where the browser refuses storage.
function reloadLater(): void {
  const attempts: number = history.state?.reloads ?? 0;
  history.replaceState({ reloads: attempts + 1 }, "");
  const wait = Math.min(longestWait, firstWait * 2 ** attempts);
  setTimeout(() => location.reload(), wait * (0.5 + Math.random() / 2));
}

// A script element gets this event only if it or one of its imports did not arrive. None of its code has run then, so
// the reload loses no input. The event does not bubble, and has to be captured.
addEventListener(
  "error",
  (event: Event): void => {
    if (event.target instanceof HTMLScriptElement) reloadLater();
  },
  { capture: true },
);
