package io.heliograph.query.spans;

import static io.heliograph.storage.sample.Sample.Unit.ROWS;

import io.heliograph.base.tenant.ServiceId;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.codec.ShardCodecs;
import io.heliograph.query.traceql.FromSample;
import io.heliograph.storage.count.AttributeKey;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.view.StorageTotals;
import io.heliograph.tracestore.SampledSpans;
import io.heliograph.tracestore.catalogue.AttributeValueCount;
import io.heliograph.tracestore.catalogue.AttributeValueRequest;
import io.heliograph.tracestore.catalogue.Listing;
import io.heliograph.tracestore.catalogue.RedRequest;
import io.heliograph.tracestore.catalogue.RedSums;
import io.heliograph.tracestore.catalogue.ServiceCount;
import io.heliograph.tracestore.red.StepSums;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The per-shard calls that list and sum spans. None of them needs whole traces. */
final class CatalogueCalls {

  record Services(Listing<ServiceCount> listing) {}

  record KeyRequest(TimeRange range, Filter filter) {}

  record Keys(Listing<AttributeKey> listing) {}

  record Values(Listing<AttributeValueCount> listing) {}

  record KeySample(KeyRequest request, long rows) {}

  record SampledKeys(Optional<FromSample<Listing<AttributeKey>>> found) {}

  record ValueSample(AttributeValueRequest request, long rows) {}

  record SampledValues(Optional<FromSample<Listing<AttributeValueCount>>> found) {}

  /** Keys need their namespaces only if the tenant has namesakes. */
  record Sum(RedRequest request, boolean withNamespaces) {}

  record SumSample(RedRequest request, boolean withNamespaces, TimeRange range, long rows) {}

  record SampledSums(Optional<FromSample<RedSums>> found) {}

  record Known(Set<ServiceId> services) {}

  record Holdings() {}

  private static final ShardCodecs CODECS =
      ShardCodecs.DEFAULT.with(StepSums.class, StepSums::encode, StepSums::decode);

  static final ShardCall<TimeRange, Services> SERVICES =
      ShardCall.of(
          "traces.services",
          TimeRange.class,
          Services.class,
          (shard, call, range) ->
              new Services(shard.traces().services(call.scope(), range, call.budget())));

  static final ShardCall<KeyRequest, Keys> KEYS =
      ShardCall.of(
          "traces.attributeKeys",
          KeyRequest.class,
          Keys.class,
          (shard, call, request) ->
              new Keys(
                  shard
                      .traces()
                      .attributeKeys(
                          call.scope(), request.range(), request.filter(), call.budget())));

  static final ShardCall<AttributeValueRequest, Values> VALUES =
      ShardCall.of(
          "traces.attributeValues",
          AttributeValueRequest.class,
          Values.class,
          (shard, call, request) ->
              new Values(shard.traces().attributeValues(call.scope(), request, call.budget())));

  static final ShardCall<KeySample, SampledKeys> SAMPLED_KEYS =
      ShardCall.of(
          "traces.attributeKeysSample", KeySample.class, SampledKeys.class, CatalogueCalls::keys);

  static final ShardCall<ValueSample, SampledValues> SAMPLED_VALUES =
      ShardCall.of(
          "traces.attributeValuesSample",
          ValueSample.class,
          SampledValues.class,
          CatalogueCalls::values);

  static final ShardCall<Sum, RedSums> SUMS =
      ShardCall.of(
          "traces.sums",
          Sum.class,
          RedSums.class,
          CODECS,
          (shard, call, sum) ->
              shard
                  .traces()
                  .sums(call.scope(), sum.request(), sum.withNamespaces(), call.budget()));

  static final ShardCall<SumSample, SampledSums> SAMPLED_SUMS =
      ShardCall.of(
          "traces.sumsSample", SumSample.class, SampledSums.class, CODECS, CatalogueCalls::sums);

  static final ShardCall<Holdings, Known> KNOWN =
      ShardCall.of(
          "traces.knownServices",
          Holdings.class,
          Known.class,
          (shard, call, _) -> new Known(shard.traces().serviceNames(call.tenant()).all()));

  static final ShardCall<Holdings, StorageTotals> HOLDINGS =
      ShardCall.of(
              "traces.holdings",
              Holdings.class,
              StorageTotals.class,
              (shard, call, _) -> shard.traces().storageTotals(call.tenant()))
          .light();

  private CatalogueCalls() {}

  private static SampledSums sums(LocalShard shard, Call call, SumSample sample) {
    Function<SampledSpans, RedSums> read =
        spans ->
            spans.store().sums(call.scope(), sample.request, sample.withNamespaces, call.budget());
    return new SampledSums(
        FromSample.read(shard, shard.traces(), call, sample.range, sample.rows, ROWS, read));
  }

  private static SampledKeys keys(LocalShard shard, Call call, KeySample sample) {
    KeyRequest keys = sample.request;
    Function<SampledSpans, Listing<AttributeKey>> read =
        spans -> spans.store().attributeKeys(call.scope(), keys.range, keys.filter, call.budget());
    return new SampledKeys(
        FromSample.read(shard, shard.traces(), call, keys.range, sample.rows, ROWS, read));
  }

  private static SampledValues values(LocalShard shard, Call call, ValueSample sample) {
    AttributeValueRequest values = sample.request;
    Function<SampledSpans, Listing<AttributeValueCount>> read =
        spans -> spans.store().attributeValues(call.scope(), values, spans::weights, call.budget());
    return new SampledValues(
        FromSample.read(shard, shard.traces(), call, values.range(), sample.rows, ROWS, read));
  }
}
