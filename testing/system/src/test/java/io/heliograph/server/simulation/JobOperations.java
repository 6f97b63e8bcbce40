package io.heliograph.server.simulation;

import com.google.protobuf.TextFormat;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.ingestlog.Signal;
import io.heliograph.server.simulation.Model.Removal;
import io.heliograph.server.simulation.RetentionOperations.PassTime;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import java.time.Instant;
import tools.jackson.databind.JsonNode;

/**
 * The operations on recorded activity. Each job has a service of its own, which also has traffic.
 */
final class JobOperations {
  /** The model has no batches in this tenant. */
  static final String TENANT = "jobs";

  static final int RUNS = 2;

  private JobOperations() {}

  static String service(int job) {
    return "worker-%02d".formatted(job);
  }

  static String name(int job) {
    return "task-%02d".formatted(job);
  }

  /**
   * Runs a job, and lets the leader record it. That needs anomaly detection, which is enabled only
   * meanwhile, because it would score every ten seconds of the weeks that other steps skip.
   */
  record RunJob(int job) implements Operation {
    @Override
    public void apply(World world) throws Exception {
      if (!world.bucket.isAvailable() || world.model.sizeLimited.contains(Signal.TRACES)) {
        return;
      }
      Client client = world.client(TENANT);
      Instant ran = world.now();
      stateSchedule(client);
      for (int run = 0; run < RUNS; run++) {
        client.send(span(name(job), "INTERNAL", world.now()));
      }
      client.send(span("order", "SERVER", world.now()));
      // States pause for up to five hours after the gap of a disaster.
      new PassTime("6h").apply(world);
      restart(world, true);
      Waits.until(
          "the recording of " + name(job),
          () -> {
            world.runRounds(1);
            return ActivityChecks.isRecorded(world.client(TENANT), job);
          });
      world.model.jobs.put(job, ran);
      ActivityChecks.checkRuns(world);
      restart(world, false);
      world.settle();
    }

    /** A job with a schedule is listed however old its runs are. */
    private void stateSchedule(Client client) {
      String json =
          "{\"service\": \"%s\", \"operation\": \"%s\", \"cron\": \"0 0 29 2 *\"}"
              .formatted(service(job), name(job));
      var _ =
          client.call(
              "DocumentService/PutDocument",
              "key {kind: 'job-schedule' name: '%d'} json: '%s'",
              job,
              json);
    }

    private ExportTraceServiceRequest span(String name, String kind, Instant time)
        throws TextFormat.ParseException {
      return TextFormat.parse(
          """
          resource_spans {
            resource {attributes {key: 'service.name' value {string_value: '%1$s'}}}
            scope_spans {spans {trace_id: '%4$016x' span_id: 'the span' name: '%2$s' kind: SPAN_KIND_%3$s
              start_time_unix_nano: %4$d end_time_unix_nano: %4$d}}
          }
          """
              .formatted(service(job), name, kind, UnixNanos.of(time)),
          ExportTraceServiceRequest.class);
    }

    private static void restart(World world, boolean withDetection) {
      world.servers.stop();
      world.servers.set("detection.enabled", Boolean.toString(withDetection));
      world.start();
    }
  }

  /**
   * Deletes a job's spans, even if they have expired: by service if its number is odd, or else by
   * name.
   */
  record DeleteJob(int job) implements Operation {
    boolean includesTraffic() {
      return job % 2 == 1;
    }

    String text() {
      return includesTraffic() ? service(job) : name(job);
    }

    @Override
    public void apply(World world) {
      if (!world.model.jobs.containsKey(job) || !world.bucket.isAvailable()) {
        return;
      }
      Instant now = world.now();
      JsonNode response =
          world
              .client(TENANT)
              .call(
                  "AdminService/DeleteSpans",
                  "filter {condition {intrinsic: '%s' comparison: COMPARISON_EQUAL value {string_value: '%s'}}}",
                  includesTraffic() ? "service" : "name",
                  text());
      world.model.jobDeletions.putIfAbsent(job, Removal.of(now, Client.warnings(response)));
      world.model.deduplicatedSince = world.now();
    }
  }
}
