import type { Page } from "playwright-core";

/** Keeps a page's requests to some addresses waiting. @returns what lets them pass, and all later ones */
export async function holdBack(page: Page, addresses: string): Promise<() => void> {
  let release = () => {};
  const held = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route(addresses, (route) => held.then(() => route.fallback()));
  return release;
}
