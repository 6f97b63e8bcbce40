package io.heliograph.alerting.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.alerting.query.VectorSample;
import io.heliograph.promql.histogram.HistogramLiteral;
import io.heliograph.promql.series.Labels;
import io.heliograph.templates.TemplateException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Templates expand as they do in Go and Prometheus. */
class AlertTemplateTest {

  private static final long NOW = 1_353_755_652_000L;

  /** Returns two series for every query. */
  private static final TemplateContext CONTEXT =
      new TemplateContext(
          NOW,
          Map.of("region", "eu"),
          URI.create("http://host:9090/path"),
          expression -> {
            if (expression.equals("nothing")) {
              return List.of();
            }
            if (expression.equals("broken")) {
              throw new IllegalStateException("no such series");
            }
            return List.of(sample("b", 21), sample("a", 11));
          });

  private static VectorSample sample(String instance, double value) {
    return VectorSample.of(
        Labels.of(Map.of("__name__", "up", "instance", instance, "__value__", "v")), value);
  }

  private static String expand(String template) {
    return AlertTemplate.parse(template).expand(sample("db-1:80", 1_234_567.5), CONTEXT);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '~',
      value = {
        "plain text => plain text",
        "{{ $labels.instance }} is {{ $value }} => db-1:80 is 1.2345675e+06",
        "{{ .Labels.instance }} {{ .Value }} => db-1:80 1.2345675e+06",
        "{{ $labels.missing }}. => .",
        "{{ $externalLabels.region }} {{ $externalURL }} => eu http://host:9090/path",
        "{{ index $labels \"instance\" }} => db-1:80",
        "a {{- 1 -}} b => a1b",
        "a {{- /* comment */ -}} b => ab",
        "a {{/* comment */}}b => a b",
        "{{ 1 }} {{ 1.50 }} {{ 0x10 }} {{ 'a' }} {{ true }} {{ `a\\b` }} => 1 1.5 16 97 true a\\b"
      })
  void action_isReplacedByItsValue(String template, String text) {
    assertThat(expand(template)).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '~',
      value = {
        "{{ if gt $value 100.0 }}high{{ else }}low{{ end }} => high",
        "{{ if eq $labels.instance \"x\" }}x{{ else if $labels.missing }}y{{ else }}z{{ end }} =>"
            + " z",
        "{{ with $labels.instance }}<{{ . }}>{{ end }}{{ with $labels.no }}-{{ else }}+{{ end }}"
            + " => <db-1:80>+",
        "{{ range query \"up\" }}{{ .Labels.instance }}={{ .Value }};{{ end }} => b=21;a=11;",
        "{{ range $i, $s := query \"up\" }}{{ $i }}:{{ $s.Value }};{{ end }} => 0:21;1:11;",
        "{{ range query \"nothing\" }}x{{ else }}none{{ end }} => none",
        "{{ range $k, $v := $externalLabels }}{{ $k }}:{{ $v }}{{ end }} => region:eu",
        "{{ range 5 }}{{ if eq . 1 }}{{ continue }}{{ end }}"
            + "{{ if eq . 3 }}{{ break }}{{ end }}{{ . }}{{ end }} => 02",
        "{{ $x := 1 }}{{ if true }}{{ $x = 2 }}{{ end }}{{ $x }} => 2",
        "{{ define \"x\" }}{{ .arg0 }}-{{ .arg1 }}{{ end }}"
            + "{{ template \"x\" (args 1 \"b\") }} => 1-b",
        "{{ block \"y\" $labels.instance }}[{{ . }}]{{ end }} => [db-1:80]"
      })
  void controlStructures_branchAndLoop(String template, String text) {
    assertThat(expand(template)).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '~',
      value = {
        "{{ query \"up\" | first | value }} => 21",
        "{{ query \"up\" | sortByLabel \"instance\" | first | label \"instance\" }} => a",
        "{{ query \"up\" | first | strvalue }} => v",
        "{{ (query \"up\" | first).Labels.instance }} => b",
        "{{ len (query \"up\") }} => 2",
        "{{ and $labels.missing (query \"broken\") }}. => .",
        "{{ or $labels.missing \"unknown\" }} => unknown",
        "{{ not true }} {{ ne 1 2 }} {{ le 1 1 }} {{ ge \"b\" \"a\" }} {{ lt 1.5 1.5 }}"
            + " => false true true true false",
        "{{ printf \"%.2f%% of %5d, %-4s, %q\" 12.345 42 \"ab\" \"c\" }}"
            + " => 12.35% of    42, ab  , \"c\"",
        "{{ printf \"%05.1f %+d %e %.3g %x\" -2.25 7 1234.5 0.00001234 \"az\" }}"
            + " => -02.2 +7 1.234500e+03 1.23e-05 617a",
        "{{ printf \"%d %s\" 1.5 }} => %!d(float64=1.5) %!s(MISSING)",
        "{{ print 1 2 \"a\" 3 }} => 1 2a3",
        "{{ slice \"abcdef\" 1 3 }} => bc",
        "{{ match \"a+\" \"baa\" }} => true",
        "{{ reReplaceAll \"(.*):(?P<port>.*)\" \"${port}$1$$\" $labels.instance }} => 80db-1$",
        "{{ \"aa bb-cC o'neil\" | title }} => Aa Bb-CC O'neil",
        "{{ toUpper \"aB\" }}{{ toLower \"aB\" }} => ABab",
        "{{ html \"<a b='c'>\" }} => &lt;a b=&#39;c&#39;&gt;",
        "{{ urlQueryEscape \"a b/*~\" }} => a+b%2F%2A~",
        "{{ graphLink \"up == 0\" }} => /graph?g0.expr=up+%3D%3D+0&g0.tab=0",
        "{{ tableLink \"up\" }} => /graph?g0.expr=up&g0.tab=1",
        "{{ externalURL }} {{ pathPrefix }} => http://host:9090/path /path"
      })
  void function_returnsTheSameResultAsInGo(String template, String text) {
    assertThat(expand(template)).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0, 0, 0s, 0%",
    "1, 1, 1, 1s, 100%",
    "-1, -1, -1, -1s, -100%",
    "0.12, 120m, 0.12, 120ms, 12%",
    "1234567, 1.235M, 1.177Mi, 14d 6h 56m 7s, 1.235e+08%",
    "899.99, 900, 900, 14m 59s, 9e+04%",
    "0.0001, 100u, 0.0001, 100us, 0.01%",
    "12.345, 12.35, 12.35, 12.35s, 1234%",
    "-183845, -183.8k, -179.5ki, -2d 3h 4m 5s, -1.838e+07%",
    "+Inf, +Inf, +Inf, +Inf, +Inf%",
    "NaN, NaN, NaN, NaN, NaN%"
  })
  void humanized_hasFourDigits(
      String number, String metric, String binary, String duration, String percentage) {
    assertThat(expand("{{ humanize \"" + number + "\" }}")).isEqualTo(metric);
    assertThat(expand("{{ humanize1024 \"" + number + "\" }}")).isEqualTo(binary);
    assertThat(expand("{{ humanizeDuration \"" + number + "\" }}")).isEqualTo(duration);
    assertThat(expand("{{ humanizePercentage \"" + number + "\" }}")).isEqualTo(percentage);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '~',
      value = {
        "{{ now }} => 1.353755652e+09",
        "{{ 1435065584.128 | humanizeTimestamp }} => 2015-06-23 13:19:44.128 +0000 UTC",
        "{{ -1 | humanizeTimestamp }} => 1969-12-31 23:59:59 +0000 UTC",
        "{{ (now | toTime).Format \"Mon Jan _2 15:04:05 2006\" }} => Sat Nov 24 11:14:12 2012",
        "{{ (now | toTime).Format \"2006-01-02T3:04PM Z07:00 .000\" }} => 2012-11-24T11:14AM Z"
            + " .000",
        "{{ ((now | toTime).Add (toDuration 3600)).Hour }} => 12",
        "{{ (\"-30m\" | parseDuration | toDuration | (now | toTime).Add).UnixMilli }}"
            + " => 1353753852000",
        "{{ toDuration 5400 }} {{ toDuration 0.0015 }} {{ (toDuration 90).Minutes }}"
            + " => 1h30m0s 1.5ms 1.5"
      })
  void time_isWrittenAsInGo(String template, String text) {
    assertThat(expand(template)).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource({
    "example.com:80, example.com, example:80",
    "example.com, example.com, example",
    "192.0.2.1:80, 192.0.2.1, 192.0.2.1:80",
    "2001:db8::1, 2001:db8::1, 2001:db8::1",
    "[2001:db8::1]:80, 2001:db8::1, [2001:db8::1]:80",
    "[2001:db8::1]::80, [2001:db8::1]::80, [2001:db8::1]::80"
  })
  void address_isStrippedOfPortOrDomain(String address, String withoutPort, String withoutDomain) {
    assertThat(expand("{{ stripPort \"" + address + "\" }}")).isEqualTo(withoutPort);
    assertThat(expand("{{ stripDomain \"" + address + "\" }}")).isEqualTo(withoutDomain);
  }

  @Test
  void histogram_isPrinted() {
    VectorSample sample =
        new VectorSample(
            Labels.EMPTY,
            new VectorSample.Value.HistogramValue(
                HistogramLiteral.histogram("{{count:3 sum:10}}")));

    assertThat(AlertTemplate.parse("{{ $value }} {{ $value.Count }}").expand(sample, CONTEXT))
        .isEqualTo("{count:3, sum:10} 3");
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '~',
      value = {
        "{{ $labels.a => 1:13: unexpected end in action (expected: '}}')",
        "{{ $label.a }} => 1:4: unknown variable '$label'",
        "{{ $labels.quantile * 100 }} => 1:21: unexpected '*'",
        "a\\n{{ nope }} => 2:4: unknown function 'nope'",
        "{{ if true }}x => unexpected end in template (expected: {{end}})",
        "{{ end }} => unexpected 'end'",
        "{{ break }} => break outside of a range",
        "{{ define \"x\" }}{{ $labels }}{{ end }} => unknown variable '$labels'",
        "{{ 1 2 }} => '1' with an argument"
      })
  void invalidTemplate_isRejectedWithItsPosition(String template, String problem) {
    assertThatThrownBy(() -> AlertTemplate.parse(template.replace("\\n", "\n")))
        .isInstanceOf(TemplateException.class)
        .hasMessageContaining(problem);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '~',
      value = {
        "{{ query \"nothing\" | first }} => 1:22: first: the query result is empty",
        "{{ query \"broken\" }} => 1:4: query: no such series",
        "{{ .Foo }} => Foo: no field or method Foo in type struct",
        "{{ humanize \"one\" }} => humanize: 'one' (expected: a number)",
        "{{ gt $value 1 }} => gt: incompatible types for comparison",
        "{{ template \"x\" }} => template 'x' is not defined",
        "{{ define \"x\" }}{{ template \"x\" }}{{ end }}{{ template \"x\" }}"
            + " => more than 500 nested blocks and values",
        "{{ index (query \"up\") 2 }} => index 2 (expected: 0 to 1)",
        "{{ reReplaceAll \"(\" \"\" \"\" }} => regular expression ("
      })
  void failingFunction_isReportedWithItsPosition(String template, String problem) {
    assertThatThrownBy(() -> expand(template))
        .isInstanceOf(TemplateException.class)
        .hasMessageContaining(problem);
  }

  /** A rule's templates must never block the evaluation of its group. */
  @ParameterizedTest
  @Timeout(60)
  @ValueSource(
      strings = {
        "{{ range 1000000 }}{{ range 1000000 }}{{ end }}{{ end }}",
        "{{ range 1000000 }}{{ range 1000000 }}{{ range 1000000 }}{{ end }}{{ end }}{{ end }}",
        "{{ range 1000000 }}{{ range query \"up\" }}{{ $x := .Value }}{{ end }}{{ end }}",
        "{{ $x := printf \"%999999d\" 1 }}{{ range 1000000 }}{{ $y := title $x }}{{ end }}",
        "{{ $x := printf \"%0999999d\" 1 }}{{ range 1000000 }}{{ $y := title $x }}{{ end }}",
        "{{ $x := reReplaceAll \" \" \":\" (printf \"%-999999dx\" 1) }}{{ range 1000000 }}"
            + "{{ $y := stripDomain $x }}{{ end }}"
      })
  @Tag("slow")
  void longRunningTemplate_isAborted(String template) {
    AlertTemplate parsed = AlertTemplate.parse(template);
    assertThatThrownBy(() -> parsed.expand(sample("a", 1), CONTEXT))
        .isInstanceOf(TemplateException.class)
        .hasMessageContaining("template: more than 1000000 steps");
  }
}
