package io.heliograph.gateway.zipkin;

import static io.heliograph.api.v1.AttributeLevel.ATTRIBUTE_LEVEL_ITEM;
import static io.heliograph.api.v1.AttributeLevel.ATTRIBUTE_LEVEL_RESOURCE;
import static io.heliograph.api.v1.Comparison.COMPARISON_EQUAL;

import io.heliograph.api.v1.AttributeKey;
import io.heliograph.api.v1.AttributeLevel;
import io.heliograph.api.v1.Filter;
import io.heliograph.api.v1.ListAttributeKeysRequest;
import io.heliograph.api.v1.ListAttributeKeysResponse;
import io.heliograph.api.v1.ListAttributeValuesRequest;
import io.heliograph.api.v1.ListOperationsRequest;
import io.heliograph.api.v1.ListOperationsResponse;
import io.heliograph.api.v1.ListServicesRequest;
import io.heliograph.api.v1.ListServicesResponse;
import io.heliograph.api.v1.Operation;
import io.heliograph.api.v1.SearchTracesRequest;
import io.heliograph.api.v1.SearchTracesResponse;
import io.heliograph.api.v1.Service;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.api.v1.TraceServiceGrpc;
import io.heliograph.gateway.bridge.ApiCalls;
import io.heliograph.gateway.bridge.AttributeText;
import io.heliograph.gateway.bridge.SpanFilters;
import io.heliograph.wire.zipkin.ZipkinKeys;
import io.opentelemetry.proto.common.v1.AnyValue;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lists the service, span and tag names in a time range. Results may contain empty strings and
 * duplicates. Confined to the request's thread.
 */
final class NameLists {

  /** The API's name for a service that has none. */
  private static final String UNKNOWN_SERVICE = "unknown_service";

  private final ApiCalls calls;
  private final TimeRange range;

  NameLists(ApiCalls calls, TimeRange range) {
    this.calls = calls;
    this.range = range;
  }

  Stream<String> services() {
    return spelledServices()
        .filter(name -> !name.equals(UNKNOWN_SERVICE) || isSent(name))
        .map(NameLists::lowerCase);
  }

  /** Whether any span was sent with this service name, rather than defaulting to it. */
  private boolean isSent(String service) {
    SearchTracesResponse found =
        calls.unary(
            TraceServiceGrpc.getSearchTracesMethod(),
            SearchTracesRequest.newBuilder()
                .setRange(range)
                .setFilter(
                    SpanFilters.anywhere(
                        ZipkinKeys.SERVICE, COMPARISON_EQUAL, SpanFilters.text(service)))
                .setLimit(1)
                .build(),
            SearchTracesResponse::getStatistics);
    return found.getTracesCount() > 0;
  }

  private static String lowerCase(String name) {
    return name.toLowerCase(Locale.ROOT);
  }

  private Stream<String> spelledServices() {
    ListServicesResponse response =
        calls.unary(
            TraceServiceGrpc.getListServicesMethod(),
            ListServicesRequest.newBuilder().setRange(range).build(),
            ListServicesResponse::getStatistics);
    return response.getServicesList().stream().map(Service::getName);
  }

  /** The stored spellings of a service name, whose case Zipkin ignores. Usually there is one. */
  List<String> spellings(String service) {
    return service.isEmpty()
        ? List.of()
        : spelledServices().filter(service::equalsIgnoreCase).toList();
  }

  /** The names of a service's spans. */
  Stream<String> spans(String service) {
    return spellings(service).stream().flatMap(this::operations).map(NameLists::lowerCase);
  }

  private Stream<String> operations(String spelledService) {
    ListOperationsResponse response =
        calls.unary(
            TraceServiceGrpc.getListOperationsMethod(),
            ListOperationsRequest.newBuilder().setService(spelledService).setRange(range).build(),
            ListOperationsResponse::getStatistics);
    return response.getOperationsList().stream().map(Operation::getName);
  }

  /** The most frequent remote service names in a service's spans. */
  Stream<String> remoteServices(String service) {
    List<String> spellings = spellings(service);
    return spellings.isEmpty()
        ? Stream.of()
        : IntStream.range(0, RemoteName.KEYS.size())
            .mapToObj(rank ->
                values(
                    RemoteName.KEYS.get(rank),
                    ATTRIBUTE_LEVEL_ITEM,
                    SpanFilters.allOf(
                        List.of(TraceFilter.ofServices(spellings), RemoteName.decidedBy(rank)))))
            .flatMap(List::stream)
            .map(value -> lowerCase(value.getStringValue()));
  }

  Stream<String> tagKeys() {
    ListAttributeKeysResponse response =
        calls.unary(
            TraceServiceGrpc.getListAttributeKeysMethod(),
            ListAttributeKeysRequest.newBuilder().setRange(range).build(),
            ListAttributeKeysResponse::getStatistics);
    return response.getKeysList().stream()
        .filter(key ->
            key.getLevel() == ATTRIBUTE_LEVEL_ITEM || key.getLevel() == ATTRIBUTE_LEVEL_RESOURCE)
        .map(AttributeKey::getKey)
        .filter(key -> !key.equals(ZipkinKeys.SERVICE) && !key.startsWith(ZipkinKeys.OWN));
  }

  /** The most frequent values of a tag. */
  Stream<String> tagValues(String key) {
    return key.isEmpty()
        ? Stream.of()
        : Stream.of(ATTRIBUTE_LEVEL_ITEM, ATTRIBUTE_LEVEL_RESOURCE)
            .flatMap(level -> values(key, level, Filter.getDefaultInstance()).stream())
            .map(AttributeText::of);
  }

  private List<AnyValue> values(String key, AttributeLevel level, Filter filter) {
    return calls.attributeValues(
        ListAttributeValuesRequest.newBuilder()
            .setKey(key)
            .setLevel(level)
            .setRange(range)
            .setFilter(filter));
  }
}
