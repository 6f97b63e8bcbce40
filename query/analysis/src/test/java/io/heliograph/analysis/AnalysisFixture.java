package io.heliograph.analysis;

import io.heliograph.logindex.LogIndexConfig;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.ShardedFixture;
import io.heliograph.tracestore.TraceStoreConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** Servers with the query service and all analyses. */
public final class AnalysisFixture {

  public static final QueryFixture.Setup SETUP =
      QueryFixture.Setup.DEFAULT.with(_ -> Analyses.features());

  /** Has small pages, and a stored sample with half of the ordinary items and all failed ones. */
  public static final QueryFixture.Setup SAMPLING =
      new QueryFixture.Setup(
          new TraceStoreConfig(
              SETUP.traces().quietTime(), 200, SETUP.traces().pages().sampling(1_000)),
          new LogIndexConfig(200, SETUP.logs().pages().sampling(1_000)),
          SETUP.timeout(),
          SETUP.metrics(),
          SETUP.features());

  private AnalysisFixture() {}

  public static QueryFixture server(Path directory) {
    return new QueryFixture(directory, SETUP);
  }

  /** Brings the rollups of all analyses up to date with a server's written pages. */
  public static void rollUp(QueryFixture server) {
    try {
      server.shards().local().traces().rollups().updateAll(Analyses.spanRollups());
      server.shards().local().logs().rollups().updateAll(Analyses.logRollups());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static ShardedFixture cluster(Path directory, int shards) {
    return new ShardedFixture(directory, shards, SETUP);
  }
}
