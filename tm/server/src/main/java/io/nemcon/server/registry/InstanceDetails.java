package io.nemcon.server.registry;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.RegisteredInstance;
import io.nemcon.core.protocol.RegistryCodec;
import io.nemcon.core.protocol.RegistryQuery;
import java.util.List;
import java.util.function.Function;

/**
 * What operators are shown about a service instance beyond what its callers get. Texts are empty if there is nothing to say.
 *
 * @param credential the named credential that has registered it
 * @param checkOutput the results of its health checks, one on each line
 * @param omitted the tags and metadata that only the clients of its own protocol get
 */
public record InstanceDetails(
        InstanceKey key, long registeredMs, String credential, String checkOutput, String omitted) {
    /** The outputs in one answer share so many characters, so that it fits into a frame. */
    private static final int OUTPUTS_LENGTH = 2 * 1024 * 1024;

    public static InstanceDetails of(
            RegisteredInstance instance, String credential, String checkOutput, String omitted) {
        return new InstanceDetails(instance.key(), instance.registeredMs(), credential, checkOutput, omitted);
    }

    public static byte[] encodeKeys(List<InstanceKey> keys) {
        return new ByteWriter().writeList(keys, RegistryCodec::writeKey).toByteArray();
    }

    public static List<InstanceKey> decodeKeys(byte[] bytes) {
        return readList(bytes, RegistryCodec::readKey).stream().distinct().toList();
    }

    public static byte[] encode(List<InstanceDetails> all) {
        ByteWriter out = new ByteWriter().writeVar(all.size());
        for (InstanceDetails one : all) {
            int share = OUTPUTS_LENGTH / all.size();
            RegistryCodec.writeKey(out, one.key).writeLong(one.registeredMs).writeString(one.credential);
            out.writeString(
                    one.checkOutput.length() > share ? one.checkOutput.substring(0, share) + "..." : one.checkOutput);
            out.writeString(one.omitted);
        }
        return out.toByteArray();
    }

    public static List<InstanceDetails> decode(byte[] bytes) {
        return readList(
                bytes,
                in -> new InstanceDetails(
                        RegistryCodec.readKey(in), in.readLong(), in.readString(), in.readString(), in.readString()));
    }

    private static <T> List<T> readList(byte[] bytes, Function<ByteReader, T> element) {
        return new ByteReader(bytes).readList(RegistryQuery.Instances.ROWS_MAX, element);
    }
}
