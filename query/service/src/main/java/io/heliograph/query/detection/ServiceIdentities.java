package io.heliograph.query.detection;

import io.heliograph.api.v1.ServiceIdentity;
import io.heliograph.base.tenant.ServiceId;
import java.util.Map;

/** Converts the identities of services to and from their stored form. */
public final class ServiceIdentities {
  private ServiceIdentities() {}

  public static ServiceIdentity of(String shownAs, ServiceId id) {
    return ServiceIdentity.newBuilder()
        .setShownAs(shownAs)
        .setNamespace(id.namespace())
        .setName(id.name())
        .build();
  }

  public static ServiceId id(ServiceIdentity stored) {
    return new ServiceId(stored.getNamespace(), stored.getName());
  }

  /** The labels that name the service in notifications. They do not depend on its namesakes. */
  public static Map<String, String> labels(ServiceIdentity stored) {
    return stored.getOmitsNamespaceLabel()
        ? Map.of("service", stored.getName())
        : Map.of("service", stored.getName(), "service_namespace", stored.getNamespace());
  }
}
