/** The fields that determine a span's parent. */
interface Relative {
  readonly id: string;
  readonly parentId: string;
  readonly service: string;
  /** OTLP's number. */
  readonly kind: number;
}

const SERVER = 2;
const CLIENT = 3;

/**
 * The parent of each span; undefined if missing. The parent is the first span with the referenced
 * ID. In Zipkin traces, a server span shares the ID of the calling client span: it becomes a child
 * of the client span, and the parent of spans in its own service that reference the ID.
 *
 * @param byStart all spans, sorted by start time
 */
export function parentsOf<T extends Relative>(
  byStart: readonly T[],
): ReadonlyMap<T, T | undefined> {
  const first = new Map<string, T>();
  const clients = new Map<string, T>();
  for (const span of byStart) {
    putIfAbsent(first, span.id, span);
    if (span.kind === CLIENT) {
      putIfAbsent(clients, span.id, span);
    }
  }
  const callerOf = (span: T) => (span.kind === SERVER ? clients.get(span.id) : undefined);
  /** Of a client's span that shares its ID: the servers' spans by service. */
  const answers = new Map<T, Map<string, T>>();
  for (const span of byStart) {
    const caller = callerOf(span);
    if (caller !== undefined) {
      const ofCaller = answers.get(caller) ?? new Map<string, T>();
      answers.set(caller, ofCaller);
      putIfAbsent(ofCaller, span.service, span);
    }
  }
  const named = (span: T) => {
    const client = clients.get(span.parentId);
    const answered = client && answers.get(client);
    return answered ? (answered.get(span.service) ?? client) : first.get(span.parentId);
  };
  return new Map(byStart.map((span) => [span, callerOf(span) ?? named(span)]));
}

function putIfAbsent<K, V>(map: Map<K, V>, key: K, value: V): void {
  if (!map.has(key)) {
    map.set(key, value);
  }
}
