package io.heliograph.cluster;

import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * How a server is, as it tells the others.
 *
 * @param lag how long ago the newest heartbeat was sent that all its stores have passed
 * @param trouble why it should not be asked; empty if it may
 */
public record ServerReport(Identity identity, Duration lag, String trouble, List<Store> stores) {

  public ServerReport {
    stores = List.copyOf(stores);
  }

  /**
   * The facts that don't change while a server runs.
   *
   * @param name by which people know it
   * @param address of its query port, as {@code http://HOST:PORT}
   */
  public record Identity(String name, String address, String version, long startUnixNanos) {}

  /**
   * One of its stores.
   *
   * @param lagFrames how many frames the server knew of that the store had not applied
   */
  public record Store(
      String name, long appliedOffset, long checkpointedOffset, long lagFrames, long sizeBytes) {}

  /** Whether it finds all that was acknowledged until shortly. */
  public boolean isReady() {
    return trouble.isEmpty();
  }

  void encode(ByteOutput out) {
    out.string(identity.name());
    out.string(identity.address());
    out.string(identity.version());
    out.u64(identity.startUnixNanos());
    out.varint(lag.toMillis());
    out.string(trouble);
    out.varint(stores.size());
    for (Store store : stores) {
      out.string(store.name());
      out.varint(store.appliedOffset());
      out.varint(store.checkpointedOffset());
      out.varint(store.lagFrames());
      out.varint(store.sizeBytes());
    }
  }

  static ServerReport decode(ByteInput in) {
    Identity identity = new Identity(in.string(), in.string(), in.string(), in.u64());
    Duration lag = Duration.ofMillis(in.varint());
    String trouble = in.string();
    List<Store> stores = new ArrayList<>();
    for (int left = in.count(); left > 0; left--) {
      stores.add(new Store(in.string(), in.varint(), in.varint(), in.varint(), in.varint()));
    }
    return new ServerReport(identity, lag, trouble, stores);
  }
}
