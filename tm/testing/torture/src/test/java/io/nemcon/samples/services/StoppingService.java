package io.nemcon.samples.services;

import io.nemcon.fixtures.process.RecordFile;
import io.nemcon.samples.stage.SampleConfig;
import io.nemcon.torture.point.Parent;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;

/** A service as it is, which also hears the commands of {@link Parent}. */
public final class StoppingService {

    private StoppingService() {}

    /** As for {@link ServiceProcess}. */
    public static void main(String[] arguments) throws IOException, SQLException, InterruptedException {
        ServiceProcess.run(
                arguments[0],
                RecordFile.read(Path.of(arguments[1]), SampleConfig.class),
                line -> Parent.hear(line, other -> {}));
        System.exit(0);
    }
}
