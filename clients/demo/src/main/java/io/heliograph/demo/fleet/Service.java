package io.heliograph.demo.fleet;

import io.heliograph.demo.simulation.RandomValues;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A service of a fleet. Its name is unique there. Immutable once its fleet is built. */
public final class Service {
  /** How a service receives its work. */
  public enum Protocol {
    HTTP,
    GRPC,
    KAFKA
  }

  static final int ENTRY_TIER = 0;

  /** The first tier whose services call no others. */
  static final int LEAF_TIER = 4;

  static final int CORE_TIER = 5;
  static final List<String> NOUNS =
      List.of("Item Profile Quote Status Rule Batch Limit Offer Token Event".split(" "));
  private static final List<String> VERBS =
      List.of("Get List Update Create Check Search Resolve Delete".split(" "));

  private final String namespace;
  private final String name;
  private final Protocol protocol;
  private final List<String> attributeKeys;
  private final List<Operation> operations;

  /** Calls go only to higher tiers, so they form no cycle. */
  final int tier;

  /** The share of requests that fail without a fault. */
  final double errorRatio;

  /** The services that call this one, directly or not, and itself. */
  final Set<Service> upstream = new HashSet<>();

  Service(String namespace, String role, int tier, RandomValues random) {
    this.namespace = namespace;
    this.name = namespace + "-" + role;
    this.tier = tier;
    if (role.equals("worker") || role.equals("consumer")) {
      this.protocol = Protocol.KAFKA;
    } else {
      this.protocol = tier != ENTRY_TIER && random.chance(0.6) ? Protocol.GRPC : Protocol.HTTP;
    }
    this.errorRatio = Math.min(0.01, random.logNormal(0.0002, 1.2));
    this.attributeKeys =
        Stream.of("kind", "plan", "shard", "flag")
            .limit(random.below(3) == 0 ? 4 : 3)
            .map(field -> "app." + packageName() + "." + field)
            .toList();
    this.operations = chooseOperations(random);
  }

  private List<Operation> chooseOperations(RandomValues random) {
    int count = protocol == Protocol.KAFKA ? 2 : 3 + (int) random.logNormal(9.5, 0.75);
    return random
        .shuffled(IntStream.range(0, VERBS.size() * NOUNS.size()).boxed().toList())
        .stream()
        .limit(count)
        .map(i ->
            new Operation(
                this,
                VERBS.get(i % VERBS.size()),
                NOUNS.get(i / VERBS.size()),
                random.logNormal(6e6, 0.7)))
        .toList();
  }

  public String namespace() {
    return namespace;
  }

  public String name() {
    return name;
  }

  /** The package of its code, such as {@code billing.core}. */
  public String packageName() {
    return name.replace('-', '.');
  }

  public Protocol protocol() {
    return protocol;
  }

  /** The span attributes that only this service has. */
  public List<String> attributeKeys() {
    return attributeKeys;
  }

  public List<Operation> operations() {
    return operations;
  }

  /** The expected rate of requests or messages, in both environments. */
  public double requestsPerSecond() {
    return operations.stream().mapToDouble(operation -> operation.requestsPerSecond).sum();
  }

  @Override
  public String toString() {
    return name;
  }
}
