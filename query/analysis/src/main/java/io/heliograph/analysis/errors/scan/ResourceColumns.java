package io.heliograph.analysis.errors.scan;

import io.heliograph.analysis.errors.fingerprint.GroupedException;
import io.heliograph.storage.attribute.AttributeColumns;
import io.heliograph.storage.usage.PageUsage;
import io.heliograph.wire.trace.EnvironmentKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The service, version and environment of a page's resources. Confined to the thread of the page.
 */
final class ResourceColumns {

  private record Names(String service, String version, String environment) {}

  private final TextAttribute services;
  private final TextAttribute versions;
  private final List<TextAttribute> environments;
  private final Map<Integer, Names> names = new HashMap<>();

  ResourceColumns(AttributeColumns resources) {
    services = new TextAttribute(resources, "service.name");
    versions = new TextAttribute(resources, "service.version");
    environments =
        EnvironmentKeys.ALL.stream().map(key -> new TextAttribute(resources, key)).toList();
  }

  GroupSource source(GroupedException exception, int resource) {
    Names known = names.computeIfAbsent(resource, this::read);
    return new GroupSource(
        exception.fingerprint(), known.service, known.version, known.environment);
  }

  private Names read(int resource) {
    String environment =
        environments.stream()
            .map(attribute -> attribute.at(resource).utf8())
            .filter(name -> !name.isEmpty())
            .findFirst()
            .orElse("");
    String service = services.at(resource).utf8();
    return new Names(
        service.isEmpty() ? PageUsage.UNKNOWN_SERVICE : service,
        versions.at(resource).utf8(),
        environment);
  }
}
