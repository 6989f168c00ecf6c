package io.nemcon.benchmarks.result;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;

/** Records as JSON: their components are the fields. */
public final class Json {

    /** More would be noise. */
    private static final MathContext DIGITS = new MathContext(5);

    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .addModule(new SimpleModule()
                    .addSerializer(double.class, new Rounded())
                    .addSerializer(Double.class, new Rounded()))
            .build();

    private Json() {}

    private static final class Rounded extends JsonSerializer<Double> {
        @Override
        public void serialize(Double value, JsonGenerator json, SerializerProvider provider) throws IOException {
            json.writeNumber(
                    BigDecimal.valueOf(value).round(DIGITS).stripTrailingZeros().toPlainString());
        }
    }

    /** Returns one object on one line. */
    public static String of(Record values) {
        try {
            return MAPPER.writeValueAsString(values);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("no JSON: " + values, e);
        }
    }

    /** @throws IOException if the text is no JSON, or of another record */
    public static <R extends Record> R read(String text, Class<R> type) throws IOException {
        return MAPPER.readValue(text, type);
    }
}
