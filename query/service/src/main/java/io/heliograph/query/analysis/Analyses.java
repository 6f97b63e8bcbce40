package io.heliograph.query.analysis;

import io.heliograph.query.correlate.CorrelationApi;
import io.heliograph.query.dependency.DependencyApi;
import io.heliograph.query.errors.ErrorApi;
import io.heliograph.query.errors.scan.ExceptionReads;
import io.heliograph.query.feature.QueryFeature;
import io.heliograph.query.host.HostApi;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.slo.SloApi;
import java.util.List;

/** The features of this module. */
public final class Analyses {

  private Analyses() {}

  /** Returns the features of a server that reads exceptions only for the API. */
  public static List<QueryFeature> features(Shards shards) {
    return features(new ExceptionReads(shards));
  }

  /** Returns the features of a server whose error alerts share {@code exceptions}. */
  public static List<QueryFeature> features(ExceptionReads exceptions) {
    return List.of(
        CorrelationApi.feature(),
        DependencyApi.feature(),
        ErrorApi.feature(exceptions),
        HostApi.feature(),
        SloApi.feature());
  }
}
