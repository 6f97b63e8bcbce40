package io.heliograph.logindex;

import static io.heliograph.logindex.LogIndexFixture.TENANT;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.logindex.result.ResultStatistics;
import io.heliograph.logindex.search.Sampling;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogCorruptionTest {

  private static final int RECORDS = 500;
  private static final int STEP_BYTES = 7;

  @TempDir private Path directory;

  private static List<ResultStatistics> runQueries(LogIndexFixture fixture) {
    LogIndex index = fixture.index();
    try (SearchBudget budget = fixture.budget()) {
      return List.of(
          index
              .search(
                  TenantScope.all(TENANT),
                  LogSearch.newest(TimeRange.ALL, Filter.ALL, RECORDS),
                  budget)
              .statistics(),
          new IndexReads(index, budget).histogram(TimeRange.ALL, Filter.ALL, 10).statistics(),
          index
              .facets(
                  TenantScope.all(TENANT),
                  TimeRange.ALL,
                  Filter.ALL,
                  List.of(),
                  Sampling.NONE,
                  budget)
              .top(10)
              .statistics(),
          new IndexReads(index, budget)
              .patterns(TimeRange.ALL, Filter.ALL, 10, 10, Sampling.NONE)
              .statistics(),
          index.keys(TenantScope.all(TENANT), TimeRange.ALL, Sampling.NONE, budget).statistics());
    }
  }

  private Path pages() throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(file -> file.endsWith("pages")).findFirst().orElseThrow();
    }
  }

  private static void invert(FileChannel file, long at) throws IOException {
    ByteBuffer one = ByteBuffer.allocate(1);
    file.read(one, at);
    one.put(0, (byte) ~one.get(0)).flip();
    file.write(one, at);
  }

  /** With any byte corrupt, every query returns a response that reports the missing data. */
  @Test
  void corruptPage_isOmittedFromEveryResult() throws IOException {
    try (LogIndexFixture fixture = new LogIndexFixture(LogIndexConfig.DEFAULT, directory)) {
      fixture.disableColumnCache();
      List<LogRecord> records = new ArrayList<>();
      for (int i = 0; i < RECORDS; i++) {
        records.add(Requests.at(i, "order " + i * 7919 + " filled"));
      }
      fixture.send(Requests.of("gateway", records));
      fixture.pass(Duration.ofSeconds(11));
      assertThat(runQueries(fixture)).allMatch(ResultStatistics::complete);

      int[] lacking = new int[runQueries(fixture).size()];
      try (FileChannel file =
          FileChannel.open(pages(), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
        for (long at = 0; at < file.size(); at += STEP_BYTES) {
          invert(file, at);
          List<ResultStatistics> answers = runQueries(fixture);
          invert(file, at);
          for (int question = 0; question < lacking.length; question++) {
            lacking[question] += answers.get(question).complete() ? 0 : 1;
          }
        }
      }
      assertThat(lacking).doesNotContain(0);
    }
  }
}
