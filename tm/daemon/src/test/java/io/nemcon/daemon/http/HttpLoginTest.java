package io.nemcon.daemon.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A port with a password. */
class HttpLoginTest {

    private static final String SESSION = "/api/v1/session";

    private HttpPort port;
    private PortCaller caller;

    @BeforeEach
    void open() throws Exception {
        port = new HttpPort(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                new HttpAccess("correct horse", Set.of(), null),
                Map.of("/who", ask -> HttpAnswer.text(200, ask.person()), "/livez", new HealthRoute(Map.of())));
        caller = new PortCaller(port);
    }

    @AfterEach
    void close() {
        port.close();
    }

    private static String basic(String person, String password) {
        return "Basic "
                + Base64.getEncoder().encodeToString((person + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aProgramSendsItsNameAndThePassword() throws Exception {
        HttpResponse<String> nobody = caller.get("/who");
        assertThat(nobody.statusCode()).isEqualTo(401);
        assertThat(nobody.headers().firstValue("WWW-Authenticate")).contains("Basic realm=\"Nemcon\"");
        assertThat(caller.get("/who", "Authorization", basic("anna", "correct horse"))
                        .body())
                .isEqualTo("anna");
        assertThat(caller.get("/who", "Authorization", basic("anna", "wrong")).statusCode())
                .isEqualTo(401);
        assertThat(caller.get("/livez").body()).isEqualTo("ok\n");
    }

    @Test
    void theConsoleLogsInAndOut() throws Exception {
        assertThat(caller.get(SESSION).body())
                .isEqualTo("{\"person\":null,\"loginNeeded\":true,\"name\":null,\"role\":null}");
        assertThat(caller.get("/who", "Sec-Fetch-Mode", "cors", "Sec-Fetch-Site", "same-origin")
                        .headers()
                        .firstValue("WWW-Authenticate"))
                .as("a browser opens a window for Basic")
                .contains("Session");
        assertThat(caller.send("POST", SESSION, "{\"person\":\"anna\",\"password\":\"wrong\"}")
                        .statusCode())
                .isEqualTo(401);
        assertThat(caller.send("POST", SESSION, "{\"password\":\"correct horse\"}")
                        .statusCode())
                .isEqualTo(400);

        HttpResponse<String> opened =
                caller.send("POST", SESSION, "{\"person\":\"anna\",\"password\":\"correct horse\"}");
        assertThat(opened.body()).isEqualTo("{\"person\":\"anna\",\"loginNeeded\":true,\"name\":null,\"role\":null}");
        String cookie = opened.headers().firstValue("Set-Cookie").orElseThrow();
        assertThat(cookie).contains("HttpOnly", "SameSite=Strict");
        String kept = "other=1; " + cookie.split(";", 2)[0];
        assertThat(caller.get("/who", "Cookie", kept).body()).isEqualTo("anna");

        assertThat(caller.send("DELETE", SESSION, "{}", "Cookie", kept).statusCode())
                .isEqualTo(200);
        assertThat(caller.get("/who", "Cookie", kept).statusCode()).isEqualTo(401);
    }

    @Test
    void nodesThatTunnelsBringToOneMachineHaveTheirOwnCookies() throws Exception {
        assertThat(caller.raw("DELETE " + SESSION + " HTTP/1.1", "Host: localhost:7661"))
                .containsIgnoringCase("Set-Cookie: nemcon-7661=;");
        assertThat(caller.raw("DELETE " + SESSION + " HTTP/1.1", "Host: localhost"))
                .containsIgnoringCase("Set-Cookie: nemcon-" + port.address().getPort() + "=;");
    }

    @Test
    void whoeverTriesManyPasswordsHasToWait() throws Exception {
        for (int i = 0; i < WrongPasswords.MAX; i++) {
            caller.get("/who", "Authorization", basic("eve", "guess " + i));
        }

        HttpResponse<String> late = caller.get("/who", "Authorization", basic("eve", "correct horse"));
        assertThat(late.statusCode()).isEqualTo(429);
        assertThat(late.headers().firstValue("Retry-After")).contains("60");
    }

    @Test
    void waitingAndSessionsEnd() throws Exception {
        AtomicLong clock = new AtomicLong(Long.MAX_VALUE - 5); // it may overflow
        WrongPasswords wrong = new WrongPasswords(clock::get);
        InetAddress eve = InetAddress.getByName("2001:db8::1");
        for (int i = 0; i < WrongPasswords.MAX; i++) {
            wrong.add(eve);
        }
        assertThat(wrong.isLimitReached(InetAddress.getByName("2001:db8::2"))).isTrue();
        assertThat(wrong.isLimitReached(InetAddress.getByName("2001:db8:1::1"))).isFalse();
        clock.addAndGet(TimeUnit.SECONDS.toNanos(WrongPasswords.WINDOW_SECONDS));
        assertThat(wrong.isLimitReached(eve)).isFalse();

        HttpSessions sessions = new HttpSessions(clock::get);
        String token = sessions.open(new HttpSessions.Login("anna", "correct horse"));
        assertThat(sessions.login(token).person()).isEqualTo("anna");
        clock.addAndGet(TimeUnit.SECONDS.toNanos(HttpSessions.SECONDS));
        assertThat(sessions.login(token)).isNull();
    }
}
