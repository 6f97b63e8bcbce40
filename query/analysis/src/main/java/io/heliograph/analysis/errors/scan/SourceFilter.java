package io.heliograph.analysis.errors.scan;

/** Selects exceptions by their resource. An empty value selects all. */
public record SourceFilter(String service, String environment) {

  public static final SourceFilter ALL = new SourceFilter("", "");

  public boolean matches(GroupSource source) {
    return (service.isEmpty() || source.serviceId().isSelectedBy(service))
        && (environment.isEmpty() || environment.equals(source.environment()));
  }
}
