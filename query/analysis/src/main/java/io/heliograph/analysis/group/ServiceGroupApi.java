package io.heliograph.analysis.group;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.heliograph.api.v1.ListServiceGroupsResponse;
import io.heliograph.api.v1.ServiceGroup;
import io.heliograph.api.v1.ServiceGroupServiceGrpc;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.Rpcs;
import io.heliograph.query.feature.QueryContext;
import io.heliograph.query.feature.QueryFeature;
import io.heliograph.query.team.Teams;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Implements {@code ServiceGroupService}, without reading spans. Thread-safe. */
public final class ServiceGroupApi implements BindableService {
  private final QueryContext context;
  private final Teams teams;

  private ServiceGroupApi(QueryContext context) {
    this.context = context;
    this.teams = new Teams(context.documents());
  }

  public static QueryFeature feature() {
    return new QueryFeature(ServiceGroupApi::new);
  }

  @Override
  public ServerServiceDefinition bindService() {
    return new Rpcs(context.calls(), ServiceGroupServiceGrpc.getServiceDescriptor())
        .unary(ServiceGroupServiceGrpc.getListServiceGroupsMethod(), (call, _) -> list(call))
        .build();
  }

  private ListServiceGroupsResponse list(Call call) {
    ServiceScope caller = call.scope().services();
    ServiceNames names = context.traces().serviceNames(call);
    List<ServiceId> visible = names.all().stream().filter(caller::contains).toList();
    var response = ListServiceGroupsResponse.newBuilder();
    visible.stream()
        .collect(groupingBy(ServiceId::namespace, TreeMap::new, toList()))
        .forEach((name, ids) -> response.addNamespaces(group(name, ids.stream(), names)));
    for (String team : teams.all(call.tenant()).keySet()) {
      if (caller.isAll() || caller.teams().contains(team)) {
        ServiceScope own = teams.scope(call.tenant(), team).services();
        response.addTeams(group(team, visible.stream().filter(own::contains), names));
      }
    }
    return response
        .setStatistics(ApiConversions.statistics(List.of(), call.budget().statistics()))
        .build();
  }

  private static ServiceGroup group(String name, Stream<ServiceId> services, ServiceNames names) {
    return ServiceGroup.newBuilder()
        .setName(name)
        .addAllServices(services.map(names::nameOf).sorted().toList())
        .build();
  }
}
