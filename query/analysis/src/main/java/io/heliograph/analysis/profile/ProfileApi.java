package io.heliograph.analysis.profile;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.heliograph.api.v1.AttributeValue;
import io.heliograph.api.v1.DownloadProfileRequest;
import io.heliograph.api.v1.DownloadProfileResponse;
import io.heliograph.api.v1.GetProfileRequest;
import io.heliograph.api.v1.GetProfileResponse;
import io.heliograph.api.v1.ListProfileAttributesRequest;
import io.heliograph.api.v1.ListProfileAttributesResponse;
import io.heliograph.api.v1.ListProfileTypesRequest;
import io.heliograph.api.v1.ListProfileTypesResponse;
import io.heliograph.api.v1.ProfileAttribute;
import io.heliograph.api.v1.ProfileServiceGrpc;
import io.heliograph.api.v1.ProfiledService;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.profilestore.query.AttributeScan;
import io.heliograph.profilestore.query.TypeScan;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CallScope;
import io.heliograph.query.call.Rpcs;
import io.heliograph.query.feature.QueryContext;
import io.heliograph.query.feature.QueryFeature;
import io.heliograph.query.filter.ValueMessages;
import io.heliograph.storage.count.TypedValue;
import io.heliograph.storage.filter.Field;
import io.heliograph.tracestore.red.Steps;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Implements {@code ProfileService}. Thread-safe. */
public final class ProfileApi implements BindableService {
  private static final int VALUES_MAX = 100;

  private final QueryContext context;

  private ProfileApi(QueryContext context) {
    this.context = context;
  }

  public static QueryFeature feature() {
    return new QueryFeature(
        ProfileApi::new,
        () ->
            List.of(
                ProfileReads.SAMPLES,
                ProfileReads.TYPES,
                ProfileReads.ATTRIBUTES,
                RequestCount.CALL,
                SpanLinkScan.CALL));
  }

  @Override
  public ServerServiceDefinition bindService() {
    return new Rpcs(context.calls(), ProfileServiceGrpc.getServiceDescriptor())
        .unary(ProfileServiceGrpc.getListProfileTypesMethod(), this::types)
        .unary(ProfileServiceGrpc.getListProfileAttributesMethod(), this::attributes)
        .unary(ProfileServiceGrpc.getGetProfileMethod(), this::profile)
        .unary(ProfileServiceGrpc.getDownloadProfileMethod(), this::download)
        .build();
  }

  private ListProfileTypesResponse types(Call call, ListProfileTypesRequest request) {
    ProfileReads reads = new ProfileReads(context.shards(), call);
    List<TypeScan.Entry> entries =
        reads.types(request.getService(), ApiConversions.boundedRange(request.getRange(), "range"));
    ServiceNames names = ServiceNames.of(Lists.transform(entries, TypeScan.Entry::service));
    SortedMap<String, ProfiledService.Builder> services = new TreeMap<>();
    ServiceScope listed = request.getService().isEmpty() ? CallScope.filter() : ServiceScope.ALL;
    for (TypeScan.Entry entry : Iterables.filter(entries, one -> listed.contains(one.service()))) {
      services
          .computeIfAbsent(
              names.nameOf(entry.service()), name -> ProfiledService.newBuilder().setService(name))
          .addTypes(ProfileMessages.type(entry.type()));
    }
    ListProfileTypesResponse.Builder response = ListProfileTypesResponse.newBuilder();
    services.values().forEach(response::addServices);
    return response.setStatistics(reads.statistics()).build();
  }

  private ListProfileAttributesResponse attributes(
      Call call, ListProfileAttributesRequest request) {
    Selection selection =
        Selection.of(
            request.getSelection().toBuilder().clearSpans().clearSpeed().build(), "selection");
    ProfileReads reads = new ProfileReads(context.shards(), call);
    String type =
        selection.type().isEmpty()
            ? reads.defaultType(selection.service(), selection.range()).orElse("")
            : selection.type();
    SortedMap<String, Map<TypedValue, Long>> merged = new TreeMap<>();
    AttributeScan scan =
        new AttributeScan(selection.service(), type, selection.range(), selection.filter());
    for (AttributeScan.Result part :
        reads.all(ProfileReads.ATTRIBUTES, scan, AttributeScan.Result::warnings)) {
      part.rows()
          .forEach((key, values) ->
              values.forEach((value, count) ->
                  merged
                      .computeIfAbsent(key, _ -> new HashMap<>())
                      .merge(value, count, Long::sum)));
    }
    ListProfileAttributesResponse.Builder response = ListProfileAttributesResponse.newBuilder();
    merged.forEach((key, values) -> response.addAttributes(attribute(key, values)));
    return response.setStatistics(reads.statistics()).build();
  }

  private static ProfileAttribute attribute(String key, Map<TypedValue, Long> values) {
    ProfileAttribute.Builder attribute =
        ProfileAttribute.newBuilder().setKey(key).setTruncated(values.size() > VALUES_MAX);
    values.entrySet().stream()
        .sorted(
            Map.Entry.<TypedValue, Long>comparingByValue()
                .reversed()
                .thenComparing(Map.Entry.comparingByKey()))
        .limit(VALUES_MAX)
        .forEach(one ->
            attribute.addValues(
                AttributeValue.newBuilder()
                    .setValue(ValueMessages.of(Field.anyAttribute(key), one.getKey().toConstant()))
                    .setCount(one.getValue())));
    return attribute.build();
  }

  private GetProfileResponse profile(Call call, GetProfileRequest request) {
    Selection selection = Selection.of(request.getSelection(), "selection");
    Optional<Selection> baseline =
        request.hasBaseline()
            ? Optional.of(Selection.ofBaseline(request.getBaseline(), request.getSelection()))
            : Optional.empty();
    Steps steps =
        ApiErrors.checked("step_nanos", () -> new Steps(selection.range(), request.getStepNanos()));
    GetProfileRequest limited =
        request.toBuilder()
            .setNodeLimit(ApiErrors.limit("node_limit", request.getNodeLimit(), 2_000, 20_000))
            .setFunctionLimit(
                ApiErrors.limit("function_limit", request.getFunctionLimit(), 100, 10_000))
            .build();
    ProfileReads reads = new ProfileReads(context.shards(), call);
    ProfileQuery query = new ProfileQuery(reads, selection, baseline, steps.stepNanos());
    return query
        .current()
        .map(profile ->
            ProfileMessages.response(limited, profile, query.comparison(), call.budget()))
        .orElseGet(GetProfileResponse::newBuilder)
        .setSummary(query.summary())
        .setStatistics(reads.statistics())
        .build();
  }

  private DownloadProfileResponse download(Call call, DownloadProfileRequest request) {
    Selection selection = Selection.of(request.getSelection(), "selection");
    ProfileReads reads = new ProfileReads(context.shards(), call);
    ProfileQuery query = new ProfileQuery(reads, selection, Optional.empty(), 0);
    MergedProfile profile =
        query
            .current()
            .orElseThrow(() ->
                ApiErrors.notFound(
                    "no profiles match the service, type, range and filter", reads.warnings()));
    List<String> comments = new ArrayList<>(List.of(query.summary()));
    comments.addAll(Warning.texts(reads.warnings()));
    comments.addAll(Warning.texts(call.shards().warnings()));
    return DownloadProfileResponse.newBuilder()
        .setPprof(PprofWriter.write(profile, selection.range(), comments, call.budget()))
        .setStatistics(reads.statistics())
        .build();
  }
}
