package io.heliograph.receiver.redaction;

import static io.heliograph.receiver.redaction.Redactions.TENANT;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.Seeds;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Redaction removes the value, all of it and nothing else, in the formats that programs log. */
final class RedactedLinesTest {

  private static final RuleRedaction DEFAULTS = Redactions.of(DefaultRules.all());

  /** «Text» is masked; ‹a number› is masked and gets quotes. ␛ is the escape character. */
  private static final String LINES =
      """
      {"msg":"upstream refused Authorization: «Bearer tOkEn12345»","status":401}
      {"password":null,"has_password":true,"secret":"","token":[],"n":1}
      {"password":‹48151623›,"pwd": ‹-1.5e3› ,"card":‹4111111111111111›,"token":‹1›}
      {"cards":[‹4111111111111111›, 5],"note":"cards [«4111111111111111», 5]"}
      {"set-cookie":["«a=1; Path=/»", "«b=]2»"],"status":200}
      {"secret":{"a":"«x»","b":[‹1›,{"c":"«y\\"»"}],"d":null},"status":200}
      {"msg":"enter password:","url":"/?token=","next":"a"}
      {"msg":"password=«a»\\nuser=b","err":"Cookie: «a=b; c=d»\\r\\nHost: h"}
      {"msg":"password=\\"«a b»\\" user=b","x":"password=«a\\\\»","y":"password='«cut»","z":1}
      {"url":"/a?b\\u003d1\\u0026token\\u003d«x»\\u0026c\\u003d2","db":"pg:\\/\\/u:«p»@h\\/d"}
      {"key":"«-----BEGIN PRIVATE KEY-----\\nAAAA»","auth":"Bearer «abc\\/123»","status":200}
      headers={'x-api-key': ['«a»', '«b»'], 'cookie': b'«c=d»', 'token': None} status=200
      {'msg': 'password=«a»', 'secret': ('«a»', '«b»'), 'n': 1}
      { token: '«abc»', secret: { pin: '«1»', all: [ '«a»', '«b»' ] }, user: 'ann' }
      {:password=>"«a»", "token"=>["«b»"], "n"=>1} [password] => «c»
      map[Accept:[*/*] Authorization:[«Basic YTpi»] X-Api-Key:[«a b»]] status=200
      http.Header{"Cookie":[]string{"«a=b»", "«c=d»"}, "Host":[]string{"h"}}
      {x-api-key=[«a», «b»], authorization=«Basic YQ==», accept=*/*}
      User(name=ann, password=«a(b)c») Login{token=Some("«a b»"), secret=«s»} {Token:«abc» N:1}
      password=«a&b;c,d#e)f"g» user=ann secret="«a \\" b»" token=«a,b,c» n=1
      password= user=ann token=«[a» n=1
      password={«bcrypt»}«$2a$10$abc» n=1 password=«[REDACTED]» n=2
      authorization=«Bearer abc123» status=401 authorization=«abc» status=401
      Authorization: «Basic YTpi» status=401 Authorization: «a1b2c3» from h
      Authorization: «Digest username="a b", nonce="c,d", response="e"» status=401
      Authorization: «AWS4-HMAC-SHA256 Credential=a/b, SignedHeaders=h;x, Signature=c» failed
      curl -H 'Authorization: «Basic YQ==»' -H "Cookie: «a=b; c=d»" https://h/
      Cookie: «a=b&c=d; name=Ann Lee; q="x y"; j={"a":"b","c":1}; sid=e» status=200
      Set-Cookie: «a=b; Expires=Wed, 21 Oct 2026 07:28:00 GMT; HttpOnly, c=d; Secure» status=200
      X-Api-Key: «key-0001», «key-0002», retrying X-Vault-Token: «abc» n=1
      GET /a?token=«a,b»&flag&sig=«c»#top "/b?api_key=«d»" (http://h/?secret=«e») 200
      user[password]=«a»&token[]=«b»&user%5Bpassword%5D=«c»&next=%2F%3Ftoken%3D«d»%26n%3D1
      Server=db;Password=«two words»;User ID=a Pwd={«a;b»};n=1 http://h:80?to=a@b
      <login><password>«a b»</password><ws:Token>«b»</ws:Token></login> usage: <password> is needed
      set password = '«it''s»' where a.token = b.token and (secret = '«a»' or password = $1)
      [cookie:"«a=1»", "«b=2»", host:"h"] Authorization: «Basic YTpi», «Basic Yzpk», token[0]=«a»
      invalid token: expired, unexpected token: ',' token: «a1b2c3d4» arn:aws:secret:db-2024
      time_to_first_token=5 max_tokens=5 the user's password: «a'b» it's 5" long password="«c»"
      ␛[36mpassword␛[0m=␛[33;1m«a»␛[0m ␛[36muser␛[0m=ann
      ␛[3mtoken␛[0m␛[2m=␛[0m"«a b»" ␛[1m«4111111111111111»␛(B␛[m Bearer ␛[1m«abc123»␛[0m
      {"log":"\\u001b[36msecret=\\u001b[0m«a»\\u001b[0m n=1"} #033[1mpassword#033[0m: «b»
      """;

  static Stream<String> lines() {
    return Stream.concat(
        LINES.replace('␛', '\u001B').lines(),
        Stream.of("{\n  \"token\": [\n    \"«a»\",\n    ‹2›\n  ],\n  \"password\":\n    ‹3›\n}"));
  }

