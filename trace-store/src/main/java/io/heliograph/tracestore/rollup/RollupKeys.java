package io.heliograph.tracestore.rollup;

import io.heliograph.tracestore.red.GraphNode;
import io.heliograph.tracestore.red.RedKey;
import io.heliograph.wire.trace.OtherNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Numbers the keys of a rollup. Each service has its own cardinality limit, above which its new
 * span names and peers share an overflow key. A key that was admitted is therefore counted
 * completely. Confined to one thread.
 */
final class RollupKeys {

  /** The limit for a service's operations, and separately for its calls. */
  static final int PER_SERVICE = 2_000;

  /** The limit in a merged rollup, which has the names of up to a day. */
  static final int PER_SERVICE_MERGED = 5_000;

  /** A key counts once more for this many bytes of its names. */
  private static final int BYTES_PER_KEY = 256;

  private record Owner(RedTable table, String namespace, String service) {}

  private final List<RedKey> keys = new ArrayList<>();
  private final Map<RedKey, Integer> numbers = new HashMap<>();
  private final Map<Owner, Integer> weightByOwner = new HashMap<>();
  private final int perService;
  private int totalWeight;

  RollupKeys(List<RedKey> known) {
    this(known, PER_SERVICE);
  }

  RollupKeys(List<RedKey> known, int perService) {
    this.perService = perService;
    known.forEach(this::add);
  }

  List<RedKey> list() {
    return keys;
  }

  /** The number of keys, in which long ones count several times. */
  int weight() {
    return totalWeight;
  }

  /** The number of a key, or of the overflow key that replaces it. */
  int number(RedKey key) {
    Integer known = numbers.get(key);
    if (known != null) {
      return known;
    }
    int weight = weightByOwner.getOrDefault(owner(key), 0);
    // A peer service such as "webhooks" can have any number of hosts, and must keep its node.
    RedKey wanted =
        weight >= perService / 2 && key instanceof RedKey.Calls calls
            ? calls.withOtherAddress()
            : key;
    RedKey admitted = weight < perService || numbers.containsKey(wanted) ? wanted : overflow(key);
    known = numbers.get(admitted);
    return known != null ? known : add(admitted);
  }

  private int add(RedKey key) {
    int weight = 1 + key.textBytes() / BYTES_PER_KEY;
    weightByOwner.merge(owner(key), weight, Integer::sum);
    totalWeight += weight;
    numbers.put(key, keys.size());
    keys.add(key);
    return keys.size() - 1;
  }

  private static Owner owner(RedKey key) {
    return switch (key) {
      case RedKey.Spans spans ->
          new Owner(RedTable.SPANS, spans.namespace(), spans.service().utf8());
      case RedKey.Calls calls -> {
        GraphNode node = calls.from().isService() ? calls.from() : calls.to();
        yield new Owner(RedTable.CALLS, node.namespace(), node.name());
      }
    };
  }

  private static RedKey overflow(RedKey key) {
    return switch (key) {
      case RedKey.Spans spans -> spans.overflow();
      case RedKey.Calls calls ->
          new RedKey.Calls(
              key.environment(),
              overflow(calls.from()),
              overflow(calls.to().equals(GraphNode.NONE) ? calls.peer() : calls.to()),
              GraphNode.NONE,
              false,
              "");
    };
  }

  private static GraphNode overflow(GraphNode node) {
    return node.isService() ? node : new GraphNode(node.type(), OtherNames.NAME);
  }
}
