package io.heliograph.query.shard.transport;

import io.heliograph.base.log.LogEnds;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.query.call.CallShards;
import io.heliograph.storage.budget.Attempt;
import io.heliograph.storage.budget.SearchBudget;
import java.util.Optional;

/**
 * A request to a shard. Later rounds on the same stream use only the method, the share and the
 * body.
 *
 * @param method its name, after {@link ShardProtocol#VERSION} if a front server or receiver calls
 *     it
 * @param shard the shard that the caller expects at this address
 * @param required for each shard, the end of its log that a replica must have applied
 * @param limits the caller's limits, with the time that the shard has
 * @param share the fraction of the limits that the request may use
 * @param map the shard map as JSON; empty if the replica is known to have {@code mapVersion}
 * @param services the caller's {@linkplain ServiceScope#encode encoded} scope
 * @param attempt the rest of the caller's attempt
 */
@SuppressWarnings("ArrayRecordComponent") // The body is never compared or changed.
public record ShardRequest(
    String method,
    int shard,
    String tenant,
    CallShards.Policy policy,
    LogEnds required,
    SearchBudget.Limits limits,
    double share,
    long mapVersion,
    String map,
    byte[] body,
    String services,
    Optional<Attempt> attempt) {

  public TenantScope scope() {
    return new TenantScope(tenant, ServiceScope.decode(services));
  }
}
