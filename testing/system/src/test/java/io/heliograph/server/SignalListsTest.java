package io.heliograph.server;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.heliograph.ingestlog.Signal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Finds the classes that list the signals by hand, and checks that none lacks one.
 *
 * <p>Most code iterates over {@link Signal} or switches on it, and the compiler checks that. But
 * the query service does not know that type, and the records that shards exchange have one
 * component for each signal. For example, {@code QuotaUse} has {@code traces}, {@code logs} and
 * {@code metrics}. Without a fourth component, a fourth signal would have no quota in a cluster,
 * and nothing would fail. So a class that declares or uses members with all three names must have
 * every signal.
 */
@Tag("lint")
class SignalListsTest {
  private static final List<String> FIRST_SIGNALS = List.of("traces", "logs", "metrics");

  /** The shard map and the deletion API name a signal by its items. */
  private static final Map<String, String> SYNONYMS =
      Map.of("spans", "traces", "logrecords", "logs", "points", "metrics", "datapoints", "metrics");

  /** By signal, the classes that omit it on purpose. Give the reason in a comment. */
  private static final Map<String, Set<String>> OMISSIONS =
      Map.of(
          "profiles",
          Set.of(
              // The shard map gives profiles the periods of log records.
              "base.shard.ShardMapJson",
              "server.shard.ShardAddresses",
              "server.shard.ShardMapChange",
              "server.shard.StoredShardMap",
              // Profiles have no query language, and their reads are an analysis.
              "query.alert.AlertQueries",
              "query.feature.QueryContext",
              "query.plan.QueryPlans",
              // Retention rules do not support them, so their store is never thinned.
              "server.Backend",
              "server.retention.ServerRetention",
              // The server does not profile itself.
              "server.telemetry.SelfTelemetry"));

  /** By top-level class, the names of the members that it declares or uses, in lower case. */
  private static final Map<String, Set<String>> NAMES = new TreeMap<>();

  @BeforeAll
  static void importClasses() {
    new ClassFileImporter()
        .withImportOption(location -> !location.contains("/test-classes/"))
        .withImportOption(location -> !location.contains("-tests.jar"))
        .importPackages(
            "io.heliograph.base.shard",
            "io.heliograph.ingestlog",
            "io.heliograph.receiver",
            "io.heliograph.query",
            "io.heliograph.server",
            "io.heliograph.cli.transfer")
        .forEach(type ->
            NAMES.merge(
                type.getName().replaceAll("^io\\.heliograph\\.|\\$.*", ""),
                names(type),
                (one, other) -> Stream.concat(one.stream(), other.stream()).collect(toSet())));
  }

  private static Set<String> names(JavaClass type) {
    return Stream.concat(
            type.getMembers().stream().map(JavaMember::getName),
            type.getAccessesFromSelf().stream().map(access -> access.getTarget().getName()))
        .map(name -> name.toLowerCase(Locale.ROOT))
        .map(name -> SYNONYMS.getOrDefault(name, name))
        .collect(toSet());
  }

  private static List<String> listsWithout(String signal) {
    return NAMES.entrySet().stream()
        .filter(type -> type.getValue().containsAll(FIRST_SIGNALS))
        .filter(type -> !type.getValue().contains(signal))
        .map(Map.Entry::getKey)
        .toList();
  }

  @Test
  void everyListOfSignals_hasAllSignals() {
    for (String signal : Signal.labels()) {
      assertThat(listsWithout(signal))
          .as("classes that list the signals, but not %s; see CONTRIBUTING.md", signal)
          .containsExactlyInAnyOrderElementsOf(OMISSIONS.getOrDefault(signal, Set.of()));
    }
  }

  @Test
  void aNewSignal_isReportedWhereTheCompilerWouldNotNoticeIt() {
    assertThat(listsWithout("unknown"))
        .contains(
            "base.shard.ShardMap",
            "cli.transfer.Signal",
            "query.admin.ShardStatuses",
            "query.cache.ChangedStore",
            "query.usage.QuotaReads",
            "query.usage.QuotaUse",
            "query.usage.ShardUsage",
            "query.usage.UsageReports",
            "server.shard.ShardMaintenance",
            "server.storage.LoggedChanges");
  }
}
