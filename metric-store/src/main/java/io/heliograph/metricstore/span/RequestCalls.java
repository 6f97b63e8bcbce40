package io.heliograph.metricstore.span;

import io.heliograph.base.encoding.ByteHash;
import io.heliograph.storage.page.Bytes;
import io.heliograph.storage.page.BytesDictionary;
import io.heliograph.storage.table.LongMap;
import io.heliograph.wire.Slice;
import io.heliograph.wire.trace.SpanPeer;
import io.heliograph.wire.trace.SpanView;
import io.heliograph.wire.trace.SqlDriverStep;
import io.heliograph.wire.trace.WirePeerAttributes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects the call ends of one export request, because nested spans can be in any order. Confined
 * to one thread.
 */
final class RequestCalls {

  private static final int SERVER = 2;
  private static final int PRODUCER = 4;

  /**
   * Fixed, so that client and server spans get the same hash on every server and across restarts.
   */
  private static final long SEED = 0xca11;

  /** The index of a span that is not the end of a call. */
  private static final int NO_END = Integer.MAX_VALUE;

  /** The cache of routes is cleared when its keys exceed this size. */
  private static final int ROUTE_BYTES_MAX = 1 << 20;

  private final SpanPeer peer = new SpanPeer();
  private final WirePeerAttributes attributes = new WirePeerAttributes();
  private final Slice noPeer = new Slice();
  private final StepKey routeKey = new StepKey();
  private final BytesDictionary routeKeys = new BytesDictionary();
  private final List<CallRoute> routes = new ArrayList<>();
  private final List<CallEnd> ends = new ArrayList<>();

  /** The index in {@link #ends} of each span of the request. */
  private LongMap indexes = new LongMap(0);

  private Bytes service = Bytes.EMPTY;
  private Bytes environment = Bytes.EMPTY;

  /** Begins a request. */
  void clear() {
    ends.clear();
    indexes = new LongMap(indexes.size());
    if (routeKeys.sizeBytes() > ROUTE_BYTES_MAX) {
      routeKeys.clear();
      routes.clear();
    }
  }

  /** Sets the origin of the following spans. */
  void origin(Bytes ofService, Bytes ofEnvironment) {
    service = ofService;
    environment = ofEnvironment;
    routeKey.origin(service, environment);
  }

  /**
   * @param endUnixNanos selects the call's step. It must be capped at the receive time, because a
   *     step in the future stays in memory until its time has come
   */
  void add(SpanView span, SqlDriverStep driverStep, double weight, long nanos, long endUnixNanos) {
    long trace = ByteHash.hash(span.traceIdLow(), ByteHash.hash(span.traceIdHigh(), SEED));
    long key = ByteHash.hash(span.spanId(), trace);
    int flags = span.statusCode() == OperationSums.ERROR ? CallEnd.ERROR : 0;
    boolean hasParent = span.parentSpanId() != 0 && span.parentSpanId() != span.spanId();
    CallRoute route;
    if (span.kind() == SERVER && hasParent) {
      route = route(Connection.DIRECT, noPeer);
    } else if (SpanPeer.isPossible(span.kind())
        && driverStep.isCall(span.statusCode())
        && peer.read(span.kind(), attributes.wrap(span.attributes())).role()
            != SpanPeer.Role.NONE) {
      route = route(Connection.of(peer.type()), peer.name());
      flags |= roleFlags(span.kind());
    } else {
      var _ = indexes.putIfAbsent(key, NO_END);
      return;
    }
    long parent = hasParent ? ByteHash.hash(span.parentSpanId(), trace) : CallEnd.NO_PARENT;
    var _ = indexes.putIfAbsent(key, ends.size());
    ends.add(new CallEnd(key, parent, flags, route, weight, nanos, endUnixNanos));
  }

  private int roleFlags(int spanKind) {
    if (peer.role() == SpanPeer.Role.CONSUMER) {
      return CallEnd.MESSAGE;
    }
    boolean isMessage = spanKind == PRODUCER || peer.type() == SpanPeer.Type.MESSAGING;
    return CallEnd.CALLER | (isMessage ? CallEnd.MESSAGE : 0);
  }

  private CallRoute route(Connection connection, Slice name) {
    StepKey key = routeKey.with(connection.code(), name);
    int number = routeKeys.add(key.bytes(), 0, key.length());
    if (number == routes.size()) {
      routes.add(new CallRoute(environment, service, connection, StepKey.kept(name)));
    }
    return routes.get(number);
  }

  /** The ends, in the order of the request. */
  List<CallEnd> ends() {
    return ends;
  }

  /** Whether the request has the span with this key. */
  boolean contains(long span) {
    return indexes.get(span) != LongMap.ABSENT;
  }

  /** The span with this key; null if it is not in the request or is not the end of a call. */
  @Nullable CallEnd end(long span) {
    int index = indexes.get(span);
    return index == LongMap.ABSENT || index == NO_END ? null : ends.get(index);
  }
}
