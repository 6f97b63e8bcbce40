const CHANNEL = "heliograph.session";

/**
 * Notifies this and other tabs that the session may have started or ended. Workers can call it too.
 */
export function notifySessionChange(): void {
  const channel = new BroadcastChannel(CHANNEL);
  channel.postMessage(null);
  channel.close();
}

/** @returns a function that unsubscribes */
export function onSessionChange(listener: () => void): () => void {
  const channel = new BroadcastChannel(CHANNEL);
  channel.onmessage = listener;
  return () => channel.close();
}
