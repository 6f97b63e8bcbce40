package io.heliograph.storage.engine.lane;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.log.LaneRule;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The number of lanes that each tenant's frames are divided among. Confined to the consumer thread,
 * except for {@link #rule}.
 *
 * <p>Each lane of a tenant has its own partitions, so lanes cost a small tenant memory, files and
 * disk space. Only a busy tenant therefore gets all lanes. Replicas must agree on that, so it
 * follows from the tenant's frames alone. The store commits this state with its position, and a
 * replay does not count a frame again.
 *
 * <p>For example, take a rule of 4 lanes and 256 MiB, and a tenant that sends 1 MiB per frame. If
 * 256 frames arrive within a minute, the last of them is the first that is divided among 4 lanes.
 * The tenant has one lane again from its first frame after an hour without such a minute.
 *
 * <p>A stripe recognizes a replayed frame by its offset, which fails if the replay routes the frame
 * to another stripe. So {@link #count} only proposes a number. The store {@linkplain #change
 * changes} it if none of the tenant's stripes has passed the frame, and commits the change before
 * it adds rows.
 */
public final class LaneRouting {

  /**
   * @param sinceOffset the first frame that uses this number; the tenant's earlier frames are
   *     committed
   */
  private record Tenant(int lanes, long sinceOffset, TenantLoad load) {}

  /** Only the tenants that differ from one that has sent nothing. */
  private final Map<String, Tenant> tenants = new TreeMap<>();

  private volatile LaneRule rule;

  /** The first frame that uses the rule; all earlier frames are committed. */
  private long sinceOffset;

  /** Creates the state of a store in which no tenant has sent a frame under the rule. */
  public LaneRouting(LaneRule rule, long sinceOffset) {
    this.rule = rule;
    this.sinceOffset = sinceOffset;
  }

  /** May be called from any thread. */
  public LaneRule rule() {
    return rule;
  }

  public long sinceOffset() {
    return sinceOffset;
  }

  /** The number of lanes that a tenant has now. */
  public int lanesOf(String tenant) {
    return of(tenant).lanes;
  }

  /** Whether a frame precedes the tenant's last change, which committed its rows. */
  public boolean isCommitted(String tenant, long offset) {
    return offset < Math.max(sinceOffset, of(tenant).sinceOffset);
  }

  private Tenant of(String tenant) {
    Tenant known = tenants.get(tenant);
    return known == null ? new Tenant(rule.initialCount(), 0, TenantLoad.NONE) : known;
  }

  /** Counts a frame unless it is replayed, and returns the number of lanes that it should have. */
  public int count(String tenant, long offset, long receivedUnixNanos, long payloadBytes) {
    Tenant known = of(tenant);
    if (isCommitted(tenant, offset) || offset < known.load.endOffset()) {
      return known.lanes;
    }
    if (!rule.followsLoad()) {
      return rule.count();
    }
    TenantLoad load = known.load.with(offset, receivedUnixNanos, payloadBytes, rule);
    tenants.put(tenant, new Tenant(known.lanes, known.sinceOffset, load));
    return load.isBusyAt(receivedUnixNanos) ? rule.count() : 1;
  }

  /** Sets a tenant's number of lanes from the frame at an offset on. */
  public void change(String tenant, int lanes, long offset) {
    tenants.put(tenant, new Tenant(lanes, offset, of(tenant).load));
  }

  /**
   * Sets the rule from the frame at an offset on, and forgets the tenants' loads.
   *
   * @param ahead the tenants that have rows of later frames. They keep their lanes
   */
  public void change(LaneRule next, long offset, Set<String> ahead) {
    Map<String, Tenant> kept = new TreeMap<>();
    ahead.forEach(tenant -> kept.put(tenant, of(tenant)));
    tenants.clear();
    tenants.putAll(kept);
    rule = next;
    sinceOffset = offset;
  }

  /** Writes the state for the store's manifest. */
  public void encode(ByteOutput out) {
    out.varint(rule.count());
    out.varint(sinceOffset);
    out.varint(rule.busyBytes());
    out.varint(tenants.size());
    tenants.forEach((name, tenant) -> {
      out.string(name);
      out.varint(tenant.lanes);
      out.varint(tenant.sinceOffset);
      tenant.load.encode(out);
    });
  }

  /** Reads the output of {@link #encode}. */
  public static LaneRouting decode(ByteInput in) {
    int count = in.size();
    long sinceOffset = in.varint();
    LaneRouting routing = new LaneRouting(new LaneRule(count, in.varint()), sinceOffset);
    for (int remaining = in.count(); remaining > 0; remaining--) {
      routing.tenants.put(in.string(), new Tenant(in.size(), in.varint(), TenantLoad.decode(in)));
    }
    return routing;
  }
}
