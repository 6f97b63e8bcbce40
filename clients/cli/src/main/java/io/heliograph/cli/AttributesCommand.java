package io.heliograph.cli;

import io.heliograph.api.v1.AttributeKey;
import io.heliograph.api.v1.AttributeValue;
import io.heliograph.api.v1.GetLogFacetsRequest;
import io.heliograph.api.v1.ListAttributeKeysRequest;
import io.heliograph.api.v1.ListAttributeValuesRequest;
import io.heliograph.api.v1.ListLogFieldsRequest;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.FilterOptions;
import io.heliograph.cli.option.LimitConverter;
import io.heliograph.cli.option.RangeOptions;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Table;
import io.heliograph.client.HeliographClient;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heliograph attributes [KEY]}. */
@Command(
    name = "attributes",
    description = "Lists the attributes of spans or log records, or the values of one.")
final class AttributesCommand extends ServerCommand {

  @Mixin private final RangeOptions range = new RangeOptions(environment);
  @Mixin final FilterOptions filter = new FilterOptions(server);

  @Parameters(
      arity = "0..1",
      paramLabel = "KEY",
      description =
          "list the most frequent values of this attribute, or of a field such as service")
  private String key = "";

  @Option(names = "--logs", description = "of log records instead of spans")
  private boolean isOfLogs;

  @Option(
      names = "--limit",
      paramLabel = "N",
      converter = LimitConverter.class,
      description = "maximum number of values (default: 50)")
  private int limit = 50;

  AttributesCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    try (HeliographClient client = server.connect()) {
      if (key.isEmpty()) {
        List<AttributeKey> keys = keys(client, range.range());
        output.print(keys, page -> page.table(keyTable(keys)));
        return output.found(keys.size(), "no attributes in the time range");
      }
      List<AttributeValue> values = isOfLogs ? logValues(client) : spanValues(client);
      output.print(values, page -> page.table(valueTable(values)));
      return output.found(values.size(), "no values in the time range");
    }
  }

  private List<AttributeKey> keys(HeliographClient client, TimeRange times) {
    return isOfLogs
        ? client
            .logService()
            .listLogFields(ListLogFieldsRequest.newBuilder().setRange(times).build())
            .getFieldsList()
        : client
            .traceService()
            .listAttributeKeys(ListAttributeKeysRequest.newBuilder().setRange(times).build())
            .getKeysList();
  }

  private List<AttributeValue> logValues(HeliographClient client) {
    GetLogFacetsRequest.Builder request =
        GetLogFacetsRequest.newBuilder().setRange(range.range()).setLimit(limit).addFields(key);
    return client.logService().getLogFacets(request.build()).getFacetsList().stream()
        .flatMap(facet -> facet.getValuesList().stream())
        .toList();
  }

  private List<AttributeValue> spanValues(HeliographClient client) {
    ListAttributeValuesRequest.Builder request =
        ListAttributeValuesRequest.newBuilder().setRange(range.range()).setLimit(limit);
    boolean isField = List.of("service", "name", "kind", "status").contains(key);
    return client
        .traceService()
        .listAttributeValues((isField ? request.setIntrinsic(key) : request.setKey(key)).build())
        .getValuesList();
  }

  private Table keyTable(List<AttributeKey> keys) {
    Table table = new Table("~KEY", "LEVEL", "TYPES");
    for (AttributeKey one : keys) {
      table.row(
          Formats.printable(one.getKey()),
          switch (one.getLevel()) {
            case ATTRIBUTE_LEVEL_RESOURCE -> "resource";
            case ATTRIBUTE_LEVEL_SCOPE -> "scope";
            case ATTRIBUTE_LEVEL_ITEM -> isOfLogs ? "record" : "span";
            case ATTRIBUTE_LEVEL_EVENT -> "event";
            case ATTRIBUTE_LEVEL_LINK -> "link";
            case ATTRIBUTE_LEVEL_UNSPECIFIED, UNRECOGNIZED -> "";
          },
          Formats.printable(String.join(" ", one.getTypesList())));
    }
    return table;
  }

  private static Table valueTable(List<AttributeValue> values) {
    Table table = new Table(">ITEMS", "~VALUE");
    values.forEach(
        value -> table.row(Long.toString(value.getCount()), Formats.value(value.getValue())));
    return table;
  }
}
