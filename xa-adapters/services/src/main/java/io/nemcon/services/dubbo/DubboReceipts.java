package io.nemcon.services.dubbo;

import io.nemcon.client.context.Receipt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.dubbo.rpc.Result;
import org.apache.dubbo.rpc.RpcContext;
import org.jspecify.annotations.Nullable;

/** Carries receipts in Dubbo's replies. */
final class DubboReceipts {

    private static final Pattern IN_MESSAGE = Pattern.compile("\\[" + Receipt.HEADER + ": ([0-9a-z-]+)]");

    private DubboReceipts() {}

    /** Adds the receipt of a call that was served. */
    static Result attach(Result result, @Nullable Receipt receipt) {
        if (receipt != null) {
            // Dubbo copies the attachments of the replies that this service has got over those of its result.
            RpcContext.getServerResponseContext().setAttachment(Receipt.HEADER, receipt.toHeader());
            result.setAttachment(Receipt.HEADER, receipt.toHeader());
        }
        return result;
    }

    /**
     * Returns the exception for a call that another provider has to serve. The receipt is in its message, because
     * Triple sends no attachments with an exception. It is no RpcException, because Dubbo's consumer replaces those.
     */
    static RuntimeException refusal(String why, Receipt receipt) {
        return new IllegalStateException(why + " [" + Receipt.HEADER + ": " + receipt.toHeader() + "]");
    }

    /** Returns the receipt of a reply; null if it has none. */
    static @Nullable String of(Result reply) {
        String attached = reply.getAttachment(Receipt.HEADER);
        if (attached != null || !reply.hasException()) {
            return attached;
        }
        Matcher receipt = IN_MESSAGE.matcher(String.valueOf(reply.getException().getMessage()));
        return receipt.find() ? receipt.group(1) : null;
    }
}
