package io.heliograph.gateway.tempo;

import io.heliograph.api.v1.AttributeKey;
import io.heliograph.api.v1.AttributeLevel;
import io.heliograph.api.v1.ListAttributeKeysRequest;
import io.heliograph.api.v1.ListAttributeKeysResponse;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.api.v1.TraceServiceGrpc;
import io.heliograph.gateway.bridge.ApiCalls;
import io.heliograph.gateway.tempo.tempopb.SearchTagsRequest;
import io.heliograph.gateway.tempo.tempopb.SearchTagsResponse;
import io.heliograph.gateway.tempo.tempopb.SearchTagsV2Response;
import io.heliograph.gateway.tempo.tempopb.SearchTagsV2Scope;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.traceql.syntax.IntrinsicField;
import io.heliograph.traceql.syntax.Scope;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Lists the tag names that queries can use. Confined to the request's thread. */
final class TagLists {

  private static final String INTRINSIC = "intrinsic";

  private static final List<Scope> SCOPES =
      List.of(Scope.RESOURCE, Scope.SPAN, Scope.EVENT, Scope.LINK, Scope.INSTRUMENTATION);

  /** The scope values that mean all scopes. */
  private static final Set<String> ALL = Set.of("", "none");

  /** Fields that are not offered for autocompletion. */
  private static final Set<IntrinsicField> UNLISTED =
      Set.of(
          IntrinsicField.PARENT,
          IntrinsicField.CHILD_COUNT,
          IntrinsicField.NESTED_SET_PARENT,
          IntrinsicField.NESTED_SET_LEFT,
          IntrinsicField.NESTED_SET_RIGHT,
          IntrinsicField.TRACE_FAILED,
          IntrinsicField.INTERVAL);

  private final ApiCalls calls;
  private final Instant now;

  /**
   * @param now the reference time of the default range
   */
  TagLists(ApiCalls calls, Instant now) {
    this.calls = calls;
    this.now = now;
  }

  /** The API's level for a scope. */
  static AttributeLevel level(Scope scope) {
    return switch (scope) {
      case NONE -> AttributeLevel.ATTRIBUTE_LEVEL_UNSPECIFIED;
      case SPAN -> AttributeLevel.ATTRIBUTE_LEVEL_ITEM;
      case RESOURCE -> AttributeLevel.ATTRIBUTE_LEVEL_RESOURCE;
      case EVENT -> AttributeLevel.ATTRIBUTE_LEVEL_EVENT;
      case LINK -> AttributeLevel.ATTRIBUTE_LEVEL_LINK;
      case INSTRUMENTATION -> AttributeLevel.ATTRIBUTE_LEVEL_SCOPE;
    };
  }

  private static String name(Scope scope) {
    return scope.name().toLowerCase(Locale.ROOT);
  }

  /** The tags of each scope that has any. */
  SearchTagsV2Response byScope(SearchTagsRequest request) {
    String wanted = request.getScope();
    boolean isAll = ALL.contains(wanted);
    boolean hasIntrinsic = isAll || wanted.equals(INTRINSIC);
    List<Scope> scopes =
        SCOPES.stream().filter(scope -> isAll || name(scope).equals(wanted)).toList();
    if (scopes.isEmpty() && !hasIntrinsic) {
      throw ApiErrors.invalid(
          "scope", "'" + wanted + "' (expected: resource, span, intrinsic, event or another)");
    }
    SearchTagsV2Response.Builder response = SearchTagsV2Response.newBuilder();
    List<AttributeKey> keys = scopes.isEmpty() ? List.of() : keys(request);
    for (Scope scope : scopes) {
      add(response, name(scope), names(keys, level(scope)), request.getMaxTagsPerScope());
    }
    if (hasIntrinsic) {
      add(response, INTRINSIC, intrinsic(), request.getMaxTagsPerScope());
    }
    return response.build();
  }

  /** Lists tags without scopes. Intrinsic fields are included only if requested. */
  SearchTagsResponse plain(SearchTagsRequest request) {
    boolean isAll = ALL.contains(request.getScope());
    SearchTagsResponse.Builder response = SearchTagsResponse.newBuilder();
    byScope(request).getScopesList().stream()
        .filter(scope -> !isAll || !scope.getName().equals(INTRINSIC))
        .flatMap(scope -> scope.getTagsList().stream())
        .distinct()
        .forEach(response::addTagNames);
    return response.build();
  }

  private List<AttributeKey> keys(SearchTagsRequest request) {
    TimeRange range = Seconds.recent(request.getStart(), request.getEnd(), now);
    return calls
        .unary(
            TraceServiceGrpc.getListAttributeKeysMethod(),
            ListAttributeKeysRequest.newBuilder()
                .setRange(range)
                .setQuery(request.getQuery())
                .build(),
            ListAttributeKeysResponse::getStatistics)
        .getKeysList();
  }

  private static Stream<String> names(List<AttributeKey> keys, AttributeLevel level) {
    return keys.stream().filter(key -> key.getLevel() == level).map(AttributeKey::getKey);
  }

  /** Each field under its legacy name and its scoped name. */
  private static Stream<String> intrinsic() {
    return Arrays.stream(IntrinsicField.values())
        .filter(field -> !UNLISTED.contains(field))
        .flatMap(field -> Stream.of(field.text(false), field.text(true)))
        .filter(name -> !name.isEmpty())
        .sorted();
  }

  /**
   * @param max the maximum number of tags; 0 for unlimited
   */
  private static void add(
      SearchTagsV2Response.Builder response, String scope, Stream<String> tags, int max) {
    List<String> shown = tags.limit(max <= 0 ? Long.MAX_VALUE : max).toList();
    if (!shown.isEmpty()) {
      response.addScopes(SearchTagsV2Scope.newBuilder().setName(scope).addAllTags(shown));
    }
  }
}
