import java.net.InetAddress;
import java.util.Set;
import no.nav.security.mock.oauth2.MockOAuth2Server;
import no.nav.security.mock.oauth2.OAuth2Config;
import no.nav.security.mock.oauth2.http.NettyWrapper;
import no.nav.security.mock.oauth2.token.OAuth2TokenProvider;

/** Starts mock-oauth2-server on port 0 and prints the port, which its own main class does not. */
void main() throws InterruptedException {
  var config =
      new OAuth2Config(
          true, null, null, false, new OAuth2TokenProvider(), Set.of(), new NettyWrapper());
  var provider = new MockOAuth2Server(config);
  provider.start(InetAddress.getLoopbackAddress(), 0);
  IO.println("ready port=" + provider.baseUrl().port());
  Thread.currentThread().join();
}
