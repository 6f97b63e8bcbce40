import type {
  AlertEmailJson,
  AlertQuietHoursJson,
  AlertReceiverJson,
  AlertRouteJson,
} from "../api/generated/heliograph/v1/alert_pb";
import { matchersOf, matchersText } from "./matchers";

export type ReceiverKind = Exclude<AlertReceiverJson["type"], undefined | "TYPE_UNSPECIFIED">;

/** The display name and an example address of each receiver type. */
export const KINDS: Readonly<
  Record<ReceiverKind, { readonly name: string; readonly example: string }>
> = {
  TYPE_WEBHOOK: { name: "Webhook", example: "https://hooks.example/…" },
  TYPE_SLACK: { name: "Slack", example: "https://hooks.slack.com/services/…" },
  TYPE_TEAMS: { name: "Microsoft Teams", example: "The URL of a Workflows webhook" },
  TYPE_PAGERDUTY: { name: "PagerDuty", example: "https://events.pagerduty.com/v2/enqueue" },
  TYPE_EMAIL: { name: "E-mail", example: "smtp://mail.example:587" },
  TYPE_ALERTMANAGER: { name: "Alertmanager", example: "http://alertmanager:9093" },
};

/** The form state of a route. */
export interface RouteDraft {
  readonly matchers: string;
  readonly groupBy: string;
  readonly waitNanos: string;
  /** Empty for the default of the receiver's type. */
  readonly intervalNanos: string;
  readonly repeatNanos: string;
  readonly quietHours: readonly AlertQuietHoursJson[];
}

/** The form state of a receiver. */
export interface ReceiverDraft {
  readonly kind: ReceiverKind;
  readonly title: string;
  readonly url: string;
  /** The routing key of PagerDuty, the password of the mail server, or the OAuth client secret. */
  readonly key: string;
  readonly from: string;
  readonly to: string;
  readonly user: string;
  /** Empty for a login with a password. */
  readonly tokenUrl: string;
  readonly clientId: string;
  readonly scope: string;
  readonly routes: readonly RouteDraft[];
  readonly isFallback: boolean;
  readonly isPaused: boolean;
}

export function kindOf({ type }: AlertReceiverJson): ReceiverKind {
  return type !== undefined && type in KINDS ? (type as ReceiverKind) : "TYPE_WEBHOOK";
}

export function routeDraftOf({
  matchers = [],
  groupBy = [],
  groupWaitNanos = "0",
  groupIntervalNanos = "",
  repeatNanos = "0",
  quietHours = [],
}: AlertRouteJson): RouteDraft {
  return {
    matchers: matchersText(matchers),
    groupBy: groupBy.join(", "),
    waitNanos: String(groupWaitNanos),
    intervalNanos: String(groupIntervalNanos),
    repeatNanos: String(repeatNanos),
    quietHours,
  };
}

export function receiverDraftOf(json: AlertReceiverJson): ReceiverDraft {
  const {
    title = "",
    url = "",
    routingKey,
    email: { from = "", to = [], user = "", password = "", oauth2 = {} } = {},
    routes = [],
    fallback = false,
    paused = false,
  } = json;
  const { tokenUrl = "", clientId = "", clientSecret, scope = "" } = oauth2;
  return {
    kind: kindOf(json),
    title,
    url,
    key: routingKey ?? clientSecret ?? password,
    from,
    to: to.join(", "),
    user,
    tokenUrl,
    clientId,
    scope,
    routes: routes.map(routeDraftOf),
    isFallback: fallback,
    isPaused: paused,
  };
}

/** Builds the document, without unset options or fields of other receiver types. */
export function receiverOf(draft: ReceiverDraft): AlertReceiverJson {
  const { kind, key } = draft;
  return {
    title: titleOf(draft),
    type: kind,
    url: draft.url.trim(),
    ...(kind === "TYPE_PAGERDUTY" && { routingKey: key.trim() }),
    ...(kind === "TYPE_EMAIL" && {
      email: {
        from: draft.from.trim(),
        to: listOf(draft.to),
        user: draft.user.trim(),
        ...loginOf(draft),
      },
    }),
    ...(draft.routes.length > 0 && { routes: draft.routes.map((route) => routeOf(route, kind)) }),
    ...(draft.isFallback && { fallback: true }),
    ...(draft.isPaused && { paused: true }),
  };
}

function loginOf({ key, tokenUrl, clientId, scope }: ReceiverDraft): AlertEmailJson {
  return tokenUrl.trim() === ""
    ? { password: key }
    : {
        oauth2: {
          tokenUrl: tokenUrl.trim(),
          clientId: clientId.trim(),
          clientSecret: key,
          ...(scope !== "" && { scope }),
        },
      };
}

function routeOf(route: RouteDraft, kind: ReceiverKind): AlertRouteJson {
  return {
    matchers: matchersOf(route.matchers) ?? [],
    quietHours: [...route.quietHours],
    ...(kind !== "TYPE_ALERTMANAGER" && {
      groupBy: listOf(route.groupBy),
      groupWaitNanos: route.waitNanos,
      ...(route.intervalNanos !== "" && { groupIntervalNanos: route.intervalNanos }),
      repeatNanos: route.repeatNanos,
    }),
  };
}

function listOf(text: string): string[] {
  return text.split(/[\s,;]+/).filter((one) => one !== "");
}

function titleOf({ kind, title, url }: ReceiverDraft): string {
  const host =
    kind === "TYPE_WEBHOOK" || kind === "TYPE_ALERTMANAGER"
      ? /^https?:\/\/(?:[^/?#]*@)?([^/:?#]+)/.exec(url.trim())?.[1]
      : undefined;
  return title.trim() || (host ?? KINDS[kind].name);
}

/** Whether the required fields are filled in. The server validates the rest. */
export function isWhole({ kind, url, key, from, to, routes }: ReceiverDraft): boolean {
  const hasEnough =
    kind === "TYPE_PAGERDUTY"
      ? key.trim() !== ""
      : kind === "TYPE_EMAIL"
        ? [url, from, to].every((one) => one.trim() !== "")
        : /^(https?:\/\/.|\$\{secret:)/.test(url.trim());
  return hasEnough && routes.every((route) => matchersOf(route.matchers) !== undefined);
}

export function namesSecret(text: string): boolean {
  return text.includes("${secret:");
}

/** The field whose value must become a secret before the receiver is saved. */
export function unnamedSecret(draft: ReceiverDraft): "url" | "key" | undefined {
  const field =
    draft.kind === "TYPE_SLACK" || draft.kind === "TYPE_TEAMS"
      ? "url"
      : draft.kind === "TYPE_PAGERDUTY" || draft.kind === "TYPE_EMAIL"
        ? "key"
        : undefined;
  return field && draft[field] !== "" && !namesSecret(draft[field]) ? field : undefined;
}

/** Which alerts a receiver gets, in a few words; empty if it gets all at any time. */
export function routesText({ routes = [], fallback }: AlertReceiverJson): string {
  const each = routes.map(
    (route) =>
      (matchersText(route.matchers ?? []) || "every alert") +
      (route.quietHours?.length ? " (quiet hours)" : ""),
  );
  return [fallback ? "fallback" : "", each.join(" or ")].filter((one) => one !== "").join(": ");
}
