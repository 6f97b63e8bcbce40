import { useSyncExternalStore } from "react";

/**
 * A value in browser storage, shared by all tabs. If storage is disabled or full, it lasts until
 * the page closes.
 */
export class LocalValue<T> {
  private readonly listeners = new Set<() => void>();
  private text: string | null | undefined;
  private value: T | undefined;
  private hasWriteFailed = false;

  constructor(
    private readonly key: string,
    private readonly parse: (text: string | null) => T,
  ) {}

  /** Whether the last write was persisted. */
  get isPersisted(): boolean {
    return !this.hasWriteFailed;
  }

  /** The same object until it changes. */
  readonly read = (): T => {
    const text = this.hasWriteFailed ? (this.text ?? null) : this.stored();
    if (text !== this.text) {
      this.text = text;
      this.value = this.parse(text);
    }
    return this.value as T;
  };

  write(text: string | null): void {
    try {
      if (text === null) {
        localStorage.removeItem(this.key);
      } else {
        localStorage.setItem(this.key, text);
      }
      this.hasWriteFailed = false;
    } catch {
      this.hasWriteFailed = true;
      this.text = text;
      this.value = this.parse(text);
    }
    this.listeners.forEach((listener) => listener());
  }

  readonly follow = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    addEventListener("storage", listener);
    return () => {
      this.listeners.delete(listener);
      removeEventListener("storage", listener);
    };
  };

  private stored(): string | null {
    try {
      return localStorage.getItem(this.key);
    } catch {
      return null;
    }
  }
}

export function useLocalValue<T>(local: LocalValue<T>): T {
  return useSyncExternalStore(local.follow, local.read);
}
