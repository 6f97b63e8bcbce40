package io.heliograph.server.simulation;

import io.heliograph.ingestlog.Signal;
import io.heliograph.server.simulation.Batch.Category;
import io.heliograph.server.simulation.RetentionModel.Rule;
import io.heliograph.testkit.otlp.OtlpValues;
import java.time.Instant;
import java.util.Optional;

/** The operations that decide how long data stays. */
final class RetentionOperations {

  private RetentionOperations() {}

  /** Lets time pass while the servers run. */
  record PassTime(String time) implements Operation {
    @Override
    public void apply(World world) {
      // Real time would not skip the work of the next seconds.
      world.runRounds(2);
      world.clock.skip(SimulatedClock.duration(time));
      world.settle();
    }
  }

  record SaveRule(Signal signal, Category category, String period) implements Operation {
    @Override
    public void apply(World world) {
      Rule rule = new Rule(signal, category);
      world.model.retention(world.tenant).change(rule, Optional.of(period), world.now());
      new RuleDocuments(world.client(world.tenant)).save(rule, period);
    }
  }

  record DeleteRule(Signal signal, Category category) implements Operation {
    @Override
    public void apply(World world) {
      Rule rule = new Rule(signal, category);
      if (world.model.retention(world.tenant).rules().containsKey(rule)) {
        world.model.retention(world.tenant).change(rule, Optional.empty(), world.now());
        new RuleDocuments(world.client(world.tenant)).delete(rule);
      }
    }
  }

  record KeepTrace(int batch, String period) implements Operation {
    @Override
    public void apply(World world) {
      Optional<Item> span = world.model.stored(batch, Signal.TRACES);
      if (span.isPresent() && world.read(span.get()).hasOnce(span.get())) {
        Batch kept = span.get().batch;
        world
            .model
            .retention(kept.tenant())
            .keep(kept, SimulatedClock.duration(period), world.now());
        var _ =
            world
                .client(kept.tenant())
                .call(
                    "RetentionService/KeepTrace",
                    "trace_id: '%s' period: '%s'",
                    OtlpValues.hex(kept.traceId()),
                    period);
      }
    }
  }

  record ReleaseTrace(int batch) implements Operation {
    @Override
    public void apply(World world) {
      Instant now = world.now();
      world
          .model
          .item(batch, Signal.TRACES)
          .map(span -> span.batch)
          .filter(kept ->
              world.model.retention(kept.tenant()).isKept(kept, now.plus(RetentionModel.DELAY)))
          .ifPresent(kept -> {
            world.model.retention(kept.tenant()).release(kept, now);
            var _ =
                world
                    .client(kept.tenant())
                    .call(
                        "RetentionService/ReleaseTrace",
                        "trace_id: '%s'",
                        OtlpValues.hex(kept.traceId()));
          });
    }
  }

  /** Restarts with another retention for all signals. */
  record SetRetention(String period) implements Operation {
    @Override
    public void apply(World world) {
      world.servers.stop();
      world.model.expire(world.now());
      world.setRetention(period);
      world.start();
      // A period that would take most of a tenant's data waits for retention-delay.
      new PassTime("1h").apply(world);
    }
  }

  /** Restarts with a size limit that holds only a few partitions or blocks. */
  record LimitSize(Signal signal, String size) implements Operation {
    @Override
    public void apply(World world) {
      world.servers.stop();
      world.servers.set(World.nameOf(signal) + ".max-size", size);
      world.model.sizeLimited.add(signal);
      world.start();
      // A limit that would take most of the store waits for retention-delay.
      new PassTime("1h").apply(world);
    }
  }

  /**
   * Runs for half an hour with a size limit that holds nothing, and then restores the default. The
   * model is unchanged, so any loss fails the checks. The signal must have data and no limit.
   */
  record MistypeLimit(Signal signal) implements Operation {
    @Override
    public void apply(World world) {
      restart(world, "100B");
      new PassTime("30m").apply(world);
      Waits.until(
          "the alert",
          () -> {
            world.runRounds(1);
            return world.alerts().contains("HeliographLimitLowered");
          });
      restart(world, "100GiB");
    }

    private void restart(World world, String size) {
      world.servers.stop();
      world.servers.set(World.nameOf(signal) + ".max-size", size);
      world.start();
    }
  }

  /** Requires a removal, which the model only allows. Only regression tests use this. */
  record ExpectRemoved(int batch, Signal signal) implements Operation {
    @Override
    public void apply(World world) {
      Item item = world.model.item(batch, signal).orElseThrow();
      Waits.until(
          "the removal of " + item,
          () -> {
            world.runRounds(1);
            return world.read(item).valuesOf(item).isEmpty();
          });
    }
  }
}
