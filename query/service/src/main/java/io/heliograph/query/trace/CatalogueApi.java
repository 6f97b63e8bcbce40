package io.heliograph.query.trace;

import com.google.common.collect.Lists;
import io.heliograph.api.v1.ListAttributeKeysRequest;
import io.heliograph.api.v1.ListAttributeKeysResponse;
import io.heliograph.api.v1.ListAttributeValuesRequest;
import io.heliograph.api.v1.ListAttributeValuesResponse;
import io.heliograph.api.v1.ListOperationsRequest;
import io.heliograph.api.v1.ListOperationsResponse;
import io.heliograph.api.v1.ListServicesRequest;
import io.heliograph.api.v1.ListServicesResponse;
import io.heliograph.query.cache.EstimatedSpans;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.query.filter.AttributeKeyMessages;
import io.heliograph.query.filter.FilterTranslator;
import io.heliograph.query.filter.FilteredItem;
import io.heliograph.query.spans.Traces;
import io.heliograph.query.trace.red.RedApi;
import io.heliograph.query.traceql.Queries;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.catalogue.AttributeValueRequest;
import io.heliograph.tracestore.catalogue.Listing;
import io.heliograph.tracestore.catalogue.OperationCount;
import io.heliograph.tracestore.catalogue.ServiceCount;
import java.util.Optional;

/** The {@code TraceService} methods that list services, operations and attributes. Thread-safe. */
final class CatalogueApi {

  private static final int DEFAULT_VALUES = 50;

  private final Traces traces;
  private final RedApi red;
  private final EstimatedSpans estimated;

  CatalogueApi(Traces traces, EstimatedSpans estimated) {
    this.estimated = estimated;
    this.traces = traces;
    this.red = new RedApi(traces);
  }

  ListServicesResponse services(Call call, ListServicesRequest request) {
    if (request.getWithMetrics()
        || !request.getEnvironment().isEmpty()
        || !request.getService().isEmpty()
        || request.getServicesCount() > 0
        || !request.getVersion().isEmpty()) {
      return red.services(call, request);
    }
    Listing<ServiceCount> found =
        traces.services(call, ApiConversions.range(request.getRange(), "range"));
    ListServicesResponse.Builder response =
        ListServicesResponse.newBuilder().setStatistics(ApiConversions.statistics(found.outcome()));
    found.entries().forEach(entry -> response.addServices(TraceMessages.service(entry)));
    return response.build();
  }

  ListOperationsResponse operations(Call call, ListOperationsRequest request) {
    Listing<OperationCount> found =
        RedApi.red(traces, call, request.getService())
            .operations(
                Optional.of(request.getService()).filter(service -> !service.isEmpty()),
                ApiConversions.range(request.getRange(), "range"));
    ListOperationsResponse.Builder response =
        ListOperationsResponse.newBuilder()
            .setStatistics(ApiConversions.statistics(found.outcome()));
    found.entries().forEach(entry -> response.addOperations(TraceMessages.operation(entry)));
    return response.build();
  }

  ListAttributeKeysResponse attributeKeys(Call call, ListAttributeKeysRequest request) {
    TimeRange range = ApiConversions.range(request.getRange(), "range");
    Filter filter = Queries.conditions(request.getQuery());
    return estimated.listing(
        call,
        request.getAccuracy(),
        range,
        () -> traces.attributeKeys(call, range, filter),
        rows -> traces.sampledKeys(call, range, filter, rows),
        (keys, statistics) ->
            ListAttributeKeysResponse.newBuilder()
                .setStatistics(statistics)
                .addAllKeys(AttributeKeyMessages.messages(keys))
                .build());
  }

  ListAttributeValuesResponse attributeValues(Call call, ListAttributeValuesRequest request) {
    AttributeValueRequest values =
        new AttributeValueRequest(
            field(request),
            ApiConversions.range(request.getRange(), "range"),
            filter(request),
            request.getContains(),
            ApiErrors.limit(
                "limit", request.getLimit(), DEFAULT_VALUES, AttributeValueRequest.LIMIT_MAX));
    return estimated.listing(
        call,
        request.getAccuracy(),
        values.range(),
        () -> traces.attributeValues(call, values),
        rows -> traces.sampledValues(call, values, rows),
        (found, statistics) ->
            ListAttributeValuesResponse.newBuilder()
                .setStatistics(statistics)
                .addAllValues(
                    Lists.transform(found, entry -> TraceMessages.value(values.field(), entry)))
                .build());
  }

  private static Filter filter(ListAttributeValuesRequest request) {
    Filter filter = FilterTranslator.translate(request.getFilter(), FilteredItem.SPAN, "filter");
    Filter conditions = Queries.conditions(request.getQuery());
    return filter.equals(Filter.ALL) ? conditions : Filter.and(filter, conditions);
  }

  private static Field field(ListAttributeValuesRequest request) {
    if (request.getKey().isEmpty() == request.getIntrinsic().isEmpty()) {
      throw ApiErrors.invalid("key", "set exactly one of key and intrinsic");
    }
    return request.getKey().isEmpty()
        ? Field.intrinsic(request.getIntrinsic())
        : new Field.Attribute(
            FilterTranslator.levels(request.getLevel(), "level"), request.getKey());
  }
}
