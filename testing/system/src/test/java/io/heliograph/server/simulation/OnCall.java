package io.heliograph.server.simulation;

import io.heliograph.base.time.UnixNanos;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/** The documents of one operation, which it deletes at its end. Confined to one thread. */
final class OnCall implements AutoCloseable {

  /** The model does not know this tenant, nor its series and incidents. */
  private static final String TENANT = "on-call";

  private final World world;
  private final String name;
  private final SequencedMap<String, Long> versionsByKind = new LinkedHashMap<>();

  /**
   * @param name that of each document
   */
  OnCall(World world, String name) {
    this.world = world;
    this.name = name;
  }

  Client client() {
    return world.client(TENANT);
  }

  /** The current value of a PromQL query; 0 if it has none. */
  double value(String query) {
    return client()
        .call(
            "MetricService/Query",
            "query: '%s' start_unix_nano: %d",
            query,
            UnixNanos.of(world.now()))
        .at("/series/0/values/0")
        .asDouble(0);
  }

  /** Sends all alerts to {@link World#probes}. */
  void putReceiver() {
    put(
        "alert-receiver",
        """
        {"title": "On call", "type": "TYPE_WEBHOOK", "url": "%s"}\
        """
            .formatted(world.probes.url()));
  }

  void put(String kind, String json) {
    versionsByKind.put(
        kind,
        client()
            .call(
                "DocumentService/PutDocument",
                "key {kind: '%s' name: '%s'} json: '%s'",
                kind,
                name,
                json)
            .findPath("version")
            .asLong());
  }

  @Override
  public void close() {
    for (Map.Entry<String, Long> version : versionsByKind.reversed().entrySet()) {
      var _ =
          client()
              .call(
                  "DocumentService/DeleteDocument",
                  "key {kind: '%s' name: '%s'} base_version: %d",
                  version.getKey(),
                  name,
                  version.getValue());
    }
  }
}