  private static String sent(String marked) {
    return marked.replaceAll("[«»‹›]", "");
  }

  private static String stored(String marked) {
    return marked.replaceAll("«[^»]*»", "[REDACTED]").replaceAll("‹[^›]*›", "\"[REDACTED]\"");
  }

  /** The text as a string in a JSON object, as a container runtime wraps a line. */
  private static String wrapped(String text) {
    return "{\"log\":" + quoted(text) + ",\"stream\":\"stderr\"}";
  }

  private static String quoted(String text) {
    return '"' + escaped(text) + '"';
  }

  private static String escaped(String text) {
    return text.replace("\\", "\\\\")
        .replace("\"", "\\\"")
        .replace("\n", "\\n")
        .replace("\u001B", "\\u001b");
  }

  private static void assertRedactedAtEveryDepth(String marked) {
    String sent = sent(marked);
    String stored = stored(marked);
    for (int depth = 0; depth < 3; depth++) {
      assertThat(Redactions.text(DEFAULTS, TENANT, sent)).as(sent).isEqualTo(stored);
      sent = wrapped(sent);
      stored = wrapped(stored);
    }
  }

  @ParameterizedTest
  @MethodSource("lines")
  void line_losesItsValuesOnly_alsoWithinJsonStrings(String marked) {
    assertRedactedAtEveryDepth(marked);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pin=(?P<secret>\\d+)  | MASK | ␛[1mpin␛[0m=␛[33m12␛[0m  | ␛[1mpin␛[0m=␛[33m[REDACTED]␛[0m
          \\x1b\\[\\d+m         | DROP | ␛[1ma␛[0m                | a
          \\d{4}                | DROP | {"a":1234,"b":"1234"}    | {"a":"","b":""}
          22                    | MASK | {"a":-1221221}           | {"a":"-1[REDACTED]1[REDACTED]1"}
          \\w+@\\w+             | MASK | {"a":"x\\nb@c \\u003cb@c"} | {"a":"x\\n[REDACTED] \\u003c[REDACTED]"}
          id=[^"]+              | MASK | {"a":"b=\\"id=1\\""}     | {"a":"b=\\"[REDACTED]\\""}
          """)
  void pattern_seesThroughColours_andKeepsJsonValid(
      String pattern, RedactionAction action, String sent, String stored) {
    RuleRedaction rule = Redactions.of(List.of(Redactions.words("own", action, pattern)));

    assertThat(Redactions.text(rule, TENANT, sent.replace('␛', '\u001B')))
        .isEqualTo(stored.replace('␛', '\u001B'));
  }

  @Test
  void randomJson_losesExactlyTheValuesUnderCredentialKeys() {
    SplittableRandom random = Seeds.random("RedactedLinesTest");
    for (int i = 0; i < 1_000; i++) {
      assertRedactedAtEveryDepth(object(random, 0, false));
    }
  }

  private static String object(SplittableRandom random, int depth, boolean isSecret) {
    String space = random.nextBoolean() ? "" : " ";
    StringBuilder json = new StringBuilder("{");
    for (int i = random.nextInt(4); i > 0; i--) {
      String key = List.of("a", "b c", "password", "token", "Cookie").get(random.nextInt(5));
      json.append(quoted(key)).append(':').append(space);
      json.append(value(random, depth + 1, isSecret || key.length() > 3));
      json.append(i > 1 ? "," + space : "");
    }
    return json.append('}').toString();
  }

  private static String value(SplittableRandom random, int depth, boolean isSecret) {
    return switch (random.nextInt(depth < 4 ? 6 : 4)) {
      case 0 -> "null";
      case 1 -> isSecret ? "‹" + random.nextInt() + "›" : "7";
      case 2, 3 -> {
        String signs = "ab1 \"'\\\n,:;=&{}[]()";
        StringBuilder text = new StringBuilder();
        random
            .ints(random.nextInt(1, 6), 0, signs.length())
            .forEach(c -> text.append(signs.charAt(c)));
        yield isSecret ? "\"«" + escaped(text.toString()) + "»\"" : quoted(text.toString());
      }
      case 4 -> object(random, depth, isSecret);
      default ->
          "[" + value(random, depth + 1, isSecret) + "," + value(random, depth + 1, isSecret) + "]";
    };
  }

  @Test
  void mutatedLine_inAJsonString_leavesTheRestOfTheObject() {
    List<String> lines = lines().map(RedactedLinesTest::sent).toList();
    SplittableRandom random = Seeds.random("RedactedLinesTest");
    for (int i = 0; i < 10_000; i++) {
      StringBuilder line = new StringBuilder(lines.get(random.nextInt(lines.size())));
      for (int j = random.nextInt(3); j >= 0 && !line.isEmpty(); j--) {
        int from = random.nextInt(line.length());
        line.delete(from, from + random.nextInt(random.nextBoolean() ? 3 : 60));
      }
      String sent = wrapped(line.toString());

      assertThat(Redactions.text(DEFAULTS, TENANT, sent))
          .as(sent)
          .matches("\\{\"log\":\"([^\"\\\\]++|\\\\[\"\\\\n]|\\\\u001b)*+\",\"stream\":\"stderr\"}");
    }
  }
}
