package io.heliograph.cluster;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.time.Duration;
import java.util.List;

/**
 * A server's status, as sent in its heartbeats.
 *
 * @param lag how far its slowest store is behind the log
 * @param failure the reason why it is not ready; empty if it is
 */
public record ServerReport(Identity identity, Duration lag, String failure, List<Store> stores) {

  public ServerReport {
    stores = List.copyOf(stores);
  }

  /**
   * The properties that do not change while a server runs.
   *
   * @param name the name shown to operators
   * @param address the address of its query port, as {@code http://HOST:PORT}
   */
  public record Identity(String name, String address, String version, long startUnixNanos) {}

  /**
   * The progress of one store.
   *
   * @param lagFrames how many frames the server knew of that the store had not applied
   */
  public record Store(
      String name, long appliedOffset, long checkpointedOffset, long lagFrames, long sizeBytes) {}

  /** Whether all stores run, with all but the latest acknowledged data searchable. */
  public boolean isReady() {
    return failure.isEmpty();
  }

  void encode(ByteOutput out) {
    out.string(identity.name());
    out.string(identity.address());
    out.string(identity.version());
    out.u64(identity.startUnixNanos());
    out.varint(lag.toMillis());
    out.string(failure);
    out.list(
        stores,
        store -> {
          out.string(store.name());
          out.varint(store.appliedOffset());
          out.varint(store.checkpointedOffset());
          out.varint(store.lagFrames());
          out.varint(store.sizeBytes());
        });
  }

  static ServerReport decode(ByteInput in) {
    Identity identity = new Identity(in.string(), in.string(), in.string(), in.u64());
    Duration lag = Duration.ofMillis(in.varint());
    String failure = in.string();
    List<Store> stores =
        in.list(() -> new Store(in.string(), in.varint(), in.varint(), in.varint(), in.varint()));
    return new ServerReport(identity, lag, failure, stores);
  }
}
