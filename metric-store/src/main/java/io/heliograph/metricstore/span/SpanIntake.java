package io.heliograph.metricstore.span;

import io.heliograph.storage.page.Bytes;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.ResourceView;
import io.heliograph.wire.Slice;
import io.heliograph.wire.trace.SamplingWeight;
import io.heliograph.wire.trace.SpanView;
import io.heliograph.wire.trace.SqlDriverStep;
import io.heliograph.wire.trace.TraceVisitor;
import java.util.HashMap;
import java.util.LongSummaryStatistics;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Counts the spans of a trace request in its tenant's steps. Confined to one thread. */
final class SpanIntake implements TraceVisitor {

  /** The highest span kind in OTLP. */
  private static final int KIND_MAX = 5;

  private static final int SERVER = 2;
  private static final int CONSUMER = 5;

  private final StepKey operation = new StepKey();
  private final StepKey version = new StepKey();
  private final Slice versionText = new Slice();
  private final StepKey instance = new StepKey();
  private final InstanceName instanceName = new InstanceName();
  private final Slice instanceText = new Slice();
  private final ErrorIntake errors = new ErrorIntake();
  private final RequestCalls calls = new RequestCalls();
  private TenantSteps steps = new TenantSteps();
  private long receivedUnixNanos;
  private boolean hasLocations;
  private long latestEndUnixNanos;
  private Bytes service = Bytes.EMPTY;
  private double resourceWeight = 1;

  /** Imported spans were counted at their source, whose span metrics can be imported too. */
  private boolean isImported;

  private final Map<String, LongSummaryStatistics> lateEnds = new HashMap<>();

  /** Caches the entry of the resource's service in {@link #lateEnds}. */
  private @Nullable LongSummaryStatistics lateEndsOfResource;

  /** Caches the step of the resource's last span, and the resource's sums in that step. */
  private @Nullable OpenStep resourceStep;

  private OpenStep.@Nullable Count versionCount;
  private @Nullable OutcomeSums instanceSums;

  /** Begins a request. */
  SpanIntake into(TenantSteps tenantSteps, long received, boolean withLocations) {
    steps = tenantSteps;
    receivedUnixNanos = received;
    hasLocations = withLocations;
    latestEndUnixNanos = 0;
    lateEnds.clear();
    calls.clear();
    var _ = errors.into(tenantSteps, received);
    return this;
  }

  /** The call ends among the request's spans. */
  RequestCalls calls() {
    return calls;
  }

  /** The latest end time of the request's spans, capped at the receive time. */
  long latestEndUnixNanos() {
    return latestEndUnixNanos;
  }

  /** The end times of the request's spans that arrived too late to count, by service. */
  Map<String, LongSummaryStatistics> lateEnds() {
    return lateEnds;
  }

  @Override
  public void resource(ResourceView resource) {
    isImported = resource.isImported();
    AttributesView attributes = resource.attributes();
    service = ResourceLabels.service(attributes);
    resourceWeight = SamplingWeight.ofAttributes(attributes);
    Bytes environment = ResourceLabels.environment(attributes);
    operation.origin(service, environment);
    version.origin(service, environment);
    calls.origin(service, environment);
    instance.origin(service, environment);
    errors.origin(service, environment);
    versionText.wrap(ResourceLabels.version(attributes));
    instanceText.wrap(
        hasLocations ? instanceName.of(attributes) : ResourceLabels.instance(attributes));
    resourceStep = null;
    lateEndsOfResource = null;
  }

  /** Returns the span kind, or 0 if OTLP does not define it. */
  static int knownKind(int kind) {
    return kind >= 0 && kind <= KIND_MAX ? kind : 0;
  }

  @Override
  public void span(SpanView span) {
    if (isImported) {
      return;
    }
    long end = Math.min(span.endUnixNanos(), receivedUnixNanos);
    latestEndUnixNanos = Math.max(latestEndUnixNanos, end);
    OpenStep step = steps.step(end);
    if (step == null) {
      countLate(end);
      return;
    }
    double weight = SamplingWeight.of(span, resourceWeight);
    long nanos = Math.max(0, span.endUnixNanos() - span.startUnixNanos());
    double logMillis = LogSums.logMillis(nanos);
    SqlDriverStep driverStep = SqlDriverStep.of(span);
    boolean isSkipped = driverStep == SqlDriverStep.SKIPPED;
    int status = isSkipped ? 0 : span.statusCode();
    step.operations()
        .of(operation.with(knownKind(span.kind()), span.name()), steps.known())
        .add(status, weight, nanos, logMillis, span);
    if (!step.equals(resourceStep)) {
      resourceStep = step;
      versionCount = null;
      instanceSums = null;
    }
    if (!versionText.isEmpty()) {
      versionCount(step).add(weight);
    }
    if (!instanceText.isEmpty() && isRequest(span)) {
      instanceSums(step).add(weight, status == OperationSums.ERROR, logMillis);
    }
    if (!isSkipped) {
      errors.exceptions(span, weight, step);
    }
    calls.add(span, driverStep, weight, nanos, end);
  }

  private void countLate(long endUnixNanos) {
    if (lateEndsOfResource == null) {
      lateEndsOfResource =
          lateEnds.computeIfAbsent(StepKey.plain(service).utf8(), _ -> new LongSummaryStatistics());
    }
    lateEndsOfResource.accept(endUnixNanos);
  }

  /** Whether work enters the service with this span. */
  private static boolean isRequest(SpanView span) {
    return span.kind() == SERVER || span.kind() == CONSUMER || span.parentSpanId() == 0;
  }

  private OpenStep.Count versionCount(OpenStep step) {
    if (versionCount == null) {
      versionCount = step.versions().of(version.with(0, versionText), steps.knownVersions());
    }
    return versionCount;
  }

  private OutcomeSums instanceSums(OpenStep step) {
    if (instanceSums == null) {
      instanceSums = step.instances().of(instance.with(0, instanceText), steps.knownInstances());
    }
    return instanceSums;
  }
}
