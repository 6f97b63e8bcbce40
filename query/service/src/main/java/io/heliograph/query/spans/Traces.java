package io.heliograph.query.spans;

import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.warning.Warning;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CallScope;
import io.heliograph.query.call.Precondition;
import io.heliograph.query.call.StoreWaits;
import io.heliograph.query.shard.Partials;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.spancopy.ShardCopySources;
import io.heliograph.query.spancopy.SpanCopyCalls;
import io.heliograph.query.traceql.FromSample;
import io.heliograph.storage.count.AttributeKey;
import io.heliograph.storage.estimate.SampledRows;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.view.StorageTotals;
import io.heliograph.tracestore.TraceStore;
import io.heliograph.tracestore.catalogue.AttributeKeys;
import io.heliograph.tracestore.catalogue.AttributeValueCount;
import io.heliograph.tracestore.catalogue.AttributeValueRequest;
import io.heliograph.tracestore.catalogue.AttributeValues;
import io.heliograph.tracestore.catalogue.Listing;
import io.heliograph.tracestore.catalogue.RedCatalogue;
import io.heliograph.tracestore.catalogue.RedRequest;
import io.heliograph.tracestore.catalogue.RedSums;
import io.heliograph.tracestore.catalogue.ServiceCount;
import io.heliograph.tracestore.catalogue.Services;
import io.heliograph.tracestore.read.ReadOutcome;
import io.heliograph.tracestore.read.StoredTree;
import io.heliograph.tracestore.read.TraceParts;
import io.heliograph.tracestore.read.TraceRead;
import io.heliograph.tracestore.search.TraceSearch;
import io.heliograph.tracestore.search.TraceSearchResult;
import io.heliograph.tracestore.span.SpanId;
import io.heliograph.tracestore.span.TraceId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reads the spans of all shards, with the results that one {@link TraceStore} with all those spans
 * would give. Methods are documented there. Thread-safe.
 *
 * <p>A trace that is read by ID is assembled on this server, from pages copied from its homes.
 * Every other read runs on each shard, and limits apply after the merge.
 */
public final class Traces {

  /** The parts that run on shards. */
  public static final List<ShardMethod> SHARD_METHODS =
      List.of(
          SearchCalls.SEARCH,
          SearchCalls.SLOWEST,
          CatalogueCalls.SERVICES,
          CatalogueCalls.KEYS,
          CatalogueCalls.VALUES,
          CatalogueCalls.SAMPLED_KEYS,
          CatalogueCalls.SAMPLED_VALUES,
          CatalogueCalls.SUMS,
          CatalogueCalls.SAMPLED_SUMS,
          CatalogueCalls.KNOWN,
          CatalogueCalls.HOLDINGS);

  private final Shards shards;

  public Traces(Shards shards) {
    this.shards = shards;
  }

  public TraceRead trace(Call call, TraceId traceId, TraceParts parts) {
    return byId(call).trace(call.scope(), traceId, call.budget(), parts);
  }

  public TraceRead spans(Call call, TraceId traceId, Set<SpanId> spanIds, TraceParts parts) {
    return byId(call).spans(call.scope(), traceId, spanIds, call.budget(), parts);
  }

  public TraceRead skeleton(
      Call call, TraceId traceId, boolean withSpanIds, Consumer<ByteBuffer> parts) {
    return byId(call).skeleton(call.scope(), traceId, withSpanIds, call.budget(), parts);
  }

  public ReadOutcome trees(Call call, List<TraceId> traceIds, Consumer<StoredTree> visitor) {
    return byId(call).trees(call.scope(), traceIds, call.budget(), visitor);
  }

  private TraceStore byId(Call call) {
    return ShardCopySources.forLookups(shards, call);
  }

  /**
   * @param search its matcher is {@link TraceMatcher#ALL} or a {@link SpansetSearch}
   */
  public TraceSearchResult search(Call call, TraceSearch search) {
    return SearchCalls.search(shards, call, search);
  }

  /** Waits until this server has the frames that the cursor of a search pins. */
  public Precondition ofCursor(String cursor) {
    return new StoreWaits(shards.local().traces().searchable()).ofCursor(cursor);
  }

  public TraceSearchResult slowest(Call call, TimeRange range, Filter filter, int limit) {
    return SearchCalls.slowest(shards, call, range, filter, limit);
  }

  public Listing<ServiceCount> services(Call call, TimeRange range) {
    return merge(
        call,
        shards.all(call, CatalogueCalls.SERVICES, range),
        CatalogueCalls.Services::listing,
        Services::merge);
  }

  public Listing<AttributeKey> attributeKeys(Call call, TimeRange range, Filter filter) {
    return merge(
        call,
        shards.all(call, CatalogueCalls.KEYS, new CatalogueCalls.KeyRequest(range, filter)),
        CatalogueCalls.Keys::listing,
        keys -> AttributeKeys.merge(keys, call.budget()));
  }

