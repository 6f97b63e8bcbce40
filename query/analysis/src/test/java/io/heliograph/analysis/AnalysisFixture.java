package io.heliograph.analysis;

import io.heliograph.query.QueryFixture;
import io.heliograph.query.ShardedFixture;
import java.nio.file.Path;

/** Servers with the query service and all analyses. */
public final class AnalysisFixture {

  public static final QueryFixture.Setup SETUP =
      QueryFixture.Setup.DEFAULT.with(Analyses::features);

  private AnalysisFixture() {}

  public static QueryFixture server(Path directory) {
    return new QueryFixture(directory, SETUP);
  }

  public static ShardedFixture cluster(Path directory, int shards) {
    return new ShardedFixture(directory, shards, SETUP);
  }
}
