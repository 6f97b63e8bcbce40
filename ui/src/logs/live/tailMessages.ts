import type { Arrived } from "../../api/logs";
import type { LogLanguage } from "../source";
import type { TailEvent } from "./resumingTail";

/** What the page tells the tail's worker: what to follow, then after each batch that it has taken it. */
export type TailRequest =
  | {
      readonly kind: "follow";
      readonly tenant: string;
      readonly language: LogLanguage;
      readonly query: string;
    }
  | { readonly kind: "taken" };

export type TailReply =
  { readonly kind: "arrived"; readonly batch: Arrived } | Exclude<TailEvent, { kind: "part" }>;
