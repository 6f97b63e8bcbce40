package io.heliograph.analysis.profile;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import io.heliograph.analysis.profile.FunctionChanges.Change;
import io.heliograph.api.v1.GetProfileRequest;
import io.heliograph.api.v1.GetProfileResponse;
import io.heliograph.api.v1.ProfileFunction;
import io.heliograph.api.v1.ProfileTotals;
import io.heliograph.base.profile.ProfileType;
import io.heliograph.profilestore.query.MergedStacks;
import io.heliograph.storage.budget.SearchBudget;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Builds the response of {@code GetProfile}. */
final class ProfileMessages {
  private ProfileMessages() {}

  static io.heliograph.api.v1.ProfileType type(ProfileType type) {
    return io.heliograph.api.v1.ProfileType.newBuilder()
        .setName(type.name())
        .setUnit(type.unit())
        .setAggregation(
            type.aggregation() == ProfileType.Aggregation.AVERAGE
                ? io.heliograph.api.v1.ProfileType.Aggregation.AGGREGATION_AVERAGE
                : io.heliograph.api.v1.ProfileType.Aggregation.AGGREGATION_SUM)
        .build();
  }

  /**
   * @param request has valid limits
   */
  static GetProfileResponse.Builder response(
      GetProfileRequest request,
      MergedProfile profile,
      Optional<Comparison> comparison,
      SearchBudget budget) {
    StackPair pair =
        comparison.map(Comparison::stacks).orElseGet(() -> StackPair.of(profile.stacks(), budget));
    Predicate<String> isSearched = containing(request.getSearch());
    List<ProfileFunction> functions = functions(pair, comparison, isSearched);
    GetProfileResponse.Builder response =
        GetProfileResponse.newBuilder()
            .setType(type(profile.type()))
            .setCurrent(totals(profile, comparison.map(Comparison::divisor).orElse(1.0)))
            .setFlameGraph(FlameGraphs.of(pair, request.getZoomList(), request.getNodeLimit()))
            .addAllFunctions(Iterables.limit(functions, request.getFunctionLimit()))
            .setFunctionCount(functions.size())
            .addAllTimeline(profile.timeline());
    comparison.ifPresent(one ->
        response.setBasis(one.basis()).setBaseline(totals(one.baseline(), one.baselineDivisor())));
    if (!request.getFunction().isEmpty()) {
      response
          .setCallers(
              FlameGraphs.of(
                  pair.callers(request.getFunction(), budget), List.of(), request.getNodeLimit()))
          .setCallees(
              FlameGraphs.of(
                  pair.callees(request.getFunction(), budget), List.of(), request.getNodeLimit()));
    }
    if (!request.getSearch().isEmpty()) {
      Set<String> found =
          functions.stream().map(ProfileFunction::getName).collect(Collectors.toSet());
      boolean[] isFound = pair.graph().below(node -> found.contains(pair.current().name(node)));
      response.setSearchValue(
          IntStream.range(0, isFound.length)
              .filter(node -> isFound[node])
              .mapToDouble(node -> pair.current().values()[node])
              .sum());
    }
    return response;
  }

  private static Predicate<String> containing(String text) {
    String lower = text.toLowerCase(Locale.ROOT);
    return name -> lower.isEmpty() || name.toLowerCase(Locale.ROOT).contains(lower);
  }

  private static ProfileTotals totals(MergedProfile profile, double divisor) {
    return ProfileTotals.newBuilder()
        .setValue(profile.stacks().total())
        .setSampleCount(profile.sampleCount())
        .setDivisor(divisor)
        .setTooFewSamples(profile.hasTooFewSamples())
        .setSpanCount(profile.spans().map(ChosenSpans::count).orElse(0L))
        .setDurationBoundNanos(profile.spans().map(ChosenSpans::boundNanos).orElse(0L))
        .setLinkedShare(profile.linkedShare())
        .build();
  }

  /** Ranks the functions of the whole tree, so that omitted nodes do not affect the list. */
  private static List<ProfileFunction> functions(
      StackPair pair, Optional<Comparison> comparison, Predicate<String> isSearched) {
    List<String> higher =
        Lists.transform(comparison.map(Comparison::higher).orElse(List.of()), Change::name);
    List<String> lower =
        Lists.transform(comparison.map(Comparison::lower).orElse(List.of()), Change::name);
    List<String> changedLastFirst =
        Stream.concat(higher.stream(), lower.stream()).toList().reversed();
    MergedStacks stacks = pair.current();
    double[] totals = pair.graph().totals(stacks.values());
    double[] selves = pair.graph().selves(stacks.values());
    double[] baselineTotals = pair.graph().totals(pair.baseline().values());
    double[] baselineSelves = pair.graph().selves(pair.baseline().values());
    List<ProfileFunction> functions = new ArrayList<>();
    for (int i = 0; i < totals.length; i++) {
      String name = stacks.names().get(i);
      if (totals[i] + baselineTotals[i] > 0 && isSearched.test(name)) {
        ProfileFunction.Builder function =
            ProfileFunction.newBuilder()
                .setName(name)
                .setFile(stacks.files().get(i))
                .setTotal(totals[i])
                .setSelf(selves[i])
                .setBaselineTotal(baselineTotals[i])
                .setBaselineSelf(baselineSelves[i]);
        if (changedLastFirst.contains(name)) {
          function.setChange(
              higher.contains(name)
                  ? ProfileFunction.Change.CHANGE_HIGHER
                  : ProfileFunction.Change.CHANGE_LOWER);
        }
        functions.add(function.build());
      }
    }
    functions.sort(
        Comparator.<ProfileFunction>comparingInt(
                one -> one.getChangeValue() == 0 ? -1 : changedLastFirst.indexOf(one.getName()))
            .thenComparingDouble(ProfileFunction::getSelf)
            .thenComparingDouble(ProfileFunction::getTotal)
            .reversed()
            .thenComparing(ProfileFunction::getName));
    return functions;
  }
}
