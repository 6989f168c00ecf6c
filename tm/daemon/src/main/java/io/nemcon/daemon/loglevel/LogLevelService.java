package io.nemcon.daemon.loglevel;

import ch.qos.logback.classic.LoggerContext;
import io.nemcon.admin.LevelRequest;
import io.nemcon.admin.LevelRow;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.wire.WireCall;
import io.nemcon.wire.WireService;
import io.nemcon.wire.WireStatus;
import io.nemcon.wire.access.Credential;
import org.slf4j.LoggerFactory;

/** Lets operators change the log levels of this process over a node's port. */
public final class LogLevelService implements WireService, AutoCloseable {

    public static final int SERVICE = 3;

    /** A {@link LevelRequest}; answered with {@link LevelRow}s. */
    public static final int LEVELS = 1;

    private final LogLevels levels;

    public LogLevelService() {
        this(new LogLevels((LoggerContext) LoggerFactory.getILoggerFactory()));
    }

    LogLevelService(LogLevels levels) {
        this.levels = levels;
    }

    @Override
    public int number() {
        return SERVICE;
    }

    @Override
    public void handle(WireCall call) {
        if (call.method() != LEVELS) {
            call.fail(WireStatus.UNKNOWN_METHOD, "this node's log level service has no method " + call.method(), "");
            return;
        }
        try {
            LevelRequest sent = LevelRequest.fromBytes(call.payload());
            Credential credential = call.peer().credential();
            if (!sent.level().isEmpty() && !credential.role().mayOperate()) {
                call.fail(WireStatus.REFUSED, credential.denial("change log levels"), "");
                return;
            }
            LevelRequest named =
                    new LevelRequest(credential.auditName(sent.who()), sent.logger(), sent.level(), sent.forMs());
            call.reply(LevelRow.toBytes(levels.answer(named)));
        } catch (MalformedBytesException | IllegalArgumentException bad) {
            call.fail(WireStatus.REFUSED, String.valueOf(bad.getMessage()), "");
        }
    }

    @Override
    public void close() {
        levels.close();
    }
}
