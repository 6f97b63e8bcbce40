package io.heliograph.cli.slo;

import io.heliograph.api.v1.ListServiceGroupsRequest;
import io.heliograph.api.v1.ServiceGroup;
import io.heliograph.api.v1.ServiceGroupServiceGrpc;
import io.heliograph.api.v1.Slo;
import io.heliograph.client.HeliographClient;
import java.util.List;

/**
 * Ties a new SLO to the service that its author sees. The plain name {@code api} would also select
 * another team's later {@code api}, so the SLO is saved with {@code shop/api}.
 */
final class SloNamespace {
  private SloNamespace() {}

  /** Changes nothing if the name is unknown, already qualified or shared, or has no namespace. */
  static Slo add(Slo slo, HeliographClient client) {
    if (!slo.hasRequests()) {
      return slo;
    }
    return namespaces(client).stream()
        .filter(one -> one.getServicesList().contains(slo.getService()))
        .map(ServiceGroup::getName)
        .filter(name -> !name.isEmpty() && !slo.getService().startsWith(name + "/"))
        .findFirst()
        .map(name ->
            slo.toBuilder()
                .setService(name + "/" + slo.getService())
                .putLabels("service_namespace", name)
                .build())
        .orElse(slo);
  }

  private static List<ServiceGroup> namespaces(HeliographClient client) {
    return client
        .stub(ServiceGroupServiceGrpc::newBlockingStub)
        .listServiceGroups(ListServiceGroupsRequest.getDefaultInstance())
        .getNamespacesList();
  }
}
