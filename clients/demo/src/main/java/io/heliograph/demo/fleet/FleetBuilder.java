package io.heliograph.demo.fleet;

import io.heliograph.demo.simulation.RandomValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Chooses a fleet's calls and its heavy-tailed traffic. Confined to one thread, and used once. */
final class FleetBuilder {
  private static final List<String> NAMESPACES =
      List.of(
          """
          accounts ads billing cart catalog chat checkout content delivery fraud geo growth identity
          inventory invoices loyalty media notify orders partners payments pricing promo ranking
          returns reviews search shipping support tax
          """
              .split("\\s"));

  /** The services of each namespace, by tier. */
  private static final List<List<String>> ROLES =
      List.of(
          List.of("web", "api", "gateway"),
          List.of("flow", "planner", "worker"),
          List.of("manager", "rules", "engine", "consumer"),
          List.of("resolver", "scorer", "sync", "lookup"),
          List.of("store", "index", "reader", "history", "config"),
          List.of("core"));

  private final FleetShape shape;
  private final RandomValues random;
  private final List<String> namespaces;
  private final List<Service> services = new ArrayList<>();

  FleetBuilder(FleetShape shape) {
    this.shape = shape;
    this.random = new RandomValues(shape.seed());
    this.namespaces = NAMESPACES.subList(0, shape.services() / FleetShape.SERVICES_PER_NAMESPACE);
  }

  Fleet build() {
    for (int tier = 0; tier < ROLES.size(); tier++) {
      for (String namespace : namespaces) {
        for (String role : ROLES.get(tier)) {
          services.add(new Service(namespace, role, tier, random));
        }
      }
    }
    matching(service -> service.tier != Service.ENTRY_TIER).forEach(this::addCallers);
    choose(shape.scaled(3), service -> service.tier == Service.CORE_TIER)
        .forEach(this::makeHotSpot);
    List<Database> shared = List.of(sharedDatabase("main-db"), sharedDatabase("customer-db"));
    namespaces.forEach(this::addOwnDatabases);
    setRates();
    return new Fleet(
        shape,
        services,
        shared,
        IntStream.range(0, shape.scaled(300)).mapToObj(Node::numbered).toList());
  }

  /** Most services have a few callers, mainly in their namespace. A core service has up to 120. */
  private List<Service> chooseCallers(Service callee) {
    boolean isCore = callee.tier == Service.CORE_TIER;
    int count =
        isCore
            ? Math.min(shape.scaled(120), 4 + (int) random.logNormal(14, 1))
            : 1 + (int) random.logNormal(1.5, 0.7);
    List<Service> all = matching(caller -> caller.tier < Math.min(callee.tier, Service.LEAF_TIER));
    List<Service> near =
        all.stream().filter(caller -> caller.namespace().equals(callee.namespace())).toList();
    return IntStream.range(0, count)
        .mapToObj(_ -> random.of(!isCore && random.chance(0.8) ? near : all))
        .toList();
  }

  /** Gives each operation a caller, and each caller an operation. Later operations are rarer. */
  private void addCallers(Service callee) {
    List<Service> callers = chooseCallers(callee);
    List<Operation> operations = callee.operations();
    for (int i = 0; i < Math.max(operations.size(), callers.size()); i++) {
      int rank = i % operations.size();
      double chance = Math.clamp(1.8 / (1 + rank), callee.tier == Service.CORE_TIER ? 0.7 : 0, 1);
      int repeats = random.chance(0.03) ? 2 + random.below(8) : 1;
      Operation from = random.popular(callers.get(i % callers.size()).operations());
      from.calls.add(new Call(operations.get(rank), chance, repeats, random.chance(0.7)));
    }
  }

  /** Makes many services need this one in every request, as they would an authorization service. */
  private void makeHotSpot(Service core) {
    for (Service caller :
        choose(Math.min(70, shape.scaled(210)), one -> one.tier < Service.LEAF_TIER)) {
      Call call = new Call(random.popular(core.operations().subList(0, 3)), 1, 1, true);
      caller.operations().forEach(operation -> operation.calls.add(call));
    }
  }

  private Database sharedDatabase(String name) {
    Database database = new Database(name, "postgresql", 3e6);
    connect(database, choose(shape.scaled(80), service -> service.tier != Service.ENTRY_TIER));
    return database;
  }

  private void addOwnDatabases(String namespace) {
    Predicate<Service> isBackend =
        service -> service.tier > 1 && service.namespace().equals(namespace);
    connect(new Database(namespace + "-db", "postgresql", 2e6), choose(5, isBackend));
    connect(new Database(namespace + "-cache", "redis", 4e5), choose(4, isBackend));
  }

  private void connect(Database database, List<Service> clients) {
    for (Service client : clients) {
      for (int i = 0; i < client.operations().size(); i++) {
        if (i == 0 || random.chance(0.6)) {
          String table =
              client.namespace() + "_" + Service.NOUNS.get(i % 3).toLowerCase(Locale.ROOT);
          client
              .operations()
              .get(i)
              .calls
              .add(new Call(Statement.reading(database, table), 1, 1, true));
        }
      }
    }
  }

  /** Gives the entries rates that follow a power law, derives the others, and scales them all. */
  private void setRates() {
    List<Service> entries =
        random.shuffled(matching(service -> service.tier == Service.ENTRY_TIER));
    for (int rank = 0; rank < entries.size(); rank++) {
      List<Operation> operations = entries.get(rank).operations();
      for (int i = 0; i < operations.size(); i++) {
        operations.get(i).requestsPerSecond = Math.pow(rank + 2, -1.2) / (i + 1);
      }
    }
    List<Operation> all =
        services.stream().flatMap(service -> service.operations().stream()).toList();
    double spansPerSecond = 0;
    for (Operation operation : all) {
      spansPerSecond += propagate(operation);
    }
    for (Operation operation : all) {
      operation.requestsPerSecond *= shape.spansPerSecond() / spansPerSecond;
    }
  }

  /** Passes an operation's traffic and callers to its callees, and returns its spans per second. */
  private static double propagate(Operation operation) {
    operation.service().upstream.add(operation.service());
    double spansPerSecond = operation.requestsPerSecond;
    for (Call call : operation.calls) {
      double callsPerSecond = operation.requestsPerSecond * call.chance() * call.repeats();
      spansPerSecond += callsPerSecond;
      if (call.target() instanceof Operation callee) {
        callee.requestsPerSecond += callsPerSecond;
        callee.service().upstream.addAll(operation.service().upstream);
      }
    }
    return spansPerSecond;
  }

  private List<Service> choose(int count, Predicate<Service> filter) {
    return random.shuffled(matching(filter)).subList(0, count);
  }

  private List<Service> matching(Predicate<Service> filter) {
    return services.stream().filter(filter).toList();
  }
}
