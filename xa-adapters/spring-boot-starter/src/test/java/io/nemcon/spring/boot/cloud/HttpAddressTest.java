package io.nemcon.spring.boot.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HttpAddressTest {

    @ParameterizedTest
    @CsvSource({
        "stock:8080, http://stock:8080",
        "10.0.0.7:80, http://10.0.0.7:80",
        "[::1]:8080, http://[::1]:8080",
        "https://stock:8443, https://stock:8443",
        "HTTPS://stock/, https://stock:443",
        "http://stock, http://stock:80"
    })
    void aHostWithAPortOrAUrlWithoutAPathIsAccepted(String address, URI uri) {
        assertThat(HttpAddress.parse(address)).extracting(HttpAddress::uri).isEqualTo(uri);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "stock",
                "stock:0",
                "stock:65536",
                "stock:http",
                "my_stock:8080",
                "::1:8080",
                "two words:80",
                "grpc://stock:9090",
                "http://stock:8080/api",
                "http://user@stock:8080",
                "http://stock:8080?a=b",
                "http://",
                "urn:a://b"
            })
    void anyOtherAddressIsRejected(String address) {
        assertThat(HttpAddress.parse(address)).isNull();
    }
}
