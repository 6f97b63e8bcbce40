package io.heliograph.metricstore.span;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.storage.page.Bytes;
import java.util.LinkedHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The service that last handled each caller's calls to a peer name, such as an address. A call
 * whose server span is late, was not sampled or never existed is attributed to that service.
 * Confined to one thread.
 */
final class PeerAliases {

  /** Above this number, the oldest alias is dropped. */
  private static final int ALIASES_MAX = 10_000;

  private final LinkedHashMap<CallRoute, Bytes> services = new LinkedHashMap<>();

  void learn(CallRoute caller, Bytes service) {
    if (caller.peer().length() > 0 && services.put(caller, service) == null) {
      if (services.size() > ALIASES_MAX) {
        var _ = services.pollFirstEntry();
      }
    }
  }

  /** Null if no call of this route had a server span. */
  @Nullable Bytes service(CallRoute caller) {
    return services.get(caller);
  }

  /** Drops the aliases that contain a matching name. */
  void removeIf(Predicate<Bytes> matches) {
    services
        .entrySet()
        .removeIf(alias ->
            matches.test(alias.getKey().service())
                || matches.test(alias.getKey().peer())
                || matches.test(alias.getValue()));
  }

  void encode(ByteOutput out) {
    out.varint(services.size());
    services.forEach((caller, service) -> {
      caller.encode(out);
      out.byteString(service.unsafeArray());
    });
  }

  void decode(ByteInput in) {
    for (int remaining = in.count(); remaining > 0; remaining--) {
      services.put(CallRoute.decode(in), Bytes.copyOf(in.byteString()));
    }
  }
}
