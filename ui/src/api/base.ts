/** The path below which a script is served: built scripts lie in `assets` there. Empty at the root and in development. */
export function basePathOf(scriptUrl: string): string {
  return /^(.*)\/assets\/[^/]+$/.exec(new URL(scriptUrl).pathname)?.[1] ?? "";
}

/** The path of the server's `external-url`, without a trailing slash. Workers know it too. */
export const BASE_PATH = basePathOf(import.meta.url);
