import type { TailRecords } from "../../api/logs";
import type { LogLanguage } from "../source";
import type { TailEvent } from "./resumingTail";

/** Messages from the page to the tail worker: the query to follow, then an acknowledgement after each batch. */
export type TailRequest =
  | {
      readonly kind: "follow";
      readonly tenant: string;
      readonly environment: string;
      /** See `HttpClient.filter`. */
      readonly serviceFilter: string;
      readonly language: LogLanguage;
      readonly query: string;
    }
  | { readonly kind: "taken" };

export type TailReply =
  { readonly kind: "arrived"; readonly batch: TailRecords } | Exclude<TailEvent, { kind: "part" }>;
