package io.heliograph.cli.shard;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.api.v1.ChangeShardsRequest;
import io.heliograph.api.v1.ListShardsResponse;
import io.heliograph.api.v1.ShardSpec;
import io.heliograph.cli.option.DurationConverter;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.client.HeliographClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** {@code heliograph shards add SHARD...}. */
@Command(
    name = "add",
    description = "Adds shards whose servers are running, or updates their addresses.")
final class AddShardsCommand extends ServerCommand {

  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

  /** The errors of a cluster that is still starting. */
  private static final Set<Status.Code> TRANSIENT =
      Set.of(Status.Code.UNAVAILABLE, Status.Code.FAILED_PRECONDITION, Status.Code.ABORTED);

  @Parameters(
      paramLabel = "SHARD",
      arity = "1..*",
      converter = SpecConverter.class,
      description =
          "NUMBER[@TOPIC][=URL,...]; by default the topic follows from the number, and the URLs from its heartbeats")
  private List<ShardSpec> added = new ArrayList<>();

  @Option(
      names = "--remove",
      paramLabel = "NUMBER",
      split = ",",
      description = "shards to remove in the same change, such as 0")
  private List<Integer> removed = new ArrayList<>();

  @Option(
      names = "--now",
      description = "on a new cluster without telemetry, apply the first map without a delay")
  private boolean isNow;

  @Option(
      names = "--wait",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      description = "keep trying for this long while the servers are not ready, such as 5m")
  private Duration wait = Duration.ZERO;

  AddShardsCommand(Environment environment) {
    super(environment);
  }

  /** Parses a shard. The server validates the topic and the URLs. */
  static final class SpecConverter implements ITypeConverter<ShardSpec> {
    private static final Pattern SPEC = Pattern.compile("(\\d{1,9})(?:@([^=]+))?(?:=(.+))?");

    @Override
    public ShardSpec convert(String text) {
      Matcher spec = SPEC.matcher(text);
      if (!spec.matches()) {
        throw new TypeConversionException(
            "'" + text + "' (expected: a shard such as 1 or 1=http://HOST:PORT)");
      }
      return ShardSpec.newBuilder()
          .setNumber(Integer.parseInt(spec.group(1)))
          .setTopic(Objects.toString(spec.group(2), ""))
          .addAllAddresses(
              spec.group(3) == null ? List.of() : List.of(spec.group(3).split(",", -1)))
          .build();
    }
  }

  @Override
  public Integer call() throws InterruptedException {
    ChangeShardsRequest request =
        ChangeShardsRequest.newBuilder()
            .addAllAdd(added)
            .addAllRemove(removed)
            .setNow(isNow)
            .build();
    new ShardMapView(change(request)).print(output);
    return ExitStatus.FOUND;
  }

  private ListShardsResponse change(ChangeShardsRequest request) throws InterruptedException {
    long startNanos = System.nanoTime();
    while (true) {
      // A new connection each time avoids the growing reconnection delay of a failed one.
      try (HeliographClient client = server.connect()) {
        return client.clusterService().changeShards(request).getMap();
      } catch (StatusRuntimeException e) {
        if (!TRANSIENT.contains(e.getStatus().getCode())
            || Duration.ofNanos(System.nanoTime() - startNanos).compareTo(wait) >= 0) {
          throw e;
        }
      }
      Thread.sleep(RETRY_PAUSE);
    }
  }
}