  /** The most frequent values of a field, in that order. */
  public Listing<AttributeValueCount> attributeValues(Call call, AttributeValueRequest request) {
    return AttributeValues.top(
        merge(
            call,
            shards.all(call, CatalogueCalls.VALUES, request),
            CatalogueCalls.Values::listing,
            AttributeValues::merge),
        request.limit());
  }

  /** The keys in a sample of some rows in each shard; see {@link FromSample#merge}. */
  public Optional<FromSample<Listing<AttributeKey>>> sampledKeys(
      Call call, TimeRange range, Filter filter, long rows) {
    var request = new CatalogueCalls.KeySample(new CatalogueCalls.KeyRequest(range, filter), rows);
    return FromSample.merge(
        shards.all(call, CatalogueCalls.SAMPLED_KEYS, request),
        CatalogueCalls.SampledKeys::found,
        all -> merge(call, all, keys -> AttributeKeys.merge(keys, call.budget())));
  }

  /** As {@link #sampledKeys}, for values. Their counts are estimates. */
  public Optional<FromSample<Listing<AttributeValueCount>>> sampledValues(
      Call call, AttributeValueRequest request, long rows) {
    return FromSample.merge(
        shards.all(
            call, CatalogueCalls.SAMPLED_VALUES, new CatalogueCalls.ValueSample(request, rows)),
        CatalogueCalls.SampledValues::found,
        all -> AttributeValues.top(merge(call, all, AttributeValues::merge), request.limit()));
  }

  private static <R, T> Listing<T> merge(
      Call call,
      Partials<R> partials,
      Function<R, Listing<T>> listing,
      Function<Stream<T>, List<T>> merge) {
    return merge(call, partials.values().stream().map(listing).toList(), merge);
  }

  private static <T> Listing<T> merge(
      Call call, List<Listing<T>> all, Function<Stream<T>, List<T>> merge) {
    return new Listing<>(
        all.size() == 1
            ? all.getFirst().entries()
            : merge.apply(all.stream().flatMap(one -> one.entries().stream())),
        ReadOutcome.merge(all.stream().map(Listing::outcome), call.budget()));
  }

  /** Queries the rate, errors and duration of operations, services and calls between services. */
  public RedCatalogue red(Call call) {
    return red(call, serviceNames(call));
  }

  /**
   * The names of the services of all shards, regardless of the call's scope. This server remembers
   * those of other shards.
   */
  public ServiceNames serviceNames(Call call) {
    TraceStore local = shards.local().traces();
    if (!shards.isSingle()) {
      shards.all(call, CatalogueCalls.KNOWN, new CatalogueCalls.Holdings()).list().stream()
          .filter(part -> part.shard() != shards.local().number())
          .forEach(
              part -> part.value().services().forEach(id -> local.addService(call.tenant(), id)));
    }
    return local.serviceNames(call.tenant());
  }

  /** As {@link #red(Call)}, with other names. */
  public RedCatalogue red(Call call, ServiceNames names) {
    return new RedCatalogue(
        request ->
            shards
                .all(
                    call,
                    CatalogueCalls.SUMS,
                    new CatalogueCalls.Sum(request, names.hasNamesakes()))
                .values(),
        names,
        CallScope.unfiltered(call),
        !shards.isSingle(),
        call.budget());
  }

  /**
   * Estimates the sums of requests that have a filter, as {@link #sampledKeys} does.
   *
   * @param sizes receives the size of the sample. If there is none, the sums are empty
   */
  public RedCatalogue sampledRed(
      Call call, TimeRange range, long rows, Consumer<SampledRows> sizes) {
    ServiceNames names = serviceNames(call);
    Function<RedRequest, List<RedSums>> sums =
        request -> {
          var sample = new CatalogueCalls.SumSample(request, names.hasNamesakes(), range, rows);
          var responses = shards.all(call, CatalogueCalls.SAMPLED_SUMS, sample);
          var found = FromSample.merge(responses, CatalogueCalls.SampledSums::found, all -> all);
          found.map(FromSample::size).ifPresent(sizes);
          return found.map(FromSample::value).orElse(List.of());
        };
    return new RedCatalogue(
        sums, names, call.scope().services(), !shards.isSingle(), call.budget());
  }

  public StorageTotals storageTotals(Call call) {
    return shards
        .all(call, CatalogueCalls.HOLDINGS, new CatalogueCalls.Holdings())
        .values()
        .stream()
        .reduce(StorageTotals.NONE, StorageTotals::plus);
  }

  /** The age from which retention rules remove traces; empty if they do not. All shards have it. */
  public Optional<Duration> firstThinningAge(Call call) {
    return shards.local().traces().thinningStatus(call.tenant()).thinningAgesNanos().stream()
        .findFirst()
        .map(Duration::ofNanos);
  }

  /** Warnings for all ingest log gaps of the shards that a read of a trace by ID consults. */
  public List<Warning> gapWarnings(Call call, TraceId traceId) {
    Set<Integer> numbers =
        new TreeSet<>(shards.map().homesOfTrace(call.tenant(), traceId.high(), traceId.low()));
    numbers.add(shards.local().number());
    return SpanCopyCalls.gapWarnings(shards, call, numbers, TimeRange.ALL);
  }
}
