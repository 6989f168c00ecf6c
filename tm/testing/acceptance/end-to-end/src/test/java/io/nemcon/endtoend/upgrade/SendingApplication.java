package io.nemcon.endtoend.upgrade;

import io.nemcon.agent.outbox.OutboxDelivery;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.xa.NemconDataSource;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/**
 * Sends each line of its input through the outbox, with default settings. After the line {@value #DELIVER} it also
 * delivers, into the table {@code received}. It uses only the API of the latest release, so that it runs on that release
 * too. Arguments: the group and a JDBC URL.
 */
public final class SendingApplication {

    static final String DELIVER = "deliver";
    static final String DONE = "done ";

    private SendingApplication() {}

    public static void main(String[] arguments) throws Exception {
        String url = arguments[1];
        try (Nemcon nemcon = Nemcon.open(NemconConfig.group(arguments[0]).name("shop"));
                NemconDataSource orders =
                        NemconDataSource.builder(nemcon, "orders").url(url).build()) {
            BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                if (line.equals(DELIVER)) {
                    OutboxDelivery.start(nemcon, "orders", orders, message -> receive(url, message.text()));
                } else {
                    nemcon.userTransaction().begin();
                    nemcon.outbox(orders).send("orders", "one key", line);
                    nemcon.userTransaction().commit();
                }
                System.out.println(DONE + line);
            }
        }
    }

    private static void receive(String url, String text) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                PreparedStatement insert = connection.prepareStatement("insert into received (text) values (?)")) {
            insert.setString(1, text);
            insert.executeUpdate();
        }
    }
}
