/**
 * The values that a regular expression finds in texts: its group `value`, else its first group, else all of a text that matches.
 *
 * @param regex `/…/flags`, or without slashes one that has to match all of a text
 */
export function extract(regex: string, texts: readonly string[]): string[] {
  const [, source = `^(?:${regex})$`, flags = ""] = /^\/([^]*)\/([gims]*)$/.exec(regex) ?? [];
  const pattern = new RegExp(source, flags);
  return texts.flatMap((text) => {
    const matches = pattern.global
      ? [...text.matchAll(pattern)]
      : [pattern.exec(text)].filter((one) => one !== null);
    const named = matches.flatMap((one) => one.groups?.value ?? []);
    return named.length > 0
      ? named
      : matches.flatMap((one) =>
          one.length > 1 ? (one.slice(1).find((group) => group !== undefined) ?? []) : text,
        );
  });
}
